/**
 * The IDs that etcd derives at the first start of a new cluster, from its flags. Pure. Source:
 * server/etcdserver/api/membership, computeMemberID in member.go and genID in cluster.go.
 */
import { createHash } from "node:crypto";

/** An ID as etcdctl prints it: lower-case hex without leading zeros. */
export const hexOf = (id: bigint): string => id.toString(16);

/**
 * ID of a member that belongs to a cluster from its first start.
 * @param peerUrls as in --initial-cluster, in any order.
 * @param token --initial-cluster-token.
 * @returns lower-case hex without leading zeros. For members added later, etcd includes the time in the hash.
 */
export function memberIdOf(peerUrls: readonly string[], token: string): string {
  const joined = peerUrls.toSorted().join("");
  return hexOf(createHash("sha1").update(joined).update(token).digest().readBigUInt64BE());
}

/**
 * ID of a cluster, computed from the IDs of its first members in any order. It never changes afterwards.
 * @param memberIds hex, as from memberIdOf.
 * @returns lower-case hex without leading zeros.
 */
export function clusterIdOf(memberIds: readonly string[]): string {
  const ids = memberIds.map((id) => BigInt(`0x${id}`)).toSorted((a, b) => (a < b ? -1 : Number(a > b)));
  const bytes = Buffer.alloc(8 * ids.length);
  for (const [index, id] of ids.entries()) bytes.writeBigUInt64BE(id, 8 * index);
  return hexOf(createHash("sha1").update(bytes).digest().readBigUInt64BE());
}
