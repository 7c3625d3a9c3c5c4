/** Calls the kind of a step, with hosts or without. */
import { invariant } from "../../base/errors/errors.ts";
import { hasHosts } from "../../world/upkeep-world.ts";
import { kindOf, needsNoHost, type Step } from "../steps/kinds.ts";
import type { RequestContext } from "../steps/step.ts";
import type { StageContext } from "./stage-context.ts";
import { doingOf } from "./step-context.ts";

/** For a step outside of the plan. Nothing reports it, or waits for its effect. */
export const runUnobserved = (step: Step, stageContext: StageContext): Promise<void> =>
  runStep(step, doingOf({ id: "", step }, { ...stageContext, emit: () => undefined }), undefined);

export function runStep(step: Step, context: RequestContext, prefetched: unknown): Promise<void> {
  const kind = kindOf(step);
  if (hasHosts(context)) return kind.run(step, context, prefetched);
  invariant(needsNoHost(kind), `${step.kind} runs without hosts`);
  return kind.run(step, context);
}
