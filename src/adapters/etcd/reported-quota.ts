/** Before 3.6, a status lacks the quota. It is then taken from the member's metrics. */
import { completeStatus, type Cluster, type Member } from "./cluster.ts";

/** Milliseconds for which a quota is not read again: a wait asks for the status many times per second. */
const keptForMs = 30_000;

/** @param now monotonic milliseconds */
export function withReportedQuota(cluster: Cluster, now: () => number): Cluster {
  const known = new Map<string, { readonly at: number; readonly dbSizeQuota: bigint }>();
  function withQuota(url: string, member: Member): Member {
    const status: Member["status"] = async (deadline) => {
      const reported = await member.status(deadline);
      if (reported.dbSizeQuota !== 0n) return reported;
      const last = known.get(url);
      if (last !== undefined && now() - last.at < keptForMs) return { ...reported, dbSizeQuota: last.dbSizeQuota };
      const completed = await completeStatus(member, reported, deadline);
      if (completed.dbSizeQuota !== 0n) known.set(url, { at: now(), dbSizeQuota: completed.dbSizeQuota });
      return completed;
    };
    return { ...member, status };
  }
  return { ...cluster, member: (url) => withQuota(url, cluster.member(url)) };
}
