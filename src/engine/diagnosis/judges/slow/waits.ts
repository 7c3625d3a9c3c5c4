/** Members whose traces show that requests wait for Raft. That is no fault of theirs, unless their own disk is slow. */
import { namesText } from "../../../../base/errors/advice.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import { eventsOf, eventsOfLastRun } from "../log-events.ts";
import { latestEpisode, timesOf, type Episode } from "./episodes.ts";
import { msText } from "./figures.ts";
import type { Suspicion } from "./late-leader.ts";
import { isQuickNow } from "./reads.ts";

const isSerious = ({ seconds }: Episode): boolean => seconds >= 10;

/** Requests wait for Raft throughout an outage. That says nothing about the process that serves after the repair. */
const hasStartedAnew = (member: MemberEvidence): boolean =>
  member.api?.state === "serving" && latestEpisode(eventsOfLastRun(member, "raft-wait"), isSerious) === undefined;

export function waitsOf(evidence: ClusterEvidence): Suspicion | undefined {
  const all = evidence.members.flatMap((member) => {
    const episode = latestEpisode(eventsOf(member, "raft-wait"), isSerious);
    if (episode === undefined) return [];
    const times = timesOf(evidence, member, episode, isQuickNow(member));
    return [{ name: member.name, episode, times: hasStartedAnew(member) ? { ...times, isPast: true } : times }];
  });
  const lasting = all.filter(({ times }) => times.isPast !== true);
  const waiters = lasting.length > 0 ? lasting : all;
  const [latest] = waiters.toSorted((a, b) => b.episode.last - a.episode.last);
  if (latest === undefined) return undefined;
  const { count, longestMs } = latest.episode;
  return {
    members: [],
    symptom: `requests at ${namesText(waiters.map(({ name }) => name))} are slow`,
    impact: "slow",
    certainty: "possible",
    evidence: [`${count} requests at ${latest.name} spent their time waiting for Raft, up to ${msText(longestMs)}`],
    test: "run doctor with the --endpoints of all members while it is slow: it times their disks, CPUs and network",
    restoreIsUseless: true,
    ...latest.times,
  };
}
