/** All events of a run, as one stream. Terminal output, JSON lines, journal and report are derived from it. */
import type { Deviation } from "../conformance/deviation.ts";
import type { ErrorCode } from "../../base/errors/errors.ts";
import type { Plan } from "../plan/plan.ts";
import type { Instructions } from "../../base/errors/remedy.ts";

/** The longest time without output: below ten seconds, with room for a busy machine. */
export const longestSilenceMs = 8_000;

export interface Failure extends Partial<Instructions> {
  readonly code: ErrorCode;
  readonly message: string;
  readonly next: string;
  /** Last log lines of the member, when its process caused the failure. */
  readonly log?: readonly string[];
}

export type RunEvent = { readonly at: string; readonly run: string } & (
  | {
      readonly type: "run-started";
      readonly command: string;
      readonly operator: string;
      readonly machine: string;
      readonly plan: Plan;
      /** Text of the cluster file that the run applies; `undo` returns to it. */
      readonly file?: string;
      /** The writes that a repair gives up, as a phrase. */
      readonly loses?: string | undefined;
    }
  | {
      /** Begins a run of `quorate serve` that has no plan, such as a backup. */
      readonly type: "job-started";
      readonly command: string;
      readonly operator: string;
      readonly machine: string;
      readonly pid: number;
    }
  | { readonly type: "job-note"; readonly message: string }
  | { readonly type: "stage-started"; readonly stage: number; readonly title: string }
  | { readonly type: "step-started"; readonly step: string; readonly member: string; readonly title: string }
  | {
      readonly type: "step-progress";
      readonly step: string;
      readonly member: string;
      readonly done: number;
      readonly total: number | undefined;
      readonly what: string;
    }
  | { readonly type: "step-warning"; readonly step: string; readonly member: string; readonly message: string }
  | {
      readonly type: "step-done";
      readonly step: string;
      readonly member: string;
      readonly milliseconds: number;
      readonly already: boolean;
    }
  | { readonly type: "step-failed"; readonly step: string; readonly member: string; readonly failure: Failure }
  | {
      /** A member that failed after its restart was restarted with its earlier settings. */
      readonly type: "member-put-back";
      readonly step: string;
      readonly member: string;
      /** The member serves again and is connected. */
      readonly healthy: boolean;
    }
  | {
      /** Too few voters answer for the cluster to accept writes. */
      readonly type: "quorum-lost";
      /** Voters that do not answer. */
      readonly members: readonly string[];
      /** The run fails when too few voters run for this long. */
      readonly waitsMilliseconds: number;
    }
  | { readonly type: "quorum-restored" }
  | {
      /** The run waits, for the reason in the message. */
      readonly type: "waiting";
      readonly message: string;
      /** The message only fills a silence, so a view may cut it to one line. */
      readonly isInterim?: true;
    }
  | {
      readonly type: "stage-done";
      readonly stage: number;
      /** As observed after the stage; absent while members are starting. */
      readonly quorum?: string | undefined;
    }
  | {
      readonly type: "run-finished";
      readonly outcome: Outcome;
      readonly milliseconds: number;
      readonly failure?: Failure;
      /** Deviations from the desired state after all steps. */
      readonly deviations?: readonly Deviation[];
    }
);

/** degraded: all steps are done, but deviations or problems remain. interrupted: the operator stopped the run. */
export type Outcome = "done" | "degraded" | "failed" | "interrupted";

/** Every event without the two fields that the emitter adds. */
export type EventBody = RunEvent extends infer E ? (E extends RunEvent ? Omit<E, "at" | "run"> : never) : never;

export type Listener = (event: RunEvent) => void;
export type Emit = (body: EventBody) => void;

/** The `step` of an event. Both arguments count from 0. */
export const stepId = (stage: number, position: number): string => `${stage + 1}.${position + 1}`;
