/** "Certain" and "do not restore" hold only while nothing else in the evidence speaks against them. Pure. */
import type { ClusterEvidence } from "./evidence/cluster-evidence.ts";
import type { Finding } from "./finding.ts";
import { isOutage } from "./rank.ts";

export interface Doubts {
  /** All faults that last. */
  readonly findings: readonly Finding[];
  /** The members with an error that no finding explains, and so perhaps with a cause that has no judge. */
  readonly unexplainedOn: readonly string[];
}

export function earned(finding: Finding, evidence: ClusterEvidence, doubts: Doubts): Finding {
  const certainty =
    finding.certainty === "certain" && isDoubted(finding, evidence, doubts) ? "likely" : finding.certainty;
  const mayNeedData = doubts.unexplainedOn.length > 0 || doubts.findings.some(isAboutData);
  return certainty === "certain" && !mayNeedData ? finding : { ...finding, certainty, restoreIsUseless: undefined };
}

const isAboutData = ({ remedies }: Finding): boolean =>
  remedies.some((remedy) => remedy.if === undefined && ["replace-member", "recover", "restore"].includes(remedy.kind));

function isDoubted(finding: Finding, { verdict }: ClusterEvidence, { unexplainedOn }: Doubts): boolean {
  const { impact, members } = finding;
  if (impact === "down" && verdict?.state === "healthy") return true;
  return isOutage(finding) && unexplainedOn.some((name) => members.length === 0 || members.includes(name));
}
