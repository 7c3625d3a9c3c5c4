import { everyone, type MemberSpec } from "../../../cluster-file/spec.js";
import type { Rule } from "../request.js";
import type { Facts } from "../../observe/facts.js";
import type { StopMember } from "../../steps/stop-member.js";

/**
 * Stop members one at a time and the leader last: if all stopped at once, the leader would wait to transfer leadership,
 * and no member could take it. A failed member is stopped too, and first, since its supervisor may be about to start it
 * again.
 */
export const stopAll: Rule = ({ spec }, now) => {
  const running = everyone(spec).filter(({ name }) => {
    const { reachable, isLeftAlone, process, occupied } = now.members[name] ?? {};
    return (reachable === "yes" || isLeftAlone === true) && process !== "stopped" && occupied !== true;
  });
  const rank = ({ name }: MemberSpec): number =>
    now.members[name]?.process === "failed" ? 0 : now.members[name]?.leader === true ? 2 : 1;
  const [next] = running.sort((a, b) => rank(a) - rank(b));
  if (next === undefined) return undefined;
  return {
    title: `stop ${next.name}`,
    steps: [{ kind: "stop-member", member: next.name, unit: next.unit }],
  };
};

/** A stop writes nothing, so it is the one step that a host gets which the plan leaves alone. */
export const stopsOfLeftAlone = (members: readonly MemberSpec[], now: Facts): StopMember[] =>
  members
    .filter(({ name }) => {
      const { isLeftAlone, process, occupied } = now.members[name] ?? {};
      return isLeftAlone === true && process !== "stopped" && occupied !== true;
    })
    .map(({ name, unit }) => ({ kind: "stop-member", member: name, unit }));
