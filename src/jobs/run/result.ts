/** How a job that changes a cluster has ended. */
import { byHand, quorate, repeating } from "../../base/errors/advice.ts";
import { QuorateError, type ErrorCode } from "../../base/errors/errors.ts";
import type { Instructions } from "../../base/errors/remedy.ts";
import { generally } from "../../base/errors/instructions.ts";
import type { Report } from "../../engine/apply/apply.ts";
import type { Outcome } from "../../engine/apply/events.ts";
import type { Health } from "../../engine/observe/health.ts";
import type { Plan, Problem } from "../../engine/plan/plan.ts";
import type { MemberState } from "./member-states.ts";
import type { Survey } from "./survey/survey.ts";

export interface ChangeResult {
  /** "done" also when there was nothing to do. "degraded": done in part. "planned": a dry run found work. */
  readonly outcome: Outcome | "refused" | "planned";
  readonly plan: Plan;
  /** What the plan was made from. */
  readonly survey: Survey;
  /** undefined when no plan was applied. */
  readonly report: Report | undefined;
  /** Those of the plan; after a run that was done in part, what is left. */
  readonly problems: readonly Problem[];
  /** The members' health after a failed run, and at the end of up, upgrade, undo and restore. */
  readonly health?: Health | undefined;
  /** After a repair that has failed: how each member is left. */
  readonly members?: readonly MemberState[];
  /** What the run has not left as the members' owner wrote it, and why. */
  readonly sideEffects?: readonly Problem[];
  /** A restore has failed before clients could write, and was undone: the members that ran have their old data. */
  readonly undone?: true;
  /** After an `up` that has failed: how to get back to the cluster file from before the edit, or what prevents it. */
  readonly wayBack?: Instructions;
}

/** Whether all was done that could be done. */
export const hasEnded = ({ outcome }: ChangeResult): boolean => outcome === "done" || outcome === "degraded";

/** A plan was refused, a run failed or was interrupted, or the cluster is not healthy after it. */
export class ChangeError<Result extends ChangeResult = ChangeResult> extends QuorateError {
  readonly result: Result;

  constructor(cause: { readonly code: ErrorCode; readonly message: string } & Partial<Instructions>, result: Result) {
    const { code, message, next, remedies, steps, commands } = cause;
    super(code, message, { next, remedies, steps, commands });
    this.result = result;
  }
}

/** @throws ChangeError */
export function demandSuccess(result: ChangeResult): void {
  const { outcome, problems, report, health, plan } = result;
  const refusal = outcome === "refused" ? problems.find(({ severity }) => severity === "refuse") : undefined;
  if (refusal !== undefined) throw new ChangeError(refusal, result);
  if (outcome === "interrupted") {
    const message = "stopped after the current stage";
    const advice = report?.rest ?? generally(repeating`make the same call again to continue`);
    throw new ChangeError({ code: "E_INTERRUPTED", message, ...advice }, result);
  }
  if (outcome === "failed")
    throw new ChangeError(report?.failure ?? { code: "E_NO_EFFECT", message: "the run failed" }, result);
  if (outcome === "done" && health?.healthy === false) {
    const message = `nothing is left to do, but ${plan.cluster} is not healthy`;
    throw new ChangeError({ code: "E_NOT_SERVING", message, remedies: [byHand`see ${quorate("status")}`] }, result);
  }
}
