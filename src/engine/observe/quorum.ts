/** Quorum arithmetic. */
import type { Facts, MemberFacts } from "./facts.ts";

/** Voters that must be alive for a decision: a majority. */
export const quorumOf = (voters: number): number => Math.floor(voters / 2) + 1;

export interface Quorum {
  readonly voters: number;
  readonly needed: number;
  /** Voters that count as available; the function that returns the quorum decides which ones do. */
  readonly live: number;
  /** How many more voters may be lost; negative when the quorum is lost. */
  readonly spare: number;
  /** All counted voters serve and are connected; otherwise, some are only known to run. */
  readonly connected?: boolean;
  /** The counted voters were asked, and none serves: their processes may hang or crash-loop. */
  readonly noneServes?: true;
  /** Voters that are left out since they apply no proposal. */
  readonly stalled?: number;
  /** No member returned the member list, so former members are counted that may not be voters. */
  readonly uncertain?: true;
  /** Voters that no endpoint leads to. They are not among `live`. */
  readonly unseen?: number;
}

/**
 * Whether the member list has the member as a voter. While no member returns the list, every desired member counts, and
 * every former member that may still have data: omitting one could make a minority look like a quorum.
 */
export const isVoter = ({ learner, listed, membership, data }: MemberFacts): boolean =>
  !learner && listed !== "absent" && (listed !== "unknown" || membership === "desired" || mayHaveData(data));

export const mayHaveData = (data: MemberFacts["data"]): boolean => data === "ours" || data === "unknown";

export const isLive = ({ process, serving }: MemberFacts): boolean => process === "up" || serving === "yes";

/** The member serves, or its process runs and answers its peers. One that has stalled cannot vote. */
const answers = ({ process, peer, serving, stalled }: MemberFacts): boolean =>
  stalled !== true && (serving === "yes" || (process === "up" && peer === "yes"));

/** The member serves, has caught up, and is connected with the others in both directions. */
export const isHealthy = ({ serving, caughtUp, connected }: MemberFacts): boolean =>
  serving === "yes" && caughtUp === "yes" && connected === "yes";

/** A serving member must be known to be connected; for a member that is starting, a running process is enough. */
const isConnected = (member: MemberFacts): boolean =>
  member.serving === "yes" ? takesPart(member) : member.process === "up";

const takesPart = ({ connected, stalled }: MemberFacts): boolean => connected === "yes" && stalled !== true;

/** The quorum that a restart may rely on: connected voters. */
export const quorum = (facts: Facts): Quorum => countVoters(facts, isConnected);

/** The quorum to report. As soon as a voter serves, a process that only runs does not count: it may hang. */
export function observedQuorum(facts: Facts): Quorum {
  const connected = countVoters(facts, takesPart);
  return Object.values(facts.members).some((member) => isVoter(member) && member.serving === "yes")
    ? connected
    : quorum(facts);
}

/** During a recovery, the survivor's new data lists it alone, before any member can return that list. */
export function recoveringQuorum(facts: Facts): Quorum {
  const { recovery, members } = facts;
  if (recovery?.phase !== "alone") return quorum(facts);
  return quorum(
    Object.keys(members)
      .filter((name) => name !== recovery.survivor)
      .reduce(without, facts),
  );
}

/** The restored data lists only the members of the cluster file, before any member can return that list. */
export function restoringQuorum(facts: Facts): Quorum {
  const members = Object.entries(facts.members);
  const hasNewData = members.some(([, { restore }]) => restore !== undefined && restore.phase !== "begun");
  if (!hasNewData && facts.found?.restored === undefined) return quorum(facts);
  const others = members.filter(([, { membership }]) => membership !== "desired").map(([name]) => name);
  return quorum(others.reduce(without, facts));
}

/** Whether the other voters are a quorum without this member. */
export function canSpare(facts: Facts, name: string): boolean {
  const member = facts.members[name];
  const { spare } = quorum(facts);
  return spare >= (member !== undefined && isVoter(member) && isConnected(member) ? 1 : 0);
}

/** Voters whose process runs, connected or not: whether there are enough to form or keep a cluster. */
export const runningQuorum = (facts: Facts): Quorum => countVoters(facts, isLive);

/** Whether the cluster can agree on a request, as far as is known. */
export const canAgree = (facts: Facts): boolean => facts.quorumProven === true || runningQuorum(facts).spare >= 0;

/** The quorum that a change of members may rely on. A process that runs but hangs does not count: it cannot vote. */
export const answeringQuorum = (facts: Facts): Quorum => countVoters(facts, answers);

/** The quorum with which a refused change of members is explained: the worse of the two that it needs. */
export function reliableQuorum(facts: Facts): Quorum {
  const connected = quorum(facts);
  const answering = answeringQuorum(facts);
  return answering.spare < connected.spare && connected.noneServes !== true ? answering : connected;
}

/** Whether the remaining voters keep a quorum without this member: of connected voters, if there is one now. */
export function canRemove(facts: Facts, name: string): boolean {
  const known = facts.members[name]?.serving === "yes" ? byMetricsAlone(facts) : facts;
  const others = without(known, name);
  if (quorum(known).spare >= 0 && quorum(others).spare < 0) return false;
  return answeringQuorum(others).spare >= 0 && Object.values(others.members).some(isVoter);
}

/** Before a serving voter stops, the others must be known to reach each other, and only their metrics show that. */
export function byMetricsAlone(facts: Facts): Facts {
  const members = Object.entries(facts.members).map(([name, member]): [string, MemberFacts] => [
    name,
    member.linksUnread === true ? { ...member, connected: "unknown" } : member,
  ]);
  return { ...facts, members: Object.fromEntries(members) };
}

export function without(facts: Facts, name: string): Facts {
  return { ...facts, members: Object.fromEntries(Object.entries(facts.members).filter(([other]) => other !== name)) };
}

/** Whether enough voters run to serve. Without a member list, members that never had data do not count. */
export function canServe(facts: Facts): boolean {
  const voters = Object.values(facts.members).filter((member) => isVoter(member) && !mayBeNew(facts, member));
  return voters.filter(isLive).length >= quorumOf(voters.length);
}

const mayBeNew = ({ formed }: Facts, { listed, data, marker }: MemberFacts): boolean =>
  formed !== "no" && listed === "unknown" && data === "absent" && marker !== "yes";

const isKnownNotToServe = (member: MemberFacts): boolean =>
  member.serving === "no" && member.refusesTls !== true && !answers(member);

function countVoters(facts: Facts, counts: (member: MemberFacts) => boolean): Quorum {
  const voters = Object.values(facts.members).filter(isVoter);
  const needed = quorumOf(voters.length);
  const counted = voters.filter(counts);
  const live = counted.length;
  const connected = live > 0 && counted.every((member) => member.connected === "yes");
  const noneServes = live > 0 && counted.every(isKnownNotToServe);
  const uncertain = voters.some(({ listed, membership }) => listed === "unknown" && membership !== "desired");
  const unseen = voters.filter((member) => member.unseen === true).length;
  const stalled = voters.filter((member) => member.stalled === true && !counts(member)).length;
  return {
    voters: voters.length,
    needed,
    live,
    spare: live - needed,
    connected,
    ...(noneServes && { noneServes }),
    ...(stalled > 0 && { stalled }),
    ...(uncertain && { uncertain }),
    ...(unseen > 0 && { unseen }),
  };
}

export function formatQuorum(count: Quorum): string {
  const { voters, needed, live, spare, connected, noneServes, stalled, uncertain, unseen } = count;
  // Without a quorum, a member may answer, but it serves no client.
  const verb = spare < 0 && unseen === undefined ? "answer" : "serve";
  const usual = connected === true ? `${verb} and are connected` : "run";
  const state = stalled !== undefined && (connected === true || live === 0) ? "apply proposals" : usual;
  const counted = `${live} of ${uncertain === true ? "at most " : ""}${voters} voters ${state}`;
  if (unseen !== undefined) return `${counted}, ${unseen} not seen, ${Math.max(0, spare)} known to spare`;
  if (spare < 0) return `${counted}, ${needed} needed`;
  return `${counted}, ${needed} needed, ${noneServes === true ? "none of them serves" : `${spare} to spare`}`;
}

/** Whether the quorum holds with one more voter, which does not run yet. */
export function canAddVoter(facts: Facts): boolean {
  const { live, voters } = quorum(facts);
  return live >= quorumOf(voters + 1);
}
