import type { Connection } from "../../../cluster-file/connection.ts";
import type { Facts } from "../../observe/facts.ts";
import { isVoter } from "../../observe/quorum.ts";
import type { DisarmAlarm } from "../../steps/disarm-alarm.ts";
import { noUpkeep } from "../upkeep.ts";
import type { Rule, ProposedStage, PlanRequest } from "../request.ts";
import { isFit } from "./reliable-members.ts";

/** Last, when every file has room: an alarm that is disarmed too early returns with the next write. */
export const disarmSpace: Rule<Connection> = (request, now) => disarm(request, now, "NOSPACE");

/** As soon as the member with different data is removed: until then all members reject writes. */
export const disarmCorrupt: Rule<Connection> = (request, now) => {
  const { rebuild, cleared } = request.upkeep ?? noUpkeep;
  const known = Object.entries(now.members).filter(([, member]) => isVoter(member));
  // If the suspected member has the majority's data, the alarm is false only if all voters have it.
  const isFound = !cleared.includes(rebuild) || known.every(([name]) => cleared.includes(name));
  const isGone = !Object.values(now.members).some(({ corrupt }) => corrupt === true);
  return isFound && isGone ? disarm(request, now, "CORRUPT") : undefined;
};

function disarm(
  { spec, upkeep }: PlanRequest<Connection>,
  now: Facts,
  alarm: DisarmAlarm["alarm"],
): ProposedStage | undefined {
  const asked = spec.members.find(({ name }) => isFit(now, name));
  if (asked === undefined || !now.alarms.some((raised) => raised.startsWith(`${alarm} `))) return undefined;
  return {
    title: `disarm the ${alarm} alarm`,
    steps: [{ kind: "disarm-alarm", member: asked.name, alarm, cleared: upkeep?.cleared ?? [] }],
  };
}
