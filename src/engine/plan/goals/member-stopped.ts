import { again, byHand, quorate } from "../../../base/errors/advice.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import { memberNamed } from "../../../cluster-file/spec.ts";
import { factsAbout, type MemberFacts } from "../../observe/facts.ts";
import { quorum } from "../../observe/quorum.ts";
import { refusalToSpare } from "../../steps/spare-guard.ts";
import type { HazardCheck } from "../hazards.ts";
import { occupiedHazards, unitHazards } from "../hazards/places.ts";
import { accessHazards } from "../hazards/upkeep.ts";
import { refuse } from "../plan.ts";
import type { Rule } from "../request.ts";
import { transferFirst } from "../rules/reliable-members.ts";
import { noteStopFirst } from "../rules/stop-records.ts";
import type { GoalKind } from "./goal.ts";
import { diskTrouble, disksOfMembers } from "../../observe/disk-room.ts";

/** A failed member is stopped too, since its supervisor may be about to start it again. */
const needsStop = ({ reachable, isLeftAlone, process }: MemberFacts): boolean =>
  (reachable === "yes" || isLeftAlone === true) && process !== "stopped";

const stopNamed: Rule = ({ spec, only: [name] = [] }, now) => {
  if (name === undefined || !needsStop(factsAbout(now, { name }))) return undefined;
  const transfer = transferFirst(spec.members, now, name, "before it is stopped", (heir) => heir.name !== name);
  const { unit } = memberNamed(spec, name);
  return transfer ?? { title: `stop ${name}`, steps: [{ kind: "stop-spare-member", member: name, unit }] };
};

/** No option overrides this. It comes before the record, so a stop that is refused leaves nothing. */
const keepsQuorum: HazardCheck = ({ spec, facts, request: { only: [name] = [] } }) => {
  if (name === undefined) return [];
  const member = factsAbout(facts, { name });
  if (member.reachable !== "yes" && member.serving === "yes") {
    const message = `${name} serves, and its host cannot be reached, so it cannot be stopped`;
    return [refuse("E_HOST_UNREACHABLE", name, message)];
  }
  const refusal = needsStop(member) ? refusalToSpare(facts, name, "is stopped") : undefined;
  if (refusal === undefined) return [];
  const remedies =
    quorum(facts).voters < 3
      ? [byHand`a cluster of one or two needs every member; ${quorate("stop")} stops the whole cluster`]
      : [byHand`bring the other members back (${quorate("up")} starts those that are stopped)`, again];
  return [refuse(refusal.code, name, refusal.message, adviceFor(spec, ...remedies))];
};

/** A member on a full or read-only disk may still serve, but it ends at one of its next writes. */
const keepsSoundQuorum: HazardCheck = ({ spec, facts, observation, request: { only: [name] = [] } }) => {
  if (name === undefined || !needsStop(factsAbout(facts, { name }))) return [];
  const troubles = Object.entries(disksOfMembers(spec, observation)).flatMap(([other, disks = []]) => {
    const sick = disks.find(({ state }) => state === "full" || state === "read-only");
    return other === name || sick === undefined ? [] : (diskTrouble(other, sick) ?? []);
  });
  if (troubles.length === 0 || quorum(facts).spare > troubles.length) return [];
  const message = `${troubles.join(", and ")}, so ${name} must stay up`;
  const advice = adviceFor(spec, byHand`repair that disk or replace its host, as ${quorate("doctor")} advises`, again);
  return [refuse("E_NO_SPARE", name, message, advice)];
};

/** One member, the first of `only`, does not run, and the hosts have a record of that. The others serve. */
export const memberStopped: GoalKind<"member-stopped"> = {
  goal: "member-stopped",
  provesVoters: "always",
  rules: [noteStopFirst, stopNamed],
  hazards: [unitHazards, occupiedHazards, accessHazards, keepsQuorum, keepsSoundQuorum],
  nothingToDo: (cluster, but) => `Nothing to do: no member of ${cluster} is to be stopped${but}.`,
};
