/** Members that can carry out requests and take over leadership. */
import type { Connection, MemberEndpoint } from "../../../cluster-file/connection.ts";
import type { Facts } from "../../observe/facts.ts";
import { isHealthy, isVoter } from "../../observe/quorum.ts";
import type { Spec } from "../../../cluster-file/spec.ts";
import type { ProposedStage } from "../request.ts";

/** A voter that serves, has caught up and is connected with the others. */
export function isFit(now: Facts, name: string): boolean {
  const member = now.members[name];
  return member !== undefined && isVoter(member) && isHealthy(member);
}

/** The member that a step names when it concerns the whole cluster. */
export const firstOf = ({ members }: Spec): string => members[0]?.name ?? "";

/** Names of the desired members that are fit. */
export const fitMembers = (spec: Connection, now: Facts): readonly string[] =>
  spec.members.map(({ name }) => name).filter((name) => isFit(now, name));

/**
 * @param members that may lead afterwards, in the order of preference
 * @returns a stage that transfers leadership, if the member leads and another one can take over
 * @param why "before it is restarted", for example
 * @param isReady whether a member can take over and remain the leader
 */
export function transferFirst<M extends MemberEndpoint>(
  members: readonly M[],
  now: Facts,
  name: string,
  why: string,
  isReady: (member: M) => boolean,
): ProposedStage | undefined {
  // Only root may ask for a transfer. A leader that is stopped hands leadership over by itself.
  if (now.lacksRoot === true) return undefined;
  const applies = (one: string): boolean => now.members[one]?.stalled !== true;
  const heir = members.find((member) => isFit(now, member.name) && applies(member.name) && isReady(member));
  return leads(now, name) && applies(name) && heir !== undefined
    ? transferLeadership(now, name, heir.name, why)
    : undefined;
}

/** A member has reached its quota: writes are rejected, or the next write will be. */
export const isFull = (now: Facts): boolean =>
  now.alarms.some((alarm) => alarm.startsWith("NOSPACE ")) ||
  Object.values(now.members).some(({ belowQuota }) => belowQuota === "no");

export const leads = (now: Facts, name: string): boolean => now.members[name]?.leader === true;

/** In the order in which members may be stopped or restarted: the leader last, after it has transferred leadership. */
export const leaderLast = <M extends MemberEndpoint>(now: Facts, members: readonly M[]): readonly M[] =>
  members.toSorted((a, b) => Number(leads(now, a.name)) - Number(leads(now, b.name)));

/** @param why "before it is restarted", for example */
export const transferLeadership = (now: Facts, member: string, to: string, why: string): ProposedStage => ({
  title: `transfer leadership from ${member} ${why}`,
  steps: [{ kind: "move-leader", member, to, toPeerUrl: now.members[to]?.listedPeerUrl ?? "" }],
});
