/** Backups as plain JSON, for tables and for other programs. */
import { isAfterBreak, isExtra, isStale, isUsable, type Backup } from "./backup.ts";
import type { Manifest } from "./manifest.ts";
import { offlineClassOf } from "./offline.ts";

export interface BackupRow extends Pick<
  Manifest,
  "cluster" | "clusterId" | "takenAt" | "member" | "version" | "revision"
> {
  readonly name: string;
  /** Negative when it is dated in the future. */
  readonly ageMs: number;
  /** Of the snapshot in a vault, and as etcd sent it. */
  readonly bytes: number;
  readonly databaseBytes: number;
  readonly keys: number;
  /** True: it has keys of the v2 API. False: they could not be read. Absent: the source had none. */
  readonly hasV2Keys?: boolean | undefined;
  /** True: it has the files of kubeadm's control plane. False: they could not be read. Absent: not asked for. */
  readonly hasControlPlane?: boolean | undefined;
  /** The file with the token of k3s or RKE2, which a new host needs and the backup does not have. */
  readonly neededToken?: string | undefined;
  readonly encrypted: boolean;
  readonly signed: boolean;
  /** Present while it is pinned. */
  readonly pin?: Backup["pin"];
  /** Present if it was taken beside the regular backups, so that retention counts it separately. */
  readonly extra?: boolean | undefined;
  /** Present in a copy of `--allow-stale`: why it may not have the cluster's data. It never counts as proven. */
  readonly stale?: string | undefined;
  /** With `stale`: the backup that this one does not continue. */
  readonly breaksFrom?: string | undefined;
  /** Without a cluster file: how many of the voters were shown to have its data. */
  readonly compared?: Manifest["compared"];
  /** ISO 8601; undefined: not proven. */
  readonly provenAt: string | undefined;
  /** Measured by the proof: from the first byte read to one serving member. */
  readonly rtoMs: number | undefined;
  /** The longest span of writes that were in no backup while this was the newest one; undefined: damaged or unknown. */
  readonly rpoMs: number | undefined;
  readonly copies: readonly {
    readonly vault: string;
    readonly proven: boolean;
    readonly damage: string | undefined;
    /** The storage class from which the store must restore this copy first. */
    readonly offlineIn?: string | undefined;
  }[];
}

/** @param backups the newest first @param now milliseconds since the epoch */
export function rowsOf(backups: readonly Backup[], now: number): BackupRow[] {
  const nextOf = new Map<string, number>();
  return backups.map((backup) => {
    const { name, signed, proof, copies } = backup;
    const { cluster, clusterId, takenAt, member, version, revision, source, parts } = backup.manifest;
    const gapMs = (nextOf.get(cluster) ?? now) - Date.parse(takenAt);
    if (isUsable(backup)) nextOf.set(cluster, Date.parse(takenAt));
    return {
      ...{ name, cluster, clusterId, takenAt, ageMs: now - Date.parse(takenAt), member, version, revision },
      ...{ bytes: parts.snapshot.size, databaseBytes: parts.snapshot.plainSize, keys: source.keys },
      ...((parts.v2 ?? backup.manifest.v2Missing) !== undefined && { hasV2Keys: parts.v2 !== undefined }),
      ...((parts.controlPlane ?? backup.manifest.controlPlaneMissing) !== undefined && {
        hasControlPlane: parts.controlPlane !== undefined,
      }),
      ...(backup.manifest.neededToken !== undefined && { neededToken: backup.manifest.neededToken }),
      encrypted: parts.snapshot.name.endsWith(".age"),
      signed,
      ...(backup.pin && { pin: backup.pin }),
      ...(isExtra(backup) && { extra: true }),
      ...(isStale(backup) && { stale: backup.manifest.stale }),
      ...(isAfterBreak(backup) && { breaksFrom: backup.manifest.lineage?.breaksFrom }),
      ...(backup.manifest.compared && { compared: backup.manifest.compared }),
      provenAt: isStale(backup) ? undefined : proof?.at,
      rtoMs: copies.every((copy) => offlineClassOf(copy) !== undefined) ? undefined : proof?.rtoMs,
      rpoMs: isUsable(backup) && gapMs >= 0 ? gapMs : undefined,
      copies: copies.map(({ vault, damage, ...copy }) => ({
        vault: vault.url,
        proven: signed && !isStale(backup) && !damage && !!copy.proof,
        damage,
        offlineIn: offlineClassOf(copy),
      })),
    };
  });
}
