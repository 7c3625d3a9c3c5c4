import { factsAbout, type Facts, type MemberFacts } from "../../observe/facts.ts";
import type { MemberSpec } from "../../../cluster-file/spec.ts";
import type { Rule, RuleFor, PlanRequest } from "../request.ts";
import { keptOnDisk } from "./move-foreign-data.ts";
import { transferFirst } from "./reliable-members.ts";
import { isGivenUp } from "./remove-members.ts";

/**
 * A member with wrong or broken data is removed from the member list before its data is touched, and added again as a
 * new one: its data is kept under another name, and it copies the others' data.
 */
export const removeCorruptMember: Rule = (request, now) => {
  const member = rebuilt(request, now);
  if (member === undefined) return undefined;
  const ofOther = removeOther(request, now);
  if (ofOther !== undefined) return ofOther;
  const { name } = member;
  const facts = factsAbout(now, member);
  const isStuck = facts.learner && facts.corrupt === true && isGivenUp(request, name);
  if (!isBad(facts) && !isStuck) return undefined;
  const isSound = (other: MemberSpec): boolean => factsAbout(now, other).corrupt !== true;
  const step = { kind: "remove-member" as const, member: name, peerUrl: factsAbout(now, member).listedPeerUrl };
  const removal = { title: `remove ${name} so that it can join again, empty`, steps: [step] };
  // With such data it can only lead another cluster, in which no member of this one can take over.
  if (facts.data === "foreign") return removal;
  return transferFirst(request.spec.members, now, name, "before it is removed", isSound) ?? removal;
};

function removeOther({ upkeep }: PlanRequest, now: Facts): ReturnType<Rule> {
  const isInTheWay = (name: string): boolean =>
    now.members[name]?.listed === "started" && now.members[name].serving !== "yes";
  const name = upkeep?.removedFirst?.find(isInTheWay);
  if (name === undefined) return undefined;
  const step = { kind: "remove-member" as const, member: name, peerUrl: factsAbout(now, { name }).listedPeerUrl };
  return {
    title: `remove ${name}, which is down, from the member list until ${upkeep?.rebuild} is rebuilt`,
    steps: [step],
  };
}

/** The removed member is stopped, and its data is renamed. */
export const setAside: Rule = (request, now) => {
  const member = rebuilt(request, now);
  if (member === undefined) return undefined;
  const { name } = member;
  const { listed, process, data } = factsAbout(now, member);
  if (listed !== "absent") return undefined;
  const stop = { kind: "stop-member" as const, member: name, unit: member.unit };
  const move = { kind: "move-aside" as const, member: name, moves: keptOnDisk(member, now, `aside-${request.suffix}`) };
  return {
    title: `stop ${name}, and keep its data under another name`,
    steps: [...(process === "stopped" ? [] : [stop]), ...(data === "absent" ? [] : [move])],
  };
};

/** Restricts a rule to the member that is rebuilt, even if the rule would choose another member first. */
export const ofRebuilt =
  (rule: RuleFor): Rule =>
  (request, now) => {
    const isMeant = ({ name }: MemberSpec): boolean => name === request.upkeep?.rebuild;
    const proposed = rule(request, now, request.spec.members.filter(isMeant));
    return (
      proposed && { ...proposed, steps: proposed.steps.filter(({ member }) => member === request.upkeep?.rebuild) }
    );
  };

/**
 * A voter whose data is known to differ, or that does not serve. One that has data and has never started in this cluster
 * got it in another one with the same IDs.
 */
export function isBad({ listed, learner, corrupt, serving, data, process }: MemberFacts): boolean {
  if (learner) return false;
  if (listed === "unstarted") return corrupt === true || (data === "ours" && process === "stopped");
  return listed === "started" && (corrupt === true || serving !== "yes");
}

const rebuilt = ({ spec, upkeep }: PlanRequest, now: Facts): MemberSpec | undefined =>
  spec.members.find((member) => member.name === upkeep?.rebuild && factsAbout(now, member).reachable === "yes");
