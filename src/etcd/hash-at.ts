import { asEtcdError, type KvHash, type Member } from "./cluster.js";

/** HashKV up to a revision, also when that is both the newest and the compacted one, as after a restore. */
export const hashAt = (member: Member, revision: bigint, deadline: number): Promise<KvHash> =>
  member.hashKv(revision, deadline).catch(async (error: unknown) => {
    const isNewest = async (): Promise<boolean> => (await member.status(deadline)).revision === revision;
    if (asEtcdError(error).kind !== "status" || !(await isNewest())) throw error;
    // Most versions hash the revision of the last compaction only when they are asked for the newest one.
    const newest = await member.hashKv(0n, deadline);
    if (await isNewest()) return newest;
    throw error;
  });
