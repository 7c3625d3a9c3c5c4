/** The evidence that the judges get from `quorate serve`: what it observes anyway, and what it collects in trouble. */
import type { ClusterEvidence } from "../../../engine/diagnosis/evidence/cluster-evidence.js";
import { examineCluster, examineConnection } from "../../../jobs/doctor/examine-cluster.js";
import type { ExamineOptions } from "../../../jobs/doctor/examine-members.js";
import type { OpenCluster } from "../../../jobs/watch/open-cluster.js";
import type { Diagnosis } from "../state.js";
import { diagnosisOf } from "../../../jobs/watch/evidence.js";
import { lastTwo, type MetricsState } from "../../../jobs/watch/metrics.js";

/** @param since readings from before this time are left out */
export function diagnoseObserved(evidence: ClusterEvidence, read: MetricsState | undefined, since: number): Diagnosis {
  const members = evidence.members.map((member) => {
    const readings = read?.members.get(member.name)?.readings ?? [];
    return { ...member, metrics: lastTwo(readings.filter(({ at }) => at >= since)) };
  });
  return diagnosisOf({ ...evidence, members });
}

/** What `quorate doctor` collects, except what needs a helper container: only a repair starts one. */
export const collectEvidence = (
  { connection, world, hosts }: OpenCluster,
  options: ExamineOptions,
): Promise<ClusterEvidence> =>
  hosts === undefined
    ? examineConnection(connection, world, { ...options, volumes: false })
    : examineCluster(hosts.spec, hosts.world, options);
