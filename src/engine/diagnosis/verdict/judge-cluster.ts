/** The one function that decides the state of a cluster, for the command line, the page, metrics and alerts. Pure. */
import { byHand, joined, namesText, quorate } from "../../../base/errors/advice.ts";
import type { Instructions, Remedy } from "../../../base/errors/remedy.ts";
import { instructionsFor } from "../../../platforms/instructions.ts";
import { reachableHost } from "../../observe/observation.ts";
import type { Cause, ClusterVerdict } from "../../observe/verdict.ts";
import type { ClusterEvidence } from "../evidence/cluster-evidence.ts";
import { evidenceOf, type Answers } from "../evidence/of-observation.ts";
import { instructionsOf } from "../explain.ts";
import { isOfNode, judgeNamed } from "../judges/every-judge.ts";
import { siteOf } from "../site-of.ts";
import { causesIn } from "./causes.ts";
import { isServing } from "./members.ts";
import { findingsOf, verdictOf } from "./state.ts";
import type { Findings } from "./wording.ts";

export function judgeCluster(answers: Answers): ClusterVerdict {
  const evidence = evidenceOf(answers);
  const causes = causesIn(evidence);
  const isNode = (name: string): boolean => reachableHost(answers.observation, name)?.node !== undefined;
  const findings = findingsOf(answers, {
    causes,
    // Connections outlast expired certificates.
    nodeFaults: causes.filter((one) => isOfNode(one) || (one.id === "certificate-expired" && one.members.some(isNode))),
    standingFaults: causes.filter(({ id }) => judgeNamed(id)?.degrades === true),
  });
  const verdict = verdictOf(findings);
  return verdict.state === "healthy" ? verdict : { ...verdict, ...nextStepOf(findings, evidence) };
}

function nextStepOf(findings: Findings, evidence: ClusterEvidence): Instructions {
  const { causes, alarms = [], members, leaders } = findings;
  const hasFile = evidence.access.kind === "cluster-file";
  const inWords = (remedies: readonly Remedy[]): Instructions => instructionsFor(remedies, siteOf(evidence));
  if (hasFile && leaders.length > 1) return inWords([{ kind: "recover" }]);
  // An alarm stops all writes, so it matters more than the fault of a node whose member serves.
  const canWait = (one: Cause): boolean =>
    isOfNode(one) && members.every((member) => isServing(member) || !one.members.includes(member.name));
  const cause = causes.find((one) => alarms.length === 0 || !canWait(one));
  // A member that is down matters first: the repair of an alarm needs all of them.
  if (cause !== undefined) return instructionsOf(cause);
  if (!hasFile && members.some((member) => !isServing(member) && member.unseen === undefined))
    return inWords([byHand`check the endpoints, and run ${quorate("doctor")}, which also takes the members' logs`]);
  if (alarms.some(({ kind }) => kind === "CORRUPT"))
    return inWords([byHand`run ${quorate("hash-check")}, which names the member that differs`]);
  if (alarms.some(({ kind }) => kind === "NOSPACE")) return inWords([{ kind: "recover-space" }]);
  return inWords(toKnowMore(findings, hasFile));
}

function toKnowMore({ answers, members }: Findings, hasFile: boolean): Remedy[] {
  if (hasFile && Object.keys(answers.observation.hosts).length === 0)
    return [byHand`run ${quorate("status")}, which also reads the hosts and the members' logs`];
  const advise = byHand`run ${quorate("advise")}`;
  if (!hasFile) {
    const unseen = members.filter((member) => member.unseen === "unconfirmed").map(({ name }) => name);
    return [unseen.length === 0 ? advise : byHand`add endpoints that lead to ${namesText(unseen)}`];
  }
  const ailing = members.filter((member) => !isServing(member));
  const own = ailing.filter(({ name }) => answers.spec.members.some((member) => member.name === name));
  const first = own.find(({ state }) => state === "silent") ?? own[0];
  if (first === undefined) return [advise];
  return [byHand`run ${quorate("doctor")}`, joined(", or ", { kind: "read-log", member: first.name })];
}
