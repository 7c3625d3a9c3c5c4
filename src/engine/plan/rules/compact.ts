import type { Connection } from "../../../cluster-file/connection.ts";
import { noUpkeep } from "../upkeep.ts";
import type { Rule } from "../request.ts";
import { fitMembers, isFit, isFull } from "./reliable-members.ts";

/** One request compacts the history of all members: it is an entry in their common log. */
export const compact: Rule<Connection> = ({ spec, upkeep = noUpkeep }, now) => {
  const { compactTo } = upkeep;
  // `compactTo` is "" when there is nothing to compact, and BigInt("") is 0.
  if (BigInt(now.compactedTo ?? "0") >= BigInt(compactTo)) return undefined;
  const asked = spec.members.find(({ name }) => isFit(now, name));
  if (asked === undefined) return undefined;
  const step = {
    kind: "compact" as const,
    member: asked.name,
    revision: compactTo,
    members: fitMembers(spec, now),
    ...(upkeep.rewrites?.why !== undefined && { isUnread: true }),
  };
  return { title: "compact history", steps: [step] };
};

export const compactWhenFull: Rule<Connection> = (request, now) => (isFull(now) ? compact(request, now) : undefined);
