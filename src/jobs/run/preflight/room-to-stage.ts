/** A rehearsal must not fill the disk of a member that serves. Pure. */
import type { MemberSpec } from "../../../cluster-file/spec.ts";
import { desiredQuotaOf, logBytes, quotaOf } from "../../../engine/observe/database.ts";
import { reachableHost, servingIn } from "../../../engine/observe/observation.ts";
import type { Survey } from "../survey/survey.ts";

const leastGrowth = 256 * 2 ** 20;

/**
 * etcd must keep room to double its database, by 256 MiB at least and up to its quota at most, and for its WAL.
 * @returns why these bytes are not staged there, as a clause; undefined when they may be
 */
export function lackOfRoom(
  { spec, observation }: Pick<Survey, "spec" | "observation">,
  member: MemberSpec,
  bytes: number,
): string | undefined {
  const free = reachableHost(observation, member.name)?.disks[member.paths.data]?.freeBytes;
  if (free === undefined) return "the free space on the disk is unknown";
  const status = servingIn(observation.etcd).find(({ name }) => name === member.name)?.status;
  const size = Number(status?.dbSize ?? bytes);
  const quota = Number((status === undefined ? desiredQuotaOf(spec) : quotaOf(spec, status)) ?? Infinity);
  const growth = Math.max(0, Math.min(quota - size, Math.max(size, leastGrowth)));
  // Local members share one disk.
  const staged = bytes * (member.host.kind === "local" ? spec.members.length : 1);
  return free - staged >= growth + logBytes ? undefined : "etcd would have too little room to grow meanwhile";
}
