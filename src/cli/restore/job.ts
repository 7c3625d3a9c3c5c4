/** The command line of `quorate restore` as one job, with only the options of that job. Pure. */
import { byHand, quorate, withBlank } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { SourceChoice } from "../../jobs/connect/snapshot/source-choice.ts";
import type { DeletionChoice } from "../../jobs/keys/before-deletion.ts";
import type { NameOptions } from "../typed-name.ts";
import type { AccessFlags, JobFlags, RestoreFlags } from "./flags.ts";
import { ofCluster, whichJob } from "./which-job.ts";

export type RestoreJob = ClusterJob | UndoJob | DirectoriesJob | NamespaceJob;

/** A job that changes a cluster. */
export interface ChangingJob {
  readonly access: AccessFlags;
  readonly consent: NameOptions & Pick<JobFlags, "dryRun" | "stealLock" | "acceptRevert">;
}

export interface ClusterJob extends ChangingJob {
  readonly kind: "cluster";
  readonly rehearse?: boolean;
  readonly source: SourceChoice;
  readonly options: Pick<JobFlags, (typeof ofCluster)[number]>;
}

export interface UndoJob extends ChangingJob {
  readonly kind: "undo";
}

export interface DirectoriesJob {
  readonly kind: "directories";
  readonly access: AccessFlags;
  readonly source: SourceChoice;
  readonly options: Pick<JobFlags, "initialClusterToken" | "acceptNoAuth" | "bumpRevision" | "dropV2" | "exact"> & {
    readonly folder: string;
    readonly initialCluster: string | undefined;
    readonly names: readonly string[] | undefined;
  };
}

export interface NamespaceJob extends ChangingJob {
  readonly kind: "namespace";
  readonly source: SourceChoice & DeletionChoice;
  readonly options: Pick<JobFlags, "etcdPrefix" | "keepUids" | "catchUp"> & {
    readonly namespace: string;
    readonly acceptKeys: readonly string[] | undefined;
  };
}

/** @param backup the argument @throws QuorateError E_USAGE */
export function jobOf(backup: string | undefined, flags: RestoreFlags): RestoreJob {
  const kind = whichJob(flags);
  const access = accessIn(flags);
  const source = { backup, ...pick(flags, "snapshot", "skipHashCheck", "revision", "time") };
  if (kind === "directories") return { kind, access, source, options: directoryOptions(flags) };
  const changing = { access, consent: consentIn(flags) };
  const orDeletion = { ...source, beforeDeletion: flags.beforeDeletion, deletions: flags.deletion };
  switch (kind) {
    case "cluster":
      return { kind, ...changing, source, options: pick(flags, ...ofCluster), ...pick(flags, "rehearse") };
    case "undo":
      if (backup !== undefined) throw new QuorateError("E_USAGE", "--undo takes no backup");
      return { kind, ...changing };
    case "namespace":
      return { kind, ...changing, source: orDeletion, options: namespaceOptions(flags) };
  }
}

/** Only the flags that were given. */
export function pick<Flags, Key extends keyof Flags>(flags: Flags, ...keys: readonly Key[]): Partial<Pick<Flags, Key>> {
  const chosen: Partial<Pick<Flags, Key>> = {};
  for (const key of keys) if (flags[key] !== undefined) chosen[key] = flags[key];
  return chosen;
}

export const accessIn = (flags: AccessFlags): AccessFlags => ({
  ...pick(flags, "sudoPasswordFile", "passphraseFile", "encryptCaKey"),
  ...pick(flags, "signingKey", "identity", "backupPassphraseFile", "allowUnsigned", "vault"),
});

function consentIn(flags: RestoreFlags): ChangingJob["consent"] {
  const [name, other] = new Set(flags.name);
  if (other !== undefined)
    throw new QuorateError("E_USAGE", "without --to-dir, --name is the name of the cluster, and there is only one", {
      next: "give --name once; to write the directories of these members, add --to-dir and --initial-cluster",
    });
  return { ...pick(flags, "yes", "dryRun", "stealLock", "acceptRevert"), ...(name !== undefined && { name }) };
}

function directoryOptions(flags: RestoreFlags): DirectoriesJob["options"] {
  const { toDir: folder, initialCluster, name: names } = flags;
  if (!folder)
    throw new QuorateError("E_USAGE", "writing data directories needs --to-dir", {
      next: "name the directory for them with --to-dir",
    });
  return {
    folder,
    initialCluster,
    names,
    ...pick(flags, "initialClusterToken", "acceptNoAuth", "bumpRevision", "dropV2", "exact"),
  };
}

function namespaceOptions(flags: RestoreFlags): NamespaceJob["options"] {
  const { namespace, acceptKey: acceptKeys } = flags;
  if (namespace === undefined)
    throw new QuorateError(
      "E_USAGE",
      "--keep-uids, --catch-up, --accept-key, --etcd-prefix, --before-deletion and --deletion are only for --namespace",
      {
        remedies: [
          byHand`add --namespace; for other keys, use ${withBlank(quorate("keys", "undelete", "--prefix", "PREFIX"))}`,
        ],
      },
    );
  return { namespace, acceptKeys, ...pick(flags, "etcdPrefix", "keepUids", "catchUp") };
}
