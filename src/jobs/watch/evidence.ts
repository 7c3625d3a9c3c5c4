/** What `quorate serve` collects in trouble, and how it asks the judges. */
import { diagnose } from "../../engine/diagnosis/diagnose.ts";
import type { Diagnosis } from "../../engine/diagnosis/diagnosis.ts";
import type { ClusterEvidence, SourceReport } from "../../engine/diagnosis/evidence/cluster-evidence.ts";
import { examineCluster, examineConnection } from "../doctor/examine-cluster.ts";
import type { ExamineOptions } from "../doctor/examine-members.ts";
import { lastTwo, type MetricsState } from "./metrics.ts";
import type { OpenCluster } from "./open-cluster.ts";

/** Without the hints about the flags of `quorate doctor`, since `serve` reads by itself all that it can. */
export function diagnosisOf(evidence: ClusterEvidence): Diagnosis {
  const diagnosis = diagnose(evidence);
  const wasTried = ({ kind }: SourceReport): boolean => evidence.sources.some((source) => source.kind === kind);
  return { ...diagnosis, next: undefined, notSeen: diagnosis.notSeen.filter(wasTried) };
}

/** What `quorate doctor` collects, except what needs a helper container: only a repair starts one. */
export const collectEvidence = (
  { connection, world, hosts }: OpenCluster,
  options: ExamineOptions,
): Promise<ClusterEvidence> =>
  hosts === undefined
    ? examineConnection(connection, world, { ...options, volumes: false })
    : examineCluster(hosts.spec, hosts.world, options);

/** @param since readings from before this time are left out */
export function diagnoseObserved(evidence: ClusterEvidence, read: MetricsState | undefined, since: number): Diagnosis {
  const members = evidence.members.map((member) => {
    const readings = read?.members.get(member.name)?.readings ?? [];
    return { ...member, metrics: lastTwo(readings.filter(({ at }) => at >= since)) };
  });
  return diagnosisOf({ ...evidence, members });
}
