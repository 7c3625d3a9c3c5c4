/** The one function that decides the state of a cluster, for the command line, the page, metrics and alerts. Pure. */
import { findCauses } from "../causes/find-causes.js";
import { servingIn } from "../observation.js";
import { quorumOf } from "../quorum.js";
import { raisedAlarms } from "./alarms.js";
import { isServing, judgeMembers } from "./members.js";
import type { Answers } from "./answers.js";
import type { ClusterVerdict, MemberVerdict, VerdictQuorum } from "./verdict.js";
import { areVotersKnown, isQuorumLost, nextStepOf, nodeFaults, summaryOf, type Findings } from "./wording.js";

export function judgeCluster(answers: Answers): ClusterVerdict {
  const { spec, observation } = answers;
  const serving = servingIn(observation.etcd);
  const causes = findCauses(answers);
  const alarms = raisedAlarms(spec, observation);
  const members = judgeMembers(answers, causes, alarms ?? []);
  const learners = serving.filter(({ status }) => status.isLearner).map(({ name }) => name);
  const voters = members.filter(({ name, voter }) => voter ?? !learners.includes(name));
  const leaders = serving
    .filter(({ name, status }) => status.leaderId === status.memberId && hasRead(answers, name))
    .map(({ name }) => name);
  const findings: Findings = { answers, causes, alarms, members, voters, leaders, quorum: countVoters(voters) };
  const state = stateOf(findings);
  return {
    state,
    summary: summaryOf(findings),
    causes: state === "healthy" ? [] : causes,
    next: state === "healthy" ? undefined : nextStepOf(findings),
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
  const { members, voters, alarms, leaders, quorum } = findings;
  // Members that were not seen do not help a client of these endpoints.
  const mayServe = voters.some((voter) => isUnknown(voter) && voter.unseen === undefined);
  if (quorum.live === 0) return mayServe && !isQuorumLost(findings) ? "unknown" : "down";
  const isAiling = members.some((member) => member.state !== "healthy" && !isUnknown(member));
  if (isAiling || nodeFaults(findings).length > 0 || alarms === undefined || leaders.length > 1) return "degraded";
  return members.some((member) => isUnknown(member) && member.unseen !== "connected") ? "unknown" : "healthy";
}
