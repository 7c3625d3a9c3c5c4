/** What a fault between members does to the cluster. */
import { namesText } from "../../../../base/errors/advice.ts";
import type { Remedy } from "../../../../base/errors/remedy.ts";
import { quorumOf } from "../../../observe/quorum.ts";
import type { ClusterEvidence } from "../../evidence/cluster-evidence.ts";
import type { Consequence, Finding } from "../../finding.ts";
import type { FailedLink } from "./failed-links.ts";
import { hasLeader } from "./member-state.ts";
import { rosterOf } from "./roster.ts";

export type Outage = Pick<
  Finding,
  "symptom" | "impact" | "breaksRestart" | "restoreIsUseless" | "isPast" | "since" | "until"
>;

/** @param names the members that it concerns @param links how it shows, where it does so in failed dials */
export function outageOf(evidence: ClusterEvidence, names: readonly string[], links: readonly FailedLink[]): Outage {
  const times = links.flatMap(({ event }) => [event?.first ?? [], event?.last ?? []].flat());
  const since = times.length === 0 ? undefined : Math.min(...times);
  if (links.length > 0 && links.every(({ isOver }) => isOver)) {
    const until = times.length === 0 ? undefined : Math.max(...times);
    return { symptom: "members could not connect to each other", impact: "member", isPast: true, since, until };
  }
  return { ...stateOf(evidence, names), restoreIsUseless: true, since };
}

function stateOf({ verdict, members }: ClusterEvidence, names: readonly string[]): Outage {
  if (verdict?.state === "down") return { symptom: verdict.summary, impact: "down" };
  const leaderless = members.filter((member) => hasLeader(member) === false).map(({ name }) => name);
  if (leaderless.length > 0) {
    const isDown = verdict?.state !== "degraded" && !members.some((member) => hasLeader(member) === true);
    const symptom = `${namesText(leaderless)} ${leaderless.length === 1 ? "has" : "have"} no leader`;
    return { symptom, impact: isDown ? "down" : "member" };
  }
  if (verdict?.state === "degraded") return { symptom: verdict.summary, impact: "member" };
  const doServe = names.every((name) => members.some((member) => member.name === name && hasLeader(member) === true));
  return doServe
    ? { symptom: "the members serve, but some connections between them fail", impact: "risk", breaksRestart: true }
    : { symptom: `connections with ${namesText(names)} fail`, impact: "member" };
}

/** So many voters are known to have no leader that the others cannot have one. Silence alone shows nothing. */
export function isClusterDown(evidence: ClusterEvidence): boolean {
  const { verdict, members } = evidence;
  if (verdict !== undefined && verdict.state !== "unknown") return verdict.state === "down";
  const voters = rosterOf(evidence).filter(({ isLearner }) => !isLearner);
  const mayFollow = voters.filter(({ seen }) => hasLeader(seen) !== false);
  const isLed = members.some((member) => hasLeader(member) === true);
  return voters.length > 1 && !isLed && mayFollow.length < quorumOf(voters.length);
}

/** Without a quorum, a member that is restarted alone does not serve, and a step that waits for that would not end. */
export const restartOf = (evidence: ClusterEvidence, members: readonly string[]): Remedy[] =>
  members.length > 1 && isClusterDown(evidence)
    ? [
        { kind: "stop", members },
        { kind: "start", members },
      ]
    : [{ kind: "restart", members }];

/** What follows when members cannot connect to each other. */
export const lackOfQuorum: readonly Consequence[] = [
  { id: "waits-for-quorum" },
  { id: "login-needs-quorum" },
  { id: "refused-by-peer" },
];
