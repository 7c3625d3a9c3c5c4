/** The summary of a verdict. */
import { namesText } from "../../../base/errors/advice.ts";
import { specBehind } from "../../../cluster-file/connection.ts";
import { servingIn } from "../../observe/observation.ts";
import { alarmKinds, type RaisedAlarm } from "./alarms.ts";
import { hasLeader, isRefused, isServing, isStopped } from "./members.ts";
import type { Answers } from "../evidence/of-observation.ts";
import type { Cause, MemberVerdict, VerdictQuorum } from "../../observe/verdict.ts";

export interface Judged {
  readonly causes: readonly Cause[];
  /** Those of the causes that make a cluster degraded although all its members serve: on nodes, and others. */
  readonly nodeFaults: readonly Cause[];
  readonly standingFaults: readonly Cause[];
}

export interface Findings extends Judged {
  readonly answers: Answers;
  /** undefined when they are unknown. */
  readonly alarms: readonly RaisedAlarm[] | undefined;
  readonly members: readonly MemberVerdict[];
  readonly voters: readonly MemberVerdict[];
  readonly quorum: VerdictQuorum;
  /** Members that lead, each with a quorum behind it. */
  readonly leaders: readonly string[];
  /** A proposal was committed through a voter or a proxy. */
  readonly isServed: boolean;
}

export function summaryOf(findings: Findings): string {
  const { alarms, members, leaders, quorum } = findings;
  if (leaders.length > 1) return `${namesText(leaders)} lead separate clusters`;
  const isAlarmed = alarms !== undefined && alarms.length > 0;
  if (!findings.isServed && !(isAlarmed && hasLeader(findings.answers)))
    return [withoutService(findings), ...unseenClause(members)].join("; ");
  return [
    ...findings.standingFaults.map(({ what }) => what),
    isAlarmed ? `the cluster rejects writes under the alarm ${alarmKinds(alarms)}` : counted(findings),
    ...clause(members, "silent", "no answer from"),
    ...(quorum.live > 0 ? clause(members, "failing", "no current data from") : []),
    ...clause(members, "unknown", "quorate cannot ask"),
    ...unseenClause(members),
    ...(alarms === undefined ? ["the alarms cannot be listed"] : []),
    ...nodesClause(findings),
  ].join("; ");
}

function nodesClause(findings: Findings): string[] {
  const faulty = findings.nodeFaults.flatMap(({ members }) => members);
  const names = findings.members.filter((one) => isServing(one) && faulty.includes(one.name)).map(({ name }) => name);
  if (names.length === 0) return [];
  return [
    names.length === 1 ? `the node ${namesText(names)} has a fault` : `the nodes ${namesText(names)} have faults`,
  ];
}

function counted(findings: Findings): string {
  const { answers, members, quorum } = findings;
  const { live, voters, spare } = quorum;
  if (!areVotersKnown(findings) && servingIn(answers.observation.etcd).some(({ isProxy }) => isProxy))
    return "a proposal was committed through a gRPC proxy, which hides the members";
  const serving = `${live} of ${voters} ${voters === 1 ? "voter" : "voters"} ${live === 1 ? "serves" : "serve"}`;
  if (members.some(({ voter, unseen }) => voter === true && unseen !== undefined))
    return `there is a quorum, and ${live} of ${voters} voters ${live === 1 ? "was" : "were"} seen to serve`;
  if (members.some(({ state }) => state === "unknown")) return serving;
  // A member that is shutting down closes its client port first.
  if (live > 0 && live < quorum.needed) return `${serving}, although a quorum still commits`;
  return `${serving}, ${spare === 0 ? "none" : spare} to spare`;
}

function clause(members: readonly MemberVerdict[], wanted: MemberVerdict["state"], words: string): string[] {
  const names = members.filter(({ state, unseen }) => state === wanted && unseen === undefined).map(({ name }) => name);
  return names.length === 0 ? [] : [`${words} ${namesText(names)}`];
}

function unseenClause(members: readonly MemberVerdict[]): string[] {
  const unseen = members.filter((member) => member.unseen !== undefined);
  if (unseen.length === 0) return [];
  const names = namesText(unseen.map(({ name }) => name));
  const isOne = unseen.length === 1;
  const areConnected = unseen.every((member) => member.unseen === "connected");
  const connected = isOne ? ", but is connected to its peers" : ", but are connected to their peers";
  return [`${names} ${isOne ? "was" : "were"} not seen${areConnected ? connected : ""}`];
}

/** Without a cluster file only the member list names the voters: an endpoint is not a member. */
export const areVotersKnown = ({ answers, members }: Findings): boolean =>
  specBehind(answers.spec) !== undefined || members.some(({ voter }) => voter !== undefined);

/** Silence alone does not show that the quorum is lost: the members may serve others. */
function withoutService(findings: Findings): string {
  const { answers, voters, quorum } = findings;
  const { answering, needed } = quorum;
  const answer = `${answering} of ${quorum.voters} voters ${answering === 1 ? "answers" : "answer"}`;
  if (isQuorumLost(findings))
    return `no quorum: ${answer}, ${answering < needed ? `${needed} ${needed === 1 ? "is" : "are"} needed` : "and none knows a leader"}`;
  const fault = hasLeader(answers) ? "commits a proposal" : "of these knows a leader";
  if (answering > 0) return `${areVotersKnown(findings) ? answer : "endpoints answer"}, and none ${fault}`;
  if (voters.every(({ state }) => state === "unknown")) return "quorate cannot ask any member";
  return areVotersKnown(findings) ? "no member answers" : "no endpoint answers";
}

/** So many voters are known to be without a leader or a process that the others are too few. */
export function isQuorumLost(findings: Findings): boolean {
  const { answers, voters, quorum } = findings;
  // A fence or a firewall refuses connections too, so a refusal counts only beside a member without a leader.
  const missesLeader = quorum.answering > 0 && !hasLeader(answers);
  const isOut = (name: string): boolean => {
    const endpoint = answers.observation.etcd[name];
    if (endpoint?.state === "serving") return endpoint.status.leaderId === "0";
    const isSilent = endpoint?.state === "silent";
    return (isSilent && isStopped(answers, name)) || (missesLeader && isRefused(answers, name));
  };
  // An endpoint is not a member.
  if (!areVotersKnown(findings)) return false;
  return !findings.isServed && voters.filter(({ name }) => !isOut(name)).length < quorum.needed;
}
