/** A member that logs late heartbeats or slow requests. These lines measure nothing, and fit several causes. */
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { LogEvent } from "../../evidence/log-evidence.ts";
import type { Found } from "../../finding.ts";
import { othersOf } from "../ending/others.ts";
import { eventsOf, isExcerptOf, ongoingEvents } from "../log-events.ts";
import { hasLeader } from "../peers/member-state.ts";
import { latestEpisode, timesOf, type Episode } from "./episodes.ts";
import { msText } from "./figures.ts";
import { isQuickNow } from "./reads.ts";

export type Suspicion = Omit<Found, "what" | "remedies">;

const test = "run doctor with --endpoints while it is slow: a disk shows in the time of syncs, a CPU in every request";

/** etcd logs delays from 100 ms on, and any busy machine has one of those now and then. */
const noticedMs = 500;

/** An excerpt ends with a long delay, or with several. */
const isComplaint = (member: MemberEvidence, events: readonly LogEvent[]): boolean =>
  isExcerptOf(
    member,
    events.filter(({ count, seconds = 1, longestMs = 0 }) => longestMs >= noticedMs || seconds >= 3 || count >= 5),
  );

/** What the findings of all these causes share. A finding that has measured the cause takes their place. */
export function lateLeader(evidence: ClusterEvidence, member: MemberEvidence): Suspicion | undefined {
  const events = eventsOf(member, "late-heartbeat");
  const episode = latestEpisode(events, ({ seconds }) => seconds >= 10 || isComplaint(member, events));
  if (episode === undefined) return undefined;
  const { name } = member;
  return {
    members: [name],
    symptom: `requests are slow: the leader, ${name}, sends its heartbeats late`,
    impact: "slow",
    certainty: "possible",
    evidence: [
      `${name} logged ${episode.count} late ${episode.count === 1 ? "heartbeat" : "heartbeats"}, up to ${msText(episode.longestMs)} late`,
    ],
    test,
    restoreIsUseless: true,
    ...timesOf(evidence, member, episode, isQuickNow(member)),
  };
}

/** What a log alone can say, where no other judge has more. A busy machine has slow requests now and then. */
export function slowLog(evidence: ClusterEvidence, member: MemberEvidence): Suspicion | undefined {
  const { name, api, log } = member;
  if (api !== undefined || log?.isLive !== false || hasLeader(member) === false) return undefined;
  if (ongoingEvents(evidence, member, ["dial-failed", "publish-failed", "large-read"]).length > 0) return undefined;
  // Where the traces show waits for Raft, another member may be the slow one.
  const hasOthers = evidence.members.length > 1 && othersOf(evidence, member) !== "none";
  if (hasOthers && eventsOf(member, "raft-wait").length > 0) return undefined;
  const episode = stallsIn(member, evidence.members.length === 1) ?? slowRequestsIn(member);
  if (episode === undefined) return undefined;
  return {
    members: [name],
    symptom: `requests at ${name} are slow`,
    impact: "slow",
    certainty: "possible",
    evidence: [
      `${name} logged ${episode.count} ${episode.count === 1 ? "delay" : "delays"}, of up to ${msText(episode.longestMs)}`,
    ],
    test,
    restoreIsUseless: true,
    ...timesOf(evidence, member, episode, false),
  };
}

/** One stall leaves a line of each kind, so it takes more than that. With several logs, other judges see more. */
function stallsIn(member: MemberEvidence, isOnlyLog: boolean): Episode | undefined {
  if (eventsOf(member, "stalled-request", "late-heartbeat").length === 0) return undefined;
  const events = eventsOf(member, "stalled-request", "late-heartbeat", "slow-sync");
  return latestEpisode(events, ({ seconds, first, last, longestMs }) =>
    isOnlyLog ? (seconds >= 3 && last - first > 2000) || longestMs >= 5000 : seconds >= 10,
  );
}

/** Healthy members on shared disks log a handful of requests below this. */
const ordinaryMs = 250;
const handful = 10;

/** Requests of under a second count when they are steady, or end an excerpt. */
function slowRequestsIn(member: MemberEvidence): Episode | undefined {
  const events = eventsOf(member, "slow-request");
  const unusual = events.filter(({ longestMs = 0, seconds = 1 }) => longestMs >= ordinaryMs || seconds > handful);
  return latestEpisode(
    events,
    ({ seconds, first, last }) => isComplaint(member, unusual) || (seconds >= 20 && last - first <= seconds * 10_000),
  );
}
