import type { Remedy } from "../../../../base/errors/remedy.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { Found, Judge } from "../../finding.ts";
import { waiting } from "./consequences.ts";
import { eventsOf } from "../log-events.ts";
import { latestEpisode, timesOf } from "./episodes.ts";
import { msText } from "./figures.ts";
import { isQuickNow, median } from "./reads.ts";
import { statusOf } from "./roles.ts";
import { roundTripMs } from "./round-trips.ts";

const defaults = { heartbeat: 100, election: 1000 };

export const timeoutsTooShort: Judge = {
  id: "timeouts-too-short",
  texts: ["is starting a new election", "etcdserver: leader changed", "etcdserver: no leader"],
  cause: "members start election after election, and the round trip is near their election timeout",
  remedy: "set the heartbeat interval to the round-trip time, and the election timeout to ten times that",
  judge(evidence) {
    const found = evidence.members.flatMap((member) => findingAt(evidence, member) ?? []);
    // A member that campaigns alone is cut off.
    return found.length >= 2 ? found.slice(0, 1) : [];
  },
};

function findingAt(evidence: ClusterEvidence, member: MemberEvidence): Found | undefined {
  const timeoutMs = electionTimeoutOf(member);
  const campaigns = latestEpisode(eventsOf(member, "campaign"), ({ count, seconds }) => count >= 5 && seconds >= 3);
  if (timeoutMs === undefined || campaigns === undefined) return undefined;
  const trips = evidence.members.flatMap((one) => roundTripMs(one) ?? []);
  // The probes may show too little, so a short round trip acquits no timeout that is far below the default.
  const tripMs = 4 * median(trips) >= timeoutMs ? median(trips) : undefined;
  if (tripMs === undefined && timeoutMs >= defaults.election / 2) return undefined;
  const is = tripMs === undefined ? "may be" : "is";
  const hasLeader = evidence.members.some((one) => statusOf(one)?.leaderId !== undefined);
  return {
    members: [],
    symptom: "the members keep no leader: they start one election after the other",
    what: `the election timeout of ${msText(timeoutMs)} ${is} too short for the network`,
    impact: hasLeader ? "slow" : "down",
    certainty: tripMs === undefined ? "possible" : "likely",
    evidence: [
      `${member.name} started ${campaigns.count} elections in ${msText(campaigns.last - campaigns.first)}`,
      ...(tripMs === undefined ? [] : [`the members' probes of each other take ${msText(tripMs)} on average`]),
    ],
    test: tripMs === undefined ? "ping between the members: the timeout must be ten round trips or more" : undefined,
    remedies: longerTimeouts(tripMs ?? 0),
    restoreIsUseless: true,
    explains: [{ id: "waits-for-quorum" }, ...(tripMs === undefined ? [] : [...waiting, { id: "quorum-lost" }])],
    ...timesOf(evidence, member, campaigns, isQuickNow(member)),
  };
}

function electionTimeoutOf({ settings, hasAllSettings }: MemberEvidence): number | undefined {
  const value = Number(settings?.["election-timeout"] ?? (hasAllSettings === true ? defaults.election : undefined));
  return value > 0 ? value : undefined;
}

function longerTimeouts(tripMs: number): Remedy[] {
  const heartbeat = Math.min(5000, Math.max(defaults.heartbeat, 50 * Math.ceil(tripMs / 50)));
  const flags = { "heartbeat-interval": String(heartbeat), "election-timeout": String(10 * heartbeat) };
  return [
    { kind: "set-flags", members: [], flags },
    { kind: "restart", members: [] },
  ];
}
