/** Incidents and healing as plain JSON. Types only, with the conventions of state.ts. */
import type { Finding } from "../../engine/diagnosis/finding.ts";
import type { HealingPause, Reason } from "../../jobs/heal/reason.ts";

export type { HealingPause, Reason };

/** One time of trouble, from its first sign until all members have served again for a while. */
export interface Incident {
  /** Unique within a cluster, and safe in a URL. */
  readonly id: string;
  readonly began: number;
  /** Absent while it lasts. */
  readonly ended?: number | undefined;
  /** The member that failed first; absent when the trouble is that of the whole cluster. */
  readonly member?: string | undefined;
  /** Its first cause, which stays while the repair changes the symptoms. */
  readonly cause?: IncidentCause | undefined;
  /** The other causes that were found while it lasted, oldest first. */
  readonly otherCauses?: readonly IncidentCause[] | undefined;
  /** Each thing that has failed, from the time when it was first seen; oldest first. */
  readonly signs?: readonly IncidentSign[] | undefined;
  /** The writes that its repairs have given up, as phrases. */
  readonly losses?: readonly { readonly run: string; readonly text: string }[] | undefined;
  /** Oldest first. The first is "noticed". */
  readonly entries: readonly IncidentEntry[];
  /** What a person still has to do, with commands between backticks; absent when nothing is left. */
  readonly left?: string | undefined;
}

export type IncidentCause = Pick<Finding, "id" | "what" | "certainty" | "evidence" | "next" | "test">;

export interface IncidentSign {
  /** Such as "silent m1", "outage" or "alarm NOSPACE". */
  readonly id: string;
  readonly at: number;
  /** A clause. */
  readonly text: string;
}

export interface IncidentEntry {
  readonly at: number;
  /**
   * waiting: healing may act later. not-acting: it is left to a person. would-act: the mode is observe. acting, done and
   * failed are about a run, also one that a person has started.
   */
  readonly kind: "noticed" | "waiting" | "not-acting" | "would-act" | "acting" | "done" | "failed";
  readonly reason: Reason;
  readonly run?: string | undefined;
}

export interface HealingState {
  readonly mode: "off" | "observe" | "on";
  readonly graceMs: number;
  /** Absent: not paused. */
  readonly paused?: HealingPause | undefined;
  readonly spares: readonly SpareState[];
  /** Actions within the last 24 hours, and their limit. */
  readonly actionsToday: number;
  readonly mostPerDay: number;
  /** How often each decision was recorded; only grows, also across restarts. */
  readonly decisions: readonly {
    readonly kind: IncidentEntry["kind"];
    readonly reason: string;
    readonly count: number;
  }[];
}

export interface SpareState {
  readonly name: string;
  readonly zone?: string | undefined;
  /** The member whose place it has taken. It is no longer a spare then. */
  readonly replaces?: string | undefined;
  /** The last check; absent before the first. */
  readonly checkedAt?: number | undefined;
  readonly usable?: boolean | undefined;
  /** Why it is not usable. */
  readonly why?: string | undefined;
}
