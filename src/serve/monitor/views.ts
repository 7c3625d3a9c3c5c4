/** Plans, runs and history as plain JSON. Types only, with the conventions of state.ts. */
import type { Diagnosis } from "../../engine/diagnosis/diagnosis.ts";
import type { UsageEvidence } from "../../engine/diagnosis/evidence/api-evidence.ts";
import type { Speed } from "../../jobs/watch/api-state.ts";
import type { IncidentCause } from "./incident-state.ts";

export type Action = "apply" | "backup" | "defragment" | "drill" | "rehearse";

/** fix: the repair of `quorate doctor --fix`. */
export type RunKind = Action | "fix";

export type Hindrance =
  | "invalid-file"
  | "no-hosts"
  | "plan-refused"
  | "no-quorum"
  | "voter-down"
  | "no-spare"
  | "alarm"
  | "corrupt"
  | "no-room"
  | "cannot-rehearse"
  | "no-backup"
  | "not-examined"
  | "no-repair"
  | "busy";

/** The actions that cannot work now, each with its reason. */
export type Unavailable = Readonly<Partial<Record<RunKind, Hindrance>>>;

export interface ProblemView {
  readonly code: string;
  readonly severity: "refuse" | "degraded" | "warn";
  readonly member?: string | undefined;
  readonly message: string;
  readonly next: string;
  /** The database is full, which is no difference from the cluster file. */
  readonly isOfQuota?: true | undefined;
}

export interface PlanView {
  /** One sentence: the number of steps, that there is nothing to do, or that the plan is refused. */
  readonly summary: string;
  readonly refused: boolean;
  /** The quorum before the first stage. */
  readonly quorum: string;
  readonly stages: readonly { readonly title: string; readonly quorum: string; readonly steps: readonly StepView[] }[];
  readonly problems: readonly ProblemView[];
  /** Absent when no setting changes. */
  readonly settings?: SettingsView | undefined;
}

export interface SettingsView {
  /** `values` has the old and the new one, in the words of `quorate plan`. */
  readonly changed: readonly { readonly name: string; readonly values: string; readonly members: readonly string[] }[];
  /** Members whose present settings are not known. */
  readonly unknown: readonly string[];
}

export interface StepView {
  readonly member: string;
  readonly title: string;
  readonly sign: "+" | "~" | "-" | "!";
  readonly risk: "none" | "pause" | "restart" | "membership" | "data" | "access" | "leadership";
  /** What cannot be restored afterwards. */
  readonly final?: string | undefined;
  readonly removes: readonly string[];
  /** Unified diffs: lines that begin with "@@", " ", "-" or "+". */
  readonly diffs: readonly { readonly path: string; readonly lines: readonly string[] }[];
}

/** What an action would do. It can be performed when the plan has stages and is not refused. */
export interface Prepared {
  readonly action: RunKind;
  readonly plan: PlanView;
  readonly digest: string;
  /** Only for a fix: the cause that it repairs. */
  readonly cause?: IncidentCause | undefined;
  /** Only for a fix: the data that it gives up. Consent then needs `acceptsLoss`. */
  readonly loses?: string | undefined;
  /** Only for a fix: the lines that its command prints before the plan, with the writes that it keeps and gives up. */
  readonly report?: readonly string[] | undefined;
  /** Only for a fix: its restore switches authentication off. Consent then needs `acceptsNoAuth`. */
  readonly disablesAuth?: true | undefined;
}

/** The risks of a fix that the operator has seen, and accepts. */
export interface Acceptance {
  readonly acceptsLoss?: boolean | undefined;
  readonly acceptsNoAuth?: boolean | undefined;
}

export interface RunRow {
  readonly run: string;
  readonly at: number;
  /** user@machine. */
  readonly operator: string;
  readonly command: string;
  /** unfinished: its journal has no end, and it holds no lock. */
  readonly outcome: "running" | "done" | "degraded" | "failed" | "interrupted" | "unfinished";
  /** Steps that are done. */
  readonly steps: number;
  readonly milliseconds?: number | undefined;
  /** Only for a repair: the writes that it gives up, as a phrase. */
  readonly loses?: string | undefined;
  /** Only with `loses`: a step that moves or replaces a member's data is done, however the run ends. */
  readonly hasMovedData?: boolean | undefined;
}

export interface RunView extends RunRow {
  /** Without diffs. */
  readonly plan?: PlanView | undefined;
  readonly stagesDone: number;
  /** Steps that have started and not ended. */
  readonly current: readonly { readonly member: string; readonly title: string }[];
  /** As `quorate log RUN` prints them. */
  readonly lines: readonly { readonly at: number; readonly text: string }[];
  readonly failure?: { readonly code: string; readonly message: string; readonly next: string } | undefined;
}

/** Columns of equal length, oldest first; older points are further apart and hold the highest value. null: unknown. */
export interface History {
  readonly at: readonly number[];
  /** The counter `ClusterState.leaderChanges`. */
  readonly leaderChanges: readonly (number | null)[];
  readonly members: Readonly<Record<string, MemberHistory>>;
}

type Column = readonly (number | null)[];

export type MemberHistory = Readonly<Record<Measure, Column> & Partial<Record<MoreMeasure, Column>>>;

export type Measure = "latencyMs" | "dbBytes" | "lag";

export type MoreMeasure = keyof Speed | "quotaBytes";

/** What the last examination has read besides the API. It has log lines and names of keys, so only operators get it. */
export interface Examination {
  readonly isRunning: boolean;
  /** Why the last attempt failed. */
  readonly error?: string | undefined;
  /** When the last one ended; absent, with all that follows, before the first. */
  readonly at?: number | undefined;
  /** `ClusterState.diagnosis` with the names of keys; absent when that is not from this examination. */
  readonly diagnosis?: Diagnosis | undefined;
  /** The last lines, by member. */
  readonly logs?: Readonly<Record<string, readonly string[]>> | undefined;
  readonly usage?: UsageEvidence | undefined;
  readonly notSeen?: Diagnosis["notSeen"] | undefined;
}

/** state: `get` and `history` have news. run: so has `run`. removed: the cluster is no longer observed. */
export type Change =
  | { readonly type: "state" | "removed"; readonly id: string }
  | { readonly type: "run"; readonly id: string; readonly run: string };
