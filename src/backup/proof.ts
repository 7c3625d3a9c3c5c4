/** Checks that a snapshot file restores to what its source had. */
import { QuorateError } from "../errors/errors.js";
import { asEtcdError, type Member } from "../etcd/cluster.js";
import { fingerprintAt } from "./fingerprint.js";
import type { Manifest } from "./manifest.js";

/** Milliseconds for each request. */
const deadline = 60_000;

/**
 * Compare revision, HashKV and key count of a throw-away etcd that has just started with the manifest.
 * @throws QuorateError E_BACKUP_PROOF when they differ, E_SCRATCH_ETCD when they cannot be compared
 */
export async function compareWithManifest(member: Member, manifest: Manifest): Promise<void> {
  const demand = (what: string, expected: string | number, found: bigint | number): void => {
    if (`${expected}` === `${found}`) return;
    throw new QuorateError("E_BACKUP_PROOF", `the restored ${what} is ${found}, but the source had ${expected}`);
  };
  try {
    const [{ revision }, claimed] = [await member.status(deadline), BigInt(manifest.revision)];
    if (revision <= claimed || !(await onlyExpiredAfter(member, claimed, revision)))
      demand("revision", manifest.revision, revision);
    const restored = await fingerprintAt(member, BigInt(manifest.source.revision));
    demand("compacted revision", manifest.compactRevision, restored.compactRevision);
    demand("key count", manifest.source.keys, restored.keys);
    demand("HashKV", manifest.source.hashKv, restored.hashKv);
  } catch (error) {
    throw new QuorateError("E_SCRATCH_ETCD", `the restored etcd could not be compared: ${asEtcdError(error).message}`);
  }
}

/** On a slow machine, short leases expire before the first request. That raises the revision, but only by deleting. */
async function onlyExpiredAfter(member: Member, claimed: bigint, now: bigint): Promise<boolean> {
  const { kv } = await member.keys();
  const keysAt = async (revision: bigint) =>
    (await kv.range("\0", { rangeEnd: "\0", revision, keysOnly: true }, { deadline })).kvs;
  const [before, after] = [await keysAt(claimed), await keysAt(now)];
  const unleased = (keys: typeof before): number => keys.filter(({ lease }) => lease === 0n).length;
  return (
    after.length < before.length &&
    unleased(after) === unleased(before) &&
    after.every(({ modRevision }) => modRevision <= claimed)
  );
}
