/** How `quorate serve` asks the judges. Pure. */
import { diagnose } from "../../engine/diagnosis/diagnose.js";
import type { Diagnosis } from "../../engine/diagnosis/diagnosis.js";
import type { ClusterEvidence, SourceReport } from "../../engine/diagnosis/evidence/cluster-evidence.js";

/** Without the hints about the flags of `quorate doctor`, since `serve` reads by itself all that it can. */
export function diagnosisOf(evidence: ClusterEvidence): Diagnosis {
  const diagnosis = diagnose(evidence);
  const wasTried = ({ kind }: SourceReport): boolean => evidence.sources.some((source) => source.kind === kind);
  return { ...diagnosis, next: undefined, notSeen: diagnosis.notSeen.filter(wasTried) };
}
