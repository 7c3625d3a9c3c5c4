/** Checks the end of a plan: the state of the cluster file, or a reason why it is not reached. */
import type { Facts, MemberFacts } from "../../src/engine/observe/facts.ts";
import type { Observation } from "../../src/engine/observe/observation.ts";
import { QuorateError } from "../../src/base/errors/errors.ts";
import { desiredOf } from "../../src/engine/plan/desired.ts";
import { digestOf } from "../../src/base/files/digest.ts";
import type { HazardContext } from "../../src/engine/plan/hazards.ts";
import { dataHazards } from "../../src/engine/plan/hazards/data.ts";
import { membershipHazards } from "../../src/engine/plan/hazards/membership.ts";
import { reachHazards } from "../../src/engine/plan/hazards/reach.ts";
import type { Plan, Problem } from "../../src/engine/plan/plan.ts";
import type { PlanRequest } from "../../src/engine/plan/request.ts";
import type { MemberSpec } from "../../src/cluster-file/spec.ts";
import { isUpkeep, judgePromise } from "./promises.ts";

export function judgeEnd(request: PlanRequest, plan: Plan): string[] {
  if (isUpkeep(request.goal)) return judgePromise(request, request.goal, plan);
  const short = shortOf(request, plan);
  const own = plan.problems.filter(({ severity }) => severity !== "warn");
  const ofMembers = own.find(({ client }) => client === undefined);
  if (short === undefined)
    return ofMembers === undefined
      ? []
      : [`reports a problem although it reaches the desired state: ${ofMembers.code}`];
  const reasons = own.length > 0 ? own : judges(request, plan.before);
  return reasons.length > 0 ? [] : [`does not reach its goal and gives no reason: ${short}`];
}

/** Hazards that a survey would find, as far as facts show them. */
export const judges = (request: PlanRequest, facts: Facts): Problem[] =>
  [dataHazards, membershipHazards, reachHazards]
    .flatMap((find) => find(contextOf(request, facts)))
    .filter(({ severity }) => severity !== "warn");

/** An observation that shows only which hosts are unreachable. */
export function contextOf(request: PlanRequest, facts: Facts): HazardContext {
  const { spec, goal, version, clusterId, moveAside } = request;
  const away = spec.members.filter(({ name }) => facts.members[name]?.reachable === "no");
  const error = new QuorateError("E_HOST_UNREACHABLE", "it does not answer");
  const hosts = Object.fromEntries(away.map(({ name }) => [name, { reach: "unreachable" as const, error }]));
  const observation = { at: 0, hosts, etcd: {}, trust: {} } as unknown as Observation;
  return { spec, request, goal, version, clusterId, observation, facts, moveAside };
}

/** A running process that hangs or lags is not restarted for this reason. The checks at the end of a run report it. */
const isLeftAlone = ({ process, serving, caughtUp }: MemberFacts): boolean =>
  process === "up" && (serving !== "yes" || caughtUp !== "yes");

/** @returns the first difference from the cluster file, if any */
function shortOf(request: PlanRequest, { before, after }: Plan): string | undefined {
  // A member that is left alone may keep the others from serving. If no member served before, no step's effect shows
  // which members serve afterwards. An unexpected member does not count: it has no quorum without the others.
  const earlier = Object.values(before.members);
  const judged =
    !earlier.some(isLeftAlone) &&
    earlier.some(({ serving, membership }) => serving === "yes" && membership !== "unexpected");
  const { spec } = request;
  const names = new Set(spec.members.map(({ name }) => name));
  for (const [name, member] of Object.entries(after.members))
    if (!names.has(name) && member.listed !== "absent" && member.listed !== "unknown")
      return `a ${member.membership} is still there`;
  for (const member of spec.members) {
    const facts = after.members[member.name];
    const difference =
      facts === undefined
        ? "unknown"
        : (differenceIn(request, member, facts) ?? (judged ? notServing(facts) : undefined));
    if (difference !== undefined) return difference;
  }
  return undefined;
}

function differenceIn(request: PlanRequest, member: MemberSpec, facts: MemberFacts): string | undefined {
  if (facts.listed === "absent" || facts.listed === "unstarted")
    return "a member of the file is not in the member list";
  if (facts.learner) return "a member of the file is a learner";
  if (facts.listedPeerUrl !== "" && facts.listedPeerUrl !== member.peer.url) return "a member has another address";
  if (facts.reachable !== "yes") return "a host is unreachable";
  if (facts.process !== "up") return "a member does not run";
  const { config, unit } = desiredOf(request.spec, member, request.version, facts.arch);
  if (facts.version !== "" && facts.version !== request.version) return "a member has another version";
  if (facts.config !== config) return "a member runs with another configuration";
  if (facts.unit !== digestOf(unit.text)) return "a member has another unit";
  if (facts.trust !== "ok" && facts.trust !== "renewal-due") return "a member has other certificates";
  if (facts.marker !== "yes" || facts.data !== "ours") return "a member has no marker or no data";
  return undefined;
}

function notServing({ listed, serving, caughtUp, connected }: MemberFacts): string | undefined {
  if (listed !== "started") return "a member of the file is not known to be in the member list";
  if (serving !== "yes") return "a member does not serve";
  return caughtUp === "yes" && connected === "yes" ? undefined : "a member is not caught up or not connected";
}
