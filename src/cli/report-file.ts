/** `--html` of doctor and drill. */
import { packageText } from "../base/files/package-file.ts";
import type { Diagnosis } from "../engine/diagnosis/diagnosis.ts";
import type { ClusterEvidence } from "../engine/diagnosis/evidence/cluster-evidence.ts";
import { drillsHtml, type DrillSeries } from "../render/report/drills.ts";
import { reportHtml, type ReportAssets } from "../render/report/report.ts";
import { writeOutput } from "../base/files/output-file.ts";

/** Only its owner may read the file, since it has log lines and names of keys. */
export async function writeReport(path: string, evidence: ClusterEvidence, diagnosis: Diagnosis): Promise<void> {
  await writeOutput(path, reportHtml(evidence, diagnosis, assets()));
}

export const writeDrillReport = (path: string, series: DrillSeries): Promise<void> =>
  writeOutput(path, drillsHtml(series, assets()));

const assets = (): ReportAssets => ({
  script: packageText("dist", "page", "report.js"),
  style: packageText("dist", "page", "page.css"),
  license: packageText("dist", "page", "uplot.LICENSE"),
});
