/** What a backup would not survive or not bring back, and readable copies beside encrypted backups. Pure. */
import { byHand, command, namesText, withFile, withoutFile } from "../../../base/errors/advice.ts";
import type { Draft } from "./advice.ts";

/** Where one backup location lies. */
export type LocationPlace =
  | { readonly on: "member"; readonly member: string }
  /** `device` tells this machine's file systems apart. */
  | { readonly on: "this machine"; readonly device: number }
  | { readonly on: "elsewhere" };

export interface BackupStorage {
  /** Of every location; none when no backup was taken. */
  readonly places: readonly LocationPlace[];
  /** All members are processes on this machine, as for a trial. */
  readonly isLocal: boolean;
  /** The provider that encrypts Kubernetes' Secrets, when the newest backup lacks its configuration. */
  readonly lackedProvider: string | undefined;
  /** `backup.control-plane` can store that configuration. */
  readonly hasControlPlane: boolean;
  /** Files in the records with readable values, although backups are encrypted. */
  readonly unencrypted: readonly string[];
  /** The classic recipients of `backup.encrypt`, if it has post-quantum ones too. */
  readonly classicRecipients?: readonly string[];
}

const source = "etcd.io/docs, op-guide/recovery";

const elsewhere = [
  withFile(byHand`add a location on another machine to \`backup.to\`: an ssh:// or s3:// URL`),
  withoutFile(byHand`store backups on another machine too, with an ssh:// or s3:// URL in --vault or \`backup.to\``),
];

export const adviseOnStorage = (storage: BackupStorage): Draft[] =>
  [onRecipients(storage), onPlaces(storage), onSecrets(storage), onCopies(storage)].filter(
    (draft) => draft !== undefined,
  );

function onRecipients({ classicRecipients = [] }: BackupStorage): Draft | undefined {
  if (classicRecipients.length === 0) return undefined;
  return {
    id: "mixed-recipients",
    severity: "warn",
    what: `no backup can be taken: \`backup.encrypt\` has post-quantum recipients, and the classic ${namesText(classicRecipients)}`,
    why: "age refuses the mixture, since a classic key would undo what the others protect against",
    do: "name only recipients that begin with age1pq1 or age1tagpq1, or only others",
    source: "c2sp.org/age",
  };
}

function onPlaces({ places, isLocal }: BackupStorage): Draft | undefined {
  const members = places.flatMap((place) => (place.on === "member" ? [place.member] : []));
  if (places.length > 0 && members.length === places.length)
    return {
      id: "backups-on-members",
      severity: isLocal ? "note" : "warn",
      what: `backups are stored only on the host of ${[...new Set(members)].join(", and of ")}`,
      why: "whatever destroys the members' disks destroys the backups too",
      do: elsewhere,
      source,
    };
  const devices = places.flatMap((place) => (place.on === "this machine" ? [place.device] : []));
  if (devices.length < places.length || new Set(devices).size !== 1) return undefined;
  return {
    id: "backups-on-one-disk",
    severity: "note",
    what: "backups are stored only on one file system of this machine",
    why: "if that disk is lost, no backup is left",
    do: elsewhere,
    source,
  };
}

function onSecrets({ lackedProvider, hasControlPlane }: BackupStorage): Draft | undefined {
  if (lackedProvider === undefined) return undefined;
  return {
    id: "backup-lacks-secrets-key",
    // Elsewhere, quorate cannot see whether the file is kept.
    severity: hasControlPlane ? "warn" : "note",
    what: `Kubernetes encrypts its Secrets with ${lackedProvider}, and the newest backup does not have the key`,
    why: "without the API servers' encryption configuration, no restored Secret can be read",
    do: hasControlPlane
      ? "set `backup.control-plane: true` and `backup.encrypt` in the cluster file, and take a backup"
      : "keep a copy of the file that kube-apiserver's --encryption-provider-config names, away from its hosts",
    source: "kubernetes.io/docs, Encrypting Confidential Data at Rest",
  };
}

function onCopies({ unencrypted }: BackupStorage): Draft | undefined {
  if (unencrypted.length === 0) return undefined;
  return {
    id: "unencrypted-copies",
    severity: "warn",
    what: `backups are encrypted, but the records have values of the cluster without encryption: ${namesText(unencrypted)}`,
    why: "whoever gets a copy of this directory can read them",
    do: [byHand`once you need them no longer, run ${command("rm", ...unencrypted)}`],
    source: "age-encryption.org",
  };
}
