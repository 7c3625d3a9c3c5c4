import { floorOf, nextHop, runningVersions, isComplete } from "../goal-version.ts";
import { leaderLast } from "./reliable-members.ts";
import type { Rule } from "../request.ts";

/** Save a snapshot before the version changes: restoring it is the only way back that always exists. */
export const saveFirst: Rule = (request, now) => {
  if (!isComplete(request, now)) return undefined;
  const [from, to] = [floorOf(request, now), nextHop(request, now)];
  const label = `before-${from}-to-${to}`;
  if ([from, ...runningVersions(now)].includes(to) || now.saved.includes(label)) return undefined;
  const [source] = leaderLast(now, request.spec.members);
  return (
    source && {
      title: `save the database before ${from} → ${to}`,
      steps: [{ kind: "save-snapshot", member: source.name, label }],
    }
  );
};
