import type { Fault } from "../../cluster-file/drill.js";

/** violated: the cluster broke a guarantee. inconclusive: it did not, but the drill shows too little to rely on. */
export const drillVerdicts = ["held", "violated", "inconclusive"] as const;

/** The result of one drill, as it is kept in the operator's records. Plain JSON. */
export interface DrillReport {
  /** Name of the run in the journal. */
  readonly run: string;
  readonly cluster: string;
  /** When the drill began: ISO 8601, UTC. */
  readonly at: string;
  readonly fault: Fault;
  /** The member that was killed, or that transferred leadership. */
  readonly member: string;
  /** Its version of etcd. */
  readonly version: string;
  readonly verdict: (typeof drillVerdicts)[number];
  /** Empty when the verdict is "held". Examples may contain text from members. */
  readonly findings: readonly { readonly kind: string; readonly count: number; readonly examples: readonly string[] }[];
  /** The longest time without an acknowledged write: from the fault on, and before it. Absent when not measured. */
  readonly longestStallMs?: number | undefined;
  readonly controlStallMs?: number | undefined;
  /** Acknowledged writes, answered reads, and events that watches delivered. */
  readonly writes: number;
  readonly reads: number;
  readonly watchEvents: number;
  /** Requests that needed more than one attempt, and those that failed with all attempts. */
  readonly retried: number;
  readonly failed: number;
  /** Writes that were acknowledged, and are missing at the end. */
  readonly lost: number;
}
