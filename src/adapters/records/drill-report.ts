import type { Drill } from "../../cluster-file/drill.ts";

/** violated: the cluster broke a guarantee. inconclusive: it did not, but the drill shows too little to rely on. */
export const drillVerdicts = ["held", "violated", "inconclusive"] as const;

/** The result of one drill, as it is kept in the operator's records. Plain JSON. Older reports lack the optional parts. */
export interface DrillReport extends Drill {
  /** Name of the run in the journal. */
  readonly run: string;
  readonly cluster: string;
  /** When the drill began: ISO 8601, UTC. */
  readonly at: string;
  /** The member that had the fault, or that transferred leadership. */
  readonly member: string;
  /** Its version of etcd. */
  readonly version: string;
  readonly verdict: (typeof drillVerdicts)[number];
  /** Empty when the verdict is "held". Examples may contain text from members. */
  readonly findings: readonly { readonly kind: string; readonly count: number; readonly examples: readonly string[] }[];
  /** The longest time without an acknowledged write: from the fault on, and before it. Absent when not measured. */
  readonly longestStallMs?: number | undefined;
  readonly controlStallMs?: number | undefined;
  /** From the fault until all voters were seen to serve, and to be connected. */
  readonly fullStrengthMs?: number | undefined;
  /** Acknowledged writes, answered reads, and events that watches delivered. */
  readonly writes: number;
  readonly reads: number;
  readonly watchEvents: number;
  /** Requests that needed more than one attempt, and those that failed with all attempts. */
  readonly retried: number;
  readonly failed: number;
  /** Writes that were acknowledged, and are missing at the end. */
  readonly lost: number;
  readonly promises?: readonly DrillPromise[] | undefined;
  /** What happened that is no failure, such as an election at the member's return. Clauses. */
  readonly notes?: readonly string[] | undefined;
  /** What the operator may want to do, or has to. Clauses. */
  readonly advice?: readonly string[] | undefined;
  readonly members?: readonly DrilledMember[] | undefined;
  readonly timeline?: DrillTimeline | undefined;
  /** The spare that has the place of the member now. */
  readonly spare?: { readonly name: string; readonly endpoint: string } | undefined;
  /** Present until the member is back or replaced. The next drill finishes that. */
  readonly openLoss?: Loss | undefined;
}

/** One that the members' place cannot do. */
export interface LeftOutDrill extends Drill {
  readonly why: string;
  readonly next: string;
}

export interface DrillPromise {
  /** Stable. A broken promise that has no finding of the clients has a finding with this kind. */
  readonly id: string;
  readonly promised: string;
  readonly seen: string;
  /** Absent: the drill does not show it. */
  readonly isKept?: boolean | undefined;
}

/** A setting that is absent is unknown. */
export interface DrilledMember {
  readonly name: string;
  readonly version: string;
  readonly electionMs?: number | undefined;
  readonly heartbeatMs?: number | undefined;
  readonly preVote?: boolean | undefined;
}

/** Times are milliseconds since `startedAt`. Each list has one value for each step. */
export interface DrillTimeline {
  /** Milliseconds since the epoch. */
  readonly startedAt: number;
  readonly stepMs: number;
  /** Those that were acknowledged in the step. */
  readonly writes: readonly number[];
  /** Of the requests that were answered in the step, with all their attempts; null where none was. */
  readonly slowestWriteMs: readonly (number | null)[];
  readonly slowestReadMs: readonly (number | null)[];
  readonly marks: readonly DrillMark[];
}

export interface DrillMark {
  readonly kind: "fault" | "election" | "repair";
  readonly name: string;
  readonly from: number;
  readonly to?: number | undefined;
}

/** What a run needs to finish the repair after lose-data or lose-host. */
export interface Loss {
  readonly member: string;
  /** Its ID before the repair. */
  readonly memberId: string;
  /** Where its old data is kept. */
  readonly moves: readonly { readonly path: string; readonly to: string }[];
  /** The one that healing has chosen. */
  readonly spare?: string | undefined;
}
