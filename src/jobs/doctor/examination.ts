/** The result of `doctor`. Types only. */
import type { IdleHealing } from "../../engine/diagnosis/advice/idle-healing.ts";
import type { Diagnosis } from "../../engine/diagnosis/diagnosis.ts";
import type { ClusterEvidence } from "../../engine/diagnosis/evidence/cluster-evidence.ts";
import type { Timeline } from "../../engine/diagnosis/evidence/timeline.ts";
import type { SampleLength } from "../../engine/diagnosis/sample-length.ts";

export interface Examination {
  readonly diagnosis: Diagnosis;
  readonly evidence: ClusterEvidence;
  /** Absent when no member's metrics were read twice. */
  readonly sample?: SampleLength | undefined;
  /** Only with `since`. */
  readonly timeline?: Timeline | undefined;
  /** Why a cluster with `heal: on` would not heal now; undefined when it would. */
  readonly healing?: IdleHealing | undefined;
}
