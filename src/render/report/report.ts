/** The report of `doctor --html`: one file that needs nothing else. Pure. */
import type { Diagnosis } from "../../engine/diagnosis/diagnosis.ts";
import type { ClusterEvidence } from "../../engine/diagnosis/evidence/cluster-evidence.ts";
import { answer, findingsCard, notSeenCard } from "./answer.ts";
import { documentOf, type ReportAssets } from "./document.ts";
import { latencyCard } from "./latency.ts";
import { remark, timeText } from "./markup.ts";
import { logsCard, membersCard } from "./members.ts";
import { prefixesCard, quotaCard } from "./sizes.ts";
import { timelineCard } from "./timeline.ts";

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
