/** The report of `doctor --html`: one file that needs nothing else. Pure. */
import type { Diagnosis } from "../../engine/diagnosis/diagnosis.js";
import type { ClusterEvidence } from "../../engine/diagnosis/evidence/cluster-evidence.js";
import { answer, findingsCard, notSeenCard } from "./answer.js";
import { documentOf, type ReportAssets } from "./document.js";
import { latencyCard } from "./latency.js";
import { remark, timeText } from "./markup.js";
import { logsCard, membersCard } from "./members.js";
import { prefixesCard, quotaCard } from "./sizes.js";
import { timelineCard } from "./timeline.js";

export type { ReportAssets };

export function reportHtml(evidence: ClusterEvidence, diagnosis: Diagnosis, assets: ReportAssets): string {
  const title = evidence.cluster === undefined ? "quorate doctor" : `quorate doctor: ${evidence.cluster}`;
  const parts = [
    remark(`Examined at ${timeText(evidence.at)}. Times are in UTC.`),
    answer(diagnosis),
    findingsCard("Faults that are over", diagnosis.past),
    findingsCard("Notes", diagnosis.notes),
    notSeenCard(diagnosis),
    membersCard(evidence),
    latencyCard(evidence),
    quotaCard(evidence),
    prefixesCard(evidence),
    timelineCard(evidence),
    logsCard(evidence),
  ];
  return documentOf(title, parts, assets);
}
