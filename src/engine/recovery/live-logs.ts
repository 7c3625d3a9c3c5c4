/** Reads the WALs of running members, which show whether they have the history of a copy that is to be replaced. */
import { QuorateError } from "../../base/errors/errors.ts";
import { everyone } from "../../cluster-file/spec.ts";
import { MemberFiles } from "../../data/salvage/member-files.ts";
import type { World } from "../../world/world.ts";
import { hasSegment } from "../copies/copy.ts";
import { walOf } from "../copies/history.ts";
import type { Situation } from "./situation.ts";
import type { OpenSurvivor } from "./survivor.ts";

/**
 * A WAL that cannot be read stays unknown.
 * @param from earlier segments than that of this index are left out
 */
export function withLiveLogs(
  { spec, facts }: Situation,
  world: World,
  all: readonly OpenSurvivor[],
  isWanted: (one: OpenSurvivor) => boolean,
  from = 0n,
): Promise<OpenSurvivor[]> {
  return Promise.all(
    all.map(async (one) => {
      const member = everyone(spec).find(({ name }) => name === one.name);
      const isThere = facts.members[one.name]?.reachable === "yes" && one.log === undefined;
      const isRead = (walOf(one)?.firstIndex ?? from + 2n) <= from + 1n;
      if (member === undefined || !isThere || isRead || !isWanted(one)) return one;
      const liveLog = await new MemberFiles(world.host(one.name), member).readLog(from).catch(asUnread);
      return liveLog !== undefined && hasSegment(liveLog) ? { ...one, liveLog } : one;
    }),
  );
}

/** etcd may purge a segment while it is read. */
function asUnread(error: unknown): undefined {
  if (error instanceof QuorateError) return undefined;
  throw error;
}
