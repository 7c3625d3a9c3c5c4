/** The state of a cluster, from its answers and what the judges have found. Pure. */
import { reachableHost, servingIn } from "../../observe/observation.ts";
import { quorumOf } from "../../observe/quorum.ts";
import type { ClusterVerdict, MemberVerdict, VerdictQuorum } from "../../observe/verdict.ts";
import type { Answers } from "../evidence/of-observation.ts";
import { raisedAlarms } from "./alarms.ts";
import { isRefused, isServing, isStopped, judgeMembers } from "./members.ts";
import { areVotersKnown, isQuorumLost, summaryOf, type Findings, type Judged } from "./wording.ts";

export function findingsOf(answers: Answers, judged: Judged): Findings {
  const { spec, observation } = answers;
  const serving = servingIn(observation.etcd);
  const alarms = raisedAlarms(spec, observation);
  const members = judgeMembers(answers, judged.causes, alarms ?? []);
  const learners = serving.filter(({ status }) => status.isLearner).map(({ name }) => name);
  const voters = members.filter(({ name, voter }) => voter ?? !learners.includes(name));
  const leading = serving.filter(
    ({ name, status, isProxy }) => !isProxy && status.leaderId === status.memberId && hasRead(answers, name),
  );
  // Without its host, a member with a new peer URL in the file is asked twice: as the file's, and as the listed one.
  const urls = leading.map(({ name, url }) => url ?? spec.members.find((one) => one.name === name)?.client.url ?? name);
  const leaders = leading.filter((_, index) => urls.indexOf(urls[index] ?? "") === index).map(({ name }) => name);
  const quorum = countVoters(voters);
  const isServed = quorum.live > 0 || serving.some(({ name, isProxy }) => isProxy === true && hasRead(answers, name));
  return { ...judged, answers, alarms, members, voters, leaders, quorum, isServed };
}

/** Without the next step. */
export function verdictOf(findings: Findings): ClusterVerdict {
  const { causes, members, voters } = findings;
  const state = stateOf(findings);
  return {
    state,
    ...(state === "unknown" && isUnreachable(findings) && { unreachable: true }),
    summary: summaryOf(findings),
    causes: state === "healthy" ? [] : causes,
    next: undefined,
    quorum: voters.some(isUnknown) || !areVotersKnown(findings) ? undefined : findings.quorum,
    members,
  };
}

const isUnknown = ({ state }: MemberVerdict): boolean => state === "unknown";

function hasRead({ reads }: Answers, name: string): boolean {
  const read = reads[name];
  return read !== undefined && "tookMilliseconds" in read;
}

function countVoters(voters: readonly MemberVerdict[]): VerdictQuorum {
  const needed = quorumOf(voters.length);
  const live = voters.filter(isServing).length;
  return {
    voters: voters.length,
    needed,
    answering: live + voters.filter(({ state }) => state === "failing").length,
    live,
    // One linearizable read shows that there is a quorum, even if its other members cannot be reached from here.
    spare: live === 0 ? -needed : Math.max(0, live - needed),
  };
}

function stateOf(findings: Findings): ClusterVerdict["state"] {
  const { members, alarms, leaders } = findings;
  if (!findings.isServed) return isDown(findings) ? "down" : "unknown";
  const isAiling = members.some((member) => member.state !== "healthy" && !isUnknown(member));
  const faults = [...findings.nodeFaults, ...findings.standingFaults];
  if (isAiling || faults.length > 0 || alarms === undefined || leaders.length > 1) return "degraded";
  return members.some((member) => isUnknown(member) && member.unseen !== "connected") ? "unknown" : "healthy";
}

/** Silence is no evidence: quorate itself may be cut off. */
function isDown(findings: Findings): boolean {
  const { answers, voters, alarms = [] } = findings;
  if (isQuorumLost(findings) || alarms.some(({ kind }) => kind === "CORRUPT")) return true;
  // A process that its host has shown may listen at another address, or behind a firewall.
  const mayRun = (name: string): boolean => reachableHost(answers.observation, name) !== undefined;
  const isOut = ({ name, state }: MemberVerdict): boolean =>
    state === "failing" || isStopped(answers, name) || (isRefused(answers, name) && !mayRun(name));
  // An endpoint is not a member, so its refusal says nothing about the cluster.
  return areVotersKnown(findings) && voters.every(isOut);
}

/** A member that quorate may not ask does serve, or may; one that no endpoint leads to helps no client here. */
function isUnreachable({ isServed, voters }: Findings): boolean {
  return !isServed && !voters.some((voter) => isUnknown(voter) && voter.unseen === undefined);
}
