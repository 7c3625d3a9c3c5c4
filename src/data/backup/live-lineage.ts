/** What a live member shows of its data, for the comparison with a backup. */
import { ifEtcdFails, type Member } from "../../adapters/etcd/cluster.ts";
import { evidenceOf } from "../lineage/collect.ts";
import { compareLineage } from "../lineage/compare.ts";
import { identityInStatus, type Checkpoint, type DataIdentity } from "../lineage/identity.ts";
import { countAt, currentHash } from "./fingerprint.ts";
import type { Manifest } from "./manifest.ts";
import type { Source } from "./source.ts";
import { identityInManifest } from "./succession.ts";

type Answering = Pick<Source, "member" | "status">;

/** Milliseconds for each request. */
const deadline = 60_000;
const statusMs = 5_000;
/** Bytes. A larger database is read once more for its hash only in doubt. */
const hashedUpTo = 64n << 20n;

/** What the member does not answer stays unknown. @param earlier the backup with which it is to be compared */
export async function liveIdentity(source: Answering, earlier: Manifest | undefined): Promise<DataIdentity> {
  const [evidence, checkpoint] = await Promise.all([
    evidenceOf(source.member, deadline),
    earlier && checkpointLike(earlier, source).catch(ifEtcdFails(undefined)),
  ]);
  return { ...identityInStatus(source.status), ...evidence, checkpoint };
}

/** Whether a member that has a leader has the cluster ID of a backup, and shows no break since. */
export async function servesHistoryOf(backup: Manifest, members: readonly Member[]): Promise<boolean> {
  const statuses = await Promise.all(members.map((member) => member.status(statusMs).catch(ifEtcdFails(undefined))));
  for (const [index, member] of members.entries()) {
    const status = statuses[index];
    if (status?.clusterId !== backup.clusterId || status.leaderId === "0") continue;
    const { reason } = compareLineage(identityInManifest(backup), await liveIdentity({ member, status }, backup));
    if (reason === undefined) return true;
  }
  return false;
}

/** The source at the revision of an earlier backup. @throws EtcdError, also when that is compacted or not reached */
async function checkpointLike(earlier: Manifest, { member, status }: Answering): Promise<Checkpoint> {
  const revision = BigInt(earlier.source.revision);
  const keys = await countAt(member, revision);
  const { version, dbSize, raftIndex, raftTerm } = status;
  const isInDoubt = raftIndex < BigInt(earlier.raftIndex) || raftTerm < BigInt(earlier.raftTerm);
  const isWorthHashing =
    version === earlier.version && earlier.source.unhashed !== true && (isInDoubt || dbSize <= hashedUpTo);
  // The hash at the very revision of a compaction changes with the next write.
  if (!isWorthHashing || (await member.isCompacted(revision, deadline))) return { revision, keys };
  const { hash, compactRevision } = await currentHash(member, revision);
  return {
    revision,
    keys,
    hash: { value: hash, compactRevision: compactRevision < 0n ? 0n : compactRevision, version },
  };
}
