/**
 * The examination that follows a repair. A dial that began while a member was down may fail after its return, and etcd
 * then calls that connection inactive until the next one succeeds.
 */
import type { ClusterEvidence } from "../../engine/diagnosis/evidence/cluster-evidence.js";
import { isServing } from "../../engine/diagnosis/judges/ending/runs.js";
import { lastingLinks } from "../../engine/diagnosis/judges/peers/failed-links.js";

const mostExaminations = 4;
const pauseMs = 3_000;

/** @returns the first examination in which no dial to a serving member fails, or else the last */
export async function examineAfterRepair<T extends { readonly evidence: ClusterEvidence }>(
  examine: () => Promise<T>,
  sleep: (milliseconds: number) => Promise<void>,
): Promise<T> {
  for (let count = 1; ; count += 1) {
    const examination = await examine();
    if (count >= mostExaminations || !mayReconnect(examination.evidence)) return examination;
    await sleep(pauseMs);
  }
}

const mayReconnect = (evidence: ClusterEvidence): boolean =>
  lastingLinks(evidence, "unresolved", "refused", "undelivered").some(({ to }) => isServing(to.seen));
