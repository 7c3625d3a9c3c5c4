import { factsAbout, type Facts } from "../../observe/facts.ts";
import { answeringQuorum, canSpare, isHealthy, isVoter, without } from "../../observe/quorum.ts";
import type { MemberSpec } from "../../../cluster-file/spec.ts";
import { isComplete, desiredNext } from "../goal-version.ts";
import type { UpdateMember } from "../../steps/update-member.ts";
import type { Rule, PlanRequest } from "../request.ts";
import { transferFirst, leaderLast, leads } from "./reliable-members.ts";
import { isBehind, restartOf } from "./roll.ts";

/**
 * A member whose machine has a new address keeps its ID and its data: the member list is updated, and the member is
 * restarted with the new address. In between the others cannot connect to it, so members move one at a time, and the
 * leader last, after it has transferred leadership. For a member that is stopped, or already runs at the new address,
 * only the member list is updated.
 */
export const readdress: Rule = (request, now) => {
  const moved = request.spec.members.filter((member) => canBeTold(now, member));
  const there = moved.find((member) => {
    const { process, config } = factsAbout(now, member);
    return process !== "up" || config === desiredNext(request, now, member).config;
  });
  if (there !== undefined)
    return { title: `update the peer URL of ${there.name} to ${there.peer.url}`, steps: [updateAddress(now, there)] };
  const [next] = leaderLast(now, moved);
  if (next === undefined || !canBeCutOff(request, now, next)) return undefined;
  const isInPlace = (other: MemberSpec): boolean => factsAbout(now, other).listedPeerUrl === other.peer.url;
  // These members are restarted first. Otherwise the moving member could transfer leadership to one that is still to be
  // restarted, or fail to connect to one that does not run at its new address yet.
  const comesFirst = (other: MemberSpec): boolean =>
    isBehind(request, now, other) &&
    (request.awaited?.includes(other.name) === true || (isInPlace(other) && !leads(now, other.name)));
  if (isComplete(request, now) && request.spec.members.some(comesFirst)) return undefined;
  return (
    transferFirst(request.spec.members, now, next.name, "before it moves", isInPlace) ?? {
      title: `${next.name} moves to ${next.peer.url}`,
      steps: [updateAddress(now, next), restartOf(request, now, next, `it is at ${next.peer.url} now`)],
    }
  );
};

/** Once the others dial its new address, the member must run there, so nothing may prevent its restart. */
function canBeCutOff({ downtime }: PlanRequest, now: Facts, { name }: MemberSpec): boolean {
  if (!canSpare(now, name)) return downtime;
  return Object.values(without(now, name).members).every((other) => !isVoter(other) || isHealthy(other));
}

const updateAddress = (now: Facts, member: MemberSpec): UpdateMember => ({
  kind: "update-member",
  member: member.name,
  from: factsAbout(now, member).listedPeerUrl,
  to: member.peer.url,
});

/**
 * Whether the member list can be updated: it has a voter with its data at another address than the file's, and no other
 * member at the new address. When members take over each other's addresses, this decides the order. A stopped member is
 * started after the update, so that the others find it.
 */
export function canBeTold(now: Facts, member: MemberSpec): boolean {
  const { listedPeerUrl, data, move, learner } = factsAbout(now, member);
  const isFree = Object.values(now.members).every((other) => other.listedPeerUrl !== member.peer.url);
  const hasData = data === "ours" || move !== undefined;
  return isFree && listedPeerUrl !== "" && hasData && !learner && answeringQuorum(now).spare >= 0;
}
