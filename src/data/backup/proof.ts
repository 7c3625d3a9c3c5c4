/** Checks that a snapshot file restores to what its source had. */
import { QuorateError } from "../../base/errors/errors.ts";
import { asEtcdError, EtcdError, type KvHash, type Member } from "../../adapters/etcd/cluster.ts";
import { withBoltFile } from "../../adapters/etcd/database/bolt-file.ts";
import { hashKvOf } from "../../adapters/etcd/database/hash-kv.ts";
import { storeState } from "../../adapters/etcd/database/mvcc.ts";
import { CompactedError } from "../../adapters/etcd/keys/api.ts";
import { Event_EventType } from "../../adapters/etcd/proto/kv.ts";
import { lineOf } from "../../base/versions/versions.ts";
import { currentHash, fingerprintAt } from "./fingerprint.ts";
import type { Manifest } from "./manifest.ts";

/** Milliseconds for each request. */
const deadline = 60_000;

/** What a snapshot is to restore to. Without `version`, the hash was computed from the snapshot. */
type Claims = Pick<Manifest, "revision" | "compactRevision" | "source"> & Partial<Pick<Manifest, "version">>;

/**
 * Compare revision, HashKV and key count of a throw-away etcd that has just started with the manifest.
 * @param file the snapshot that it serves
 * @throws QuorateError E_BACKUP_PROOF when they differ, E_SCRATCH_ETCD when they cannot be compared
 */
export async function compareWithManifest(member: Member, manifest: Claims, file?: string): Promise<void> {
  const demand = (what: string, expected: string | number, found: bigint | number): void => {
    if (`${expected}` === `${found}`) return;
    throw new QuorateError("E_BACKUP_PROOF", `the restored ${what} is ${found}, but the source had ${expected}`);
  };
  try {
    const { revision, version } = await member.status(deadline);
    const claimed = BigInt(manifest.revision);
    if (revision <= claimed || !(await onlyExpiredAfter(member, claimed, revision)))
      demand("revision", manifest.revision, revision);
    const restored = await fingerprintAt(member, BigInt(manifest.source.revision), hashOf(member, manifest, file));
    demand("compacted revision", manifest.compactRevision, restored.compactRevision);
    demand("key count", manifest.source.keys, restored.keys);
    if (manifest.source.unhashed === true) return;
    if (restored.hashKv === manifest.source.hashKv) return;
    demandComparable(manifest, version);
    demand("HashKV", hashClaimedFor(version, manifest, file), restored.hashKv);
  } catch (error) {
    throw new QuorateError("E_SCRATCH_ETCD", `the restored etcd could not be compared: ${asEtcdError(error).message}`);
  }
}

/** Whether the file itself has the revisions and the HashKV of the manifest. It does not count the keys. */
export function showsManifest(file: string, { revision, compactRevision, source, version }: Claims): boolean {
  try {
    return withBoltFile(file, (opened) => {
      const stored = storeState(opened);
      if (`${stored.revision}` !== revision || `${stored.compactRevision}` !== compactRevision) return false;
      return source.unhashed !== true && hashKvOf(opened, BigInt(source.revision), version) === source.hashKv;
    });
  } catch (error) {
    if (error instanceof RangeError) return false;
    throw error;
  }
}

function hashClaimedFor(servedBy: string, { version, source }: Claims, file: string | undefined): number {
  if (version !== undefined || file === undefined) return source.hashKv;
  return withBoltFile(file, (opened) => hashKvOf(opened, BigInt(source.revision), servedBy));
}

/** Even patches of one line hash a compacted database differently (etcd-io/etcd#18474), so that is no verdict. */
function demandComparable({ version, compactRevision }: Claims, servedBy: string): void {
  if (version === undefined || servedBy === version) return;
  if (compactRevision === "0" && lineOf(servedBy) === lineOf(version)) return;
  const why = `etcd ${servedBy} finds another HashKV than the source's ${version}, and may hash the same data differently`;
  throw new QuorateError("E_SCRATCH_ETCD", why, {
    next: `repeat the test restore on a machine that can get etcd ${version}`,
  });
}

/**
 * Short leases may expire before the first request. That raises the revision, but only by deleting their keys. A watch
 * shows the lease of each deleted key in every version, which a list of keys without values does not.
 */
async function onlyExpiredAfter(member: Member, claimed: bigint, now: bigint): Promise<boolean> {
  const client = await member.keys();
  const all = { rangeEnd: "\0", startRevision: claimed + 1n, prevKv: true, fragment: true };
  try {
    for await (const { revision, events } of client.watch("\0", { ...all, signal: AbortSignal.timeout(deadline) })) {
      if (!events.every(({ type, prevKv }) => type === Event_EventType.DELETE && (prevKv?.lease ?? 0n) !== 0n))
        return false;
      if (revision >= now) return true;
    }
  } catch (error) {
    if (error instanceof CompactedError) return false;
    throw error;
  }
  throw new EtcdError("deadline", `the changes after revision ${claimed} did not arrive`);
}

/** Once a lease has expired, most versions no longer hash the revision of the last compaction. The file still has it. */
async function hashOf(member: Member, manifest: Claims, file: string | undefined): Promise<KvHash> {
  const revision = BigInt(manifest.source.revision);
  const hash = await currentHash(member, revision).catch(asEtcdError);
  const isLost = hash instanceof EtcdError || hash.compactRevision !== revision;
  const isCompacted = manifest.source.revision === manifest.compactRevision;
  const status = isLost && isCompacted ? await member.status(deadline) : undefined;
  if (file !== undefined && status !== undefined && status.revision > revision)
    return withBoltFile(file, (opened) => ({
      hash: hashKvOf(opened, revision, status.version),
      compactRevision: storeState(opened).compactRevision,
    }));
  if (hash instanceof EtcdError) throw hash;
  return hash;
}
