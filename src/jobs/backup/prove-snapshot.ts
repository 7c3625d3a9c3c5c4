/** Proves a snapshot file, which has no manifest: a throw-away etcd must serve what quorate reads in the file. */
import { contentOfFile } from "../../data/backup/unpack/file-content.ts";
import { compareWithManifest } from "../../data/backup/proof.ts";
import type { UnpackedSnapshot } from "../../data/backup/unpack/unpack-snapshot.ts";
import { lineOf, unnamedVersion } from "../../base/versions/versions.ts";
import type { BackupWorld } from "../../world/world.ts";

export interface VerifiedSnapshot {
  /** In words: "the snapshot a.db". */
  readonly source: string;
  readonly revision: bigint;
  readonly keys: number;
  readonly hashKv: number;
  /** Of the etcd that has served it. */
  readonly version: string;
  /** From the start of the restore to a serving etcd. */
  readonly rtoMs: number;
}

const deadlineMs = 60_000;

/** @throws DamagedDatabase; QuorateError E_BACKUP_PROOF, E_SCRATCH_ETCD, E_RELEASE_* */
export async function proveSnapshot(world: BackupWorld, { file, title }: UnpackedSnapshot): Promise<VerifiedSnapshot> {
  const { revision, compactRevision, keys, hashKv, clusterVersion } = contentOfFile(file);
  const claims = {
    ...(clusterVersion !== undefined && { version: clusterVersion }),
    revision: String(revision),
    compactRevision: String(compactRevision),
    source: { revision: String(revision), hashKv, keys },
  };
  const begun = world.clock.elapsed();
  const scratch = await world.scratchEtcd(file, clusterVersion === undefined ? unnamedVersion : lineOf(clusterVersion));
  const rtoMs = Math.round(world.clock.elapsed() - begun);
  try {
    await compareWithManifest(scratch.member, claims, file);
    const { version } = await scratch.member.status(deadlineMs);
    return { source: title, revision, keys, hashKv, version, rtoMs };
  } finally {
    await scratch.stop();
  }
}
