import { everyone, type MemberSpec, type Spec } from "../../../cluster-file/spec.ts";
import type { Rule } from "../request.ts";
import type { Facts } from "../../observe/facts.ts";
import { bootstrapPath } from "../../observe/question.ts";
import type { Step } from "../../steps/kinds.ts";
import { supervisorOf } from "../../../adapters/host/places/supervisors.ts";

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

/**
 * The only steps that a host gets which the plan leaves alone. A stop writes nothing. The unit is disabled too where
 * its facts say that it is enabled, which they do only if its disk allows that.
 * @param graceSeconds of a stop alone; by default that of the step
 */
export function stopsOfLeftAlone(
  spec: Spec,
  members: readonly MemberSpec[],
  now: Facts,
  graceSeconds?: number,
): Step[] {
  return members.flatMap((member): Step[] => {
    const { name, unit } = member;
    const { isLeftAlone, process, enabled, occupied } = now.members[name] ?? {};
    if (isLeftAlone !== true || occupied === true) return [];
    if (enabled === "yes" && supervisorOf(spec).startsAtBoot)
      return [{ kind: "disable-member", member: name, unit, bootstrap: bootstrapPath(member), supervised: true }];
    return process === "stopped" ? [] : [{ kind: "stop-member", member: name, unit, graceSeconds }];
  });
}
