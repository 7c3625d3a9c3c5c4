/** Options and events of `apply` of earlier releases. */
import type { Report } from "../../engine/apply/apply.js";
import type { Failure, RunEvent } from "../../engine/apply/events.js";
import { applyPlan, type ApplyPlanOptions } from "../run/apply-plan.js";
import type { Maybe } from "./aliases.js";
import type { AliasedSurvey } from "./observation.js";
import type { AliasedPlan, AliasedPlanOptions } from "./plan.js";
import type { AliasedSpec } from "./spec.js";
import type { AliasedWorld } from "./world.js";
import { withAwaitedTrial } from "./new-data.js";

/** @deprecated No release has emitted this event; use `health`. */
interface HealthEvent {
  readonly type: "health";
  readonly at: string;
  readonly run: string;
  readonly member: string;
  readonly url: string;
  readonly healthy: boolean;
  readonly tookMilliseconds: number;
  readonly error: string | undefined;
}

interface FailureNames {
  /** @deprecated No release has set it. */
  readonly waited?: number;
}

type WithAliases<E> = E extends { readonly type: "run-started" }
  ? Omit<E, "plan"> & { readonly plan: AliasedPlan<Maybe> }
  : E extends { readonly type: "step-failed" | "run-finished" }
    ? E & { readonly failure?: FailureNames }
    : E;

export interface AliasedReport extends Report {
  readonly failure: (Failure & FailureNames) | undefined;
}

export type AliasedRunEvent = WithAliases<RunEvent> | HealthEvent;

export interface AliasedApplyOptions extends Omit<ApplyPlanOptions, "listen">, Pick<AliasedPlanOptions, "stamp"> {
  readonly spec: AliasedSpec<Maybe>;
  readonly world: AliasedWorld<Maybe>;
  readonly survey: AliasedSurvey<Maybe>;
  readonly plan: AliasedPlan<Maybe>;
  listen?(this: void, event: AliasedRunEvent): void;
  /** @deprecated Use `listen`. Called when a step begins and when it ends. */
  readonly boundary?: () => void;
}

/**
 * Apply a plan under the cluster's lock. The hosts are observed again first; nothing is done if the plan changes.
 * @throws QuorateError E_LOCKED, E_CHANGED, E_REFUSED, E_JOURNAL before any change; later failures are in the report
 */
export function apply({ stamp, boundary, listen, ...options }: AliasedApplyOptions): Promise<AliasedReport> {
  return applyPlan({
    ...options,
    survey: withAwaitedTrial(options.survey, options.world),
    suffix: options.suffix ?? stamp,
    listen(event) {
      if (event.type === "step-started" || (event.type === "step-done" && !event.already)) boundary?.();
      listen?.(event);
    },
  });
}
