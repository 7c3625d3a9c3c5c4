/** Warnings that name their cause. A few of them are part of any change; they are a fault when they go on. */
import { byHand, command, etcdctl, onlyIf, otherwise, restarting } from "../../../../base/errors/advice.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { LogEvent } from "../../evidence/log-evidence.ts";
import type { Found, Judge } from "../../finding.ts";
import {
  eventsOfLastRun,
  goesOn,
  isExcerptOf,
  isFollowedBy,
  lastEvent,
  linesIn,
  secondsIn,
  spanOf,
} from "../log-events.ts";

interface Warning extends Omit<Judge, "judge"> {
  /** In so many different seconds it must have a line. */
  readonly leastSeconds: number;
  /** Lines that have its text, and another cause. */
  readonly except?: RegExp;
  /** Its cause ends when that peer is connected, or repaired. */
  readonly isAboutPeer?: true;
  explain(member: MemberEvidence, events: readonly LogEvent[]): Omit<Found, "evidence">;
}

/** In a log, the events have the judge's ID as their kind. */
function judgeOf({ leastSeconds, except, isAboutPeer, ...warning }: Warning): Judge {
  const { id, texts, cause, remedy } = warning;
  return {
    id,
    texts,
    cause,
    remedy,
    judge: (evidence) =>
      evidence.members.flatMap((member) => {
        const events = eventsOfLastRun(member, id).filter(({ text }) => except?.test(text) !== true);
        const last = events.at(-1);
        if (last === undefined || !goesOn(evidence, member, events)) return [];
        if (isAboutPeer === true && hasJoinedSince(evidence, last)) return [];
        if (secondsIn(events) < leastSeconds && !isExcerptOf(member, events)) return [];
        const sign = `log of ${member.name} (${linesIn(events)}×): ${last.text}`;
        const isPast = isAboutPeer === true && isFollowedBy(member, last, "peer-active");
        return { ...spanOf(events), ...warning.explain(member, events), evidence: [sign], ...(isPast && { isPast }) };
      }),
  };
}

/** Lines about a peer end with its repair: all members serve, and one of them has become ready since. */
const hasJoinedSince = ({ verdict, members }: ClusterEvidence, { last = Infinity }: LogEvent): boolean =>
  verdict?.state === "healthy" && members.some((member) => (lastEvent(member, "ready")?.last ?? 0) >= last);

export const tooManyFiles = judgeOf({
  id: "too-many-files",
  texts: ["too many open files", "80% of file descriptors are used"],
  cause: "the process is at its limit of open files: the limit is low, or a client leaks connections",
  remedy: "raise the limit, and find the client with the most connections",
  leastSeconds: 1,
  explain: ({ name, api }) => ({
    members: [name],
    symptom: `${name} runs out of file descriptors`,
    impact: api?.state === "serving" ? "risk" : "member",
    certainty: "likely",
    what: `${name} has too many open files: its limit is low, or a client leaks connections`,
    remedies: [
      byHand`see who has the most connections with ${command("ss", "-tnp")} on its host`,
      byHand`raise its limit to 65536 (LimitNOFILE= of a unit, ulimits of a container)`,
      { kind: "restart", members: [name] },
    ],
    restoreIsUseless: true,
  }),
});

export const memberListsDiffer = judgeOf({
  id: "member-lists-differ",
  texts: ["failed to find remote peer in cluster", "failed to find member", "streaming request ignored (ID mismatch"],
  cause: "a peer calls with, or for, a member ID that this member does not know",
  remedy: "rebuild the member whose own ID differs from its ID in the member list",
  leastSeconds: 10,
  isAboutPeer: true,
  explain: ({ name }) => ({
    members: [],
    symptom: `${name} and a peer refuse each other`,
    impact: "member",
    certainty: "possible",
    what: "their member lists differ: one was added again and kept its old data, or began with another initial-cluster",
    test: "compare the ID in each member's log (local-member-id) with the member list",
    remedies: [byHand`see ${etcdctl("member", "list")}, and rebuild the member whose own ID is not the listed one`],
    explains: [{ id: "waits-for-quorum" }],
  }),
});

export const removedMemberCalls = judgeOf({
  id: "removed-member-calls",
  texts: ["rejected Raft message from removed member", "rejected stream from remote peer because it was removed"],
  cause: "a member that was removed is started again and again on its old data",
  remedy: "stop it; set its data aside before it is added again",
  leastSeconds: 10,
  isAboutPeer: true,
  explain: ({ name }) => ({
    members: [],
    symptom: `${name} keeps rejecting a peer`,
    impact: "risk",
    certainty: "likely",
    what: "a member that was removed from the cluster still runs on its old data",
    remedies: [byHand`stop it; if it is still wanted, set its data aside and add it as a new member`],
    restoreIsUseless: true,
  }),
});

export const peerBacklog = judgeOf({
  id: "peer-backlog",
  texts: ["dropped internal Raft message since sending buffer is full"],
  cause: "a peer takes messages more slowly than they come: its network, disk or CPU is too slow, or it hangs",
  remedy: "examine that peer, and the network to it",
  leastSeconds: 10,
  isAboutPeer: true,
  explain: ({ name }, events) => ({
    members: [],
    symptom: `${name} drops messages of Raft`,
    impact: "slow",
    certainty: "possible",
    what: "a peer does not keep up: the network to it is slow or overloaded, or its disk or CPU is",
    test: "run doctor with the --endpoints of all members while it lasts: it times their disks, CPUs and network",
    remedies: [byHand`examine that peer and the network to it`],
    restoreIsUseless: true,
    ...ofInactivePeer(name, events.at(-1)?.fields["inactive"]),
  }),
});

/** etcd blames an overloaded network also where it has no connection to the peer at all. */
function ofInactivePeer(name: string, peer: string | undefined): Partial<Found> | undefined {
  if (peer === undefined) return undefined;
  return {
    what: `${name} has no connection to the member ${peer}, which is down or cut off; the line does not show an overloaded network`,
    test: `see whether ${peer} runs; if so, dial its peer port from ${name}`,
    remedies: [byHand`bring ${peer} back, and give doctor its log too`],
  };
}

export const snapshotRefused = judgeOf({
  id: "snapshot-refused",
  texts: ["failed to be sent out (unexpected http status Internal Server Error"],
  cause: "a follower cannot store the snapshots that the leader sends it, as a rule for lack of space",
  remedy: "make room on that follower's disk, or mend it",
  leastSeconds: 2,
  isAboutPeer: true,
  explain: ({ name }, events) => {
    const host = events.at(-1)?.fields["host"] ?? "";
    return {
      members: [],
      symptom: `the member at ${host} does not catch up`,
      impact: "member",
      certainty: "likely",
      what: `the member at ${host} cannot store the snapshots that ${name} sends it: its disk is full, or fails`,
      test: "its own log has the error with which it fails to save an incoming snapshot",
      remedies: [
        byHand`see its data disk with ${command("df", "-h")}, and make room for a second copy of the database`,
      ],
      restoreIsUseless: true,
    };
  },
});

export const tokenOfOtherKey = judgeOf({
  id: "token-of-other-key",
  texts: ["crypto/rsa: verification error", "signature is invalid"],
  cause: "a JWT was signed with another key than this member has: the members' keys differ, or the key is new",
  remedy: "give all members one pair of keys in `auth-token`, and make clients log in again",
  leastSeconds: 10,
  explain: ({ name, api }) => ({
    members: [],
    symptom: `${name} refuses the token of a client`,
    impact: api === undefined ? "member" : "note",
    certainty: "likely",
    what: `the token was signed with another key than ${name} has: the members' keys differ, or the key was replaced`,
    remedies: [
      restarting([], byHand`give all members the same pair of keys in auth-token, and restart them one at a time`),
      byHand`restart that client, so that it logs in again`,
    ],
    restoreIsUseless: true,
    explains: [{ id: "token-refused" }],
  }),
});

/** Refused tokens follow each other, each of a later login than the one before it. So no client keeps an old one. */
function areOfNewLogins(events: readonly LogEvent[]): boolean {
  const tokens = events
    .filter(({ fields }) => fields["index"] !== undefined)
    .map(({ fields, first = 0, last = 0 }) => ({ index: Number(fields["index"]), first, last }));
  const successors = tokens.filter(
    ({ index, first }, at) => at > 0 && tokens.slice(0, at).every((one) => one.index < index && one.last <= first),
  );
  return successors.length >= 2 && 2 * successors.length >= tokens.length;
}

const ofNewLogins = (name: string): Pick<Found, "certainty" | "what" | "test" | "remedies"> => ({
  certainty: "possible",
  what: `${name} refuses the tokens of ever newer logins: it has missed that authentication is on, or they expire before they are used`,
  test: "log in and read at each member in turn: only a member at fault refuses a token that is seconds old",
  remedies: [
    onlyIf(`only ${name} refuses a new token`, { kind: "restart", members: [name] }),
    otherwise(byHand`raise auth-token-ttl, or make the client log in right before it needs to`),
  ],
});

export const tokenRefused = judgeOf({
  id: "token-refused",
  texts: ["invalid auth token"],
  cause: "a client keeps a token that has expired, or that a restart has invalidated; or a member refuses new ones too",
  remedy: "make the client log in again; update its library",
  leastSeconds: 10,
  // The server's own revocation of a lease fails with the same words.
  except: /failed to revoke/,
  explain: ({ name, api }, events) => ({
    members: [],
    symptom: `${name} refuses the token of a client`,
    impact: api === undefined ? "risk" : "note",
    certainty: "likely",
    what: "a client keeps using a token that has expired, or that a restart has invalidated",
    remedies: [byHand`restart that client, and update its library so that it logs in again, or raise auth-token-ttl`],
    restoreIsUseless: true,
    ...(areOfNewLogins(events) && ofNewLogins(name)),
  }),
});
