import { diagnose } from "../../engine/diagnosis/diagnose.js";
import type { ClusterEvidence } from "../../engine/diagnosis/evidence/cluster-evidence.js";

/** Whether rates would add nothing. Where a host is not reached, they show whether bytes still arrive from it. */
export function isOutageExplained(evidence: ClusterEvidence): boolean {
  const { verdict, members } = evidence;
  if (verdict?.state !== "down" && verdict?.unreachable !== true) return false;
  if (members.some(({ host, api }) => api?.state !== "serving" && host?.state !== "reached")) return false;
  return diagnose(evidence).findings.some(({ impact, certainty }) => impact === "down" && certainty === "certain");
}
