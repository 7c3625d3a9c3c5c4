import { byHand, namesText, onlyIf, otherwise } from "../../../../base/errors/advice.ts";
import type { Remedy } from "../../../../base/errors/remedy.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { LogEvent } from "../../evidence/log-evidence.ts";
import type { Found, Judge } from "../../finding.ts";
import {
  ageMs,
  eventsOf,
  eventsOfLastRun,
  isExcerptOf,
  isFollowedBy,
  isOngoing,
  lastEvent,
  linesIn,
  ongoingEvents,
  secondsIn,
  spanOf,
} from "../log-events.ts";
import { votersIn } from "../../members/list-in-evidence.ts";
import { runs, sinceLastLeader } from "../peers/member-state.ts";
import { rosterOf } from "../peers/roster.ts";
import { isAbsent, isServing, lastingEnd } from "./runs.ts";
import { isLed, namesIn } from "../of-observed.ts";

/** Such a member is a victim, so nobody is blamed. */
export const waitsForQuorum: Judge = {
  id: "waits-for-quorum",
  texts: ["failed to publish local member to cluster through raft", "publish error: etcdserver: request timed out"],
  cause: "the member runs, and reaches no quorum; it is usually a victim",
  remedy: "examine the other members",
  judge(evidence) {
    const waiting = evidence.members.flatMap((member) => {
      if (isServing(member) || isAbsent(member) || lastingEnd(member) !== undefined) return [];
      return unpublished(evidence, member) ?? leaderless(evidence, member) ?? [];
    });
    if (waiting.length === 0) return [];
    const names = namesText(waiting.map(({ name }) => name));
    const isOne = waiting.length === 1;
    const starting = `${isOne ? "has started, and waits" : "have started, and wait"} for a quorum`;
    const state = waiting.every(({ isStarting }) => isStarting) ? starting : `${isOne ? "has" : "have"} no leader`;
    return [
      {
        ...spanOf(waiting.flatMap(({ events }) => events)),
        members: [],
        symptom: `${names} ${state}`,
        impact: "member",
        certainty: "possible",
        what: `too few other members run, or can be reached from ${names}`,
        test: `see whether the others run; if so, dial their peer ports from ${names}`,
        evidence: waiting.map(({ name, events, sign }) => `log of ${name}: ${sign} (${linesIn(events)}×)`),
        remedies: [
          byHand`leave ${names} running, and bring the other members back; give doctor their logs too`,
          ...goOnAlone(evidence, waiting),
        ],
        restoreIsUseless: true,
        ...whileOthersRun(evidence, namesIn(waiting)),
        ...(isOne && ofOnlyVoter(evidence, waiting[0])),
      },
    ];
  },
};

/** Only a member that has had a leader has data to go on with. Where more was read, other judges know who is gone. */
function goOnAlone({ verdict }: ClusterEvidence, [only, ...others]: readonly Waiting[]): Remedy[] {
  if (verdict !== undefined || only === undefined || others.length > 0 || !only.hasHadLeader) return [];
  return [onlyIf("the others are gone for good", { kind: "recover", survivor: only.name })];
}

/** The entries of a bootstrap have the term 1, and the first leader adds one of a later term. */
const hasHadLeader = (member: MemberEvidence): boolean =>
  Number(lastEvent(member, "vote-request")?.fields["logTerm"]) > 1;

/** @returns undefined unless the others are seen to run, so that there is nobody to bring back */
function whileOthersRun(
  evidence: ClusterEvidence,
  waiting: readonly string[],
): Pick<Found, "what" | "test" | "remedies"> | undefined {
  const voters = rosterOf(evidence).filter(({ isLearner }) => !isLearner);
  const hasQuorum = voters.some(({ seen }) => isLed(seen));
  if (!hasQuorum && (voters.length < 2 || voters.some(({ seen }) => runs(seen) !== true))) return undefined;
  const names = namesText(waiting);
  return {
    what: hasQuorum
      ? `the others have a quorum, and messages between them and ${names} do not arrive`
      : "all members run, and their messages do not arrive at each other",
    test: "dial the peer ports in both directions; if that works and `ping -M do -s 1472 HOST` gets no answer, large packets are dropped",
    remedies: [byHand`leave ${names} running, and check the firewalls, routes and MTU between the members`],
  };
}

/** etcd's ID for a member with the default name and peer URL, at which no other machine reaches it. */
const defaultId = "8e9e05c52164694d";

function isOnlyVoter(evidence: ClusterEvidence, member: MemberEvidence): boolean {
  if (evidence.members.length > 1) return false;
  const voters = votersIn(evidence);
  if (voters !== undefined) return voters === 1;
  const hasPeers = eventsOfLastRun(member, "vote-request", "peer-added", "dial-failed").length > 0;
  return !hasPeers && (eventsOfLastRun(member, "single-node").length > 0 || member.id === defaultId);
}

/** @returns undefined unless it is a cluster of one, which has nobody to bring back */
function ofOnlyVoter(evidence: ClusterEvidence, waiting: Waiting | undefined): Partial<Found> | undefined {
  const member = evidence.members.find(({ name }) => name === waiting?.name);
  if (member === undefined || !isOnlyVoter(evidence, member)) return undefined;
  const { name } = member;
  if (waiting?.isStarting !== true)
    return {
      what: `${name} is the only voter, and has not elected itself: it is still starting, or its disk stalls`,
      test: 'see whether "ready to serve client requests" follows in its log, or "slow fdatasync"',
      remedies: [byHand`leave ${name} running, and let its clients wait and try again`],
    };
  return {
    symptom: `${name} has started, and does not become ready`,
    what: `${name} is the only voter, and does not get its own requests applied: its disk stalls, or its data is at fault`,
    test: "start the same etcd on an empty directory of that disk; if that serves, the data is at fault",
    remedies: [
      onlyIf("the disk stalls", byHand`take other load off it, or move the data to a faster one`),
      otherwise(byHand`keep a copy of the data directory, and restore a backup`),
    ],
    restoreIsUseless: undefined,
  };
}

interface Waiting {
  readonly name: string;
  readonly events: readonly LogEvent[];
  readonly sign: string;
  readonly isStarting: boolean;
  readonly hasHadLeader: boolean;
}

function unpublished(evidence: ClusterEvidence, member: MemberEvidence): Waiting | undefined {
  // A supervisor that gives up waiting starts it again, and the newest process may not have come as far yet.
  const events = eventsOf(member, "publish-failed").filter((event) => (ageMs(evidence, member, event) ?? 0) <= 120_000);
  const last = events.at(-1);
  if (last === undefined || isFollowedBy(member, last, "ready", "election")) return undefined;
  const sign = last.text.includes("publish") ? "failed to publish itself" : last.text;
  return { name: member.name, events, sign, isStarting: true, hasHadLeader: hasHadLeader(member) };
}

/** Every election begins without a leader. One that is called again has failed. */
function leaderless(evidence: ClusterEvidence, member: MemberEvidence): Waiting | undefined {
  const events = sinceLastLeader(member).filter(({ kind }) => kind !== "leader-lost");
  const last = events.at(-1);
  if (last === undefined || member.api !== undefined || runs(member) === false) return undefined;
  // Those that it asks for votes run too, so something else keeps them apart.
  const asked = evidence.members.filter((other) => ongoingEvents(evidence, other, ["campaign"]).length > 0);
  if (asked.length > 1 && 2 * asked.length > rosterOf(evidence).length) return undefined;
  // A member whose disk stalls cannot vote in time.
  if (ongoingEvents(evidence, member, ["slow-sync"]).length > 0) return undefined;
  if (!isOngoing(evidence, member, last) || (secondsIn(events) < 3 && !isExcerptOf(member, events))) return undefined;
  return { name: member.name, events, sign: last.text, isStarting: false, hasHadLeader: hasHadLeader(member) };
}
