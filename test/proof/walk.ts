/** The steps of a plan with the facts before each. */
import type { Facts } from "../../src/engine/observe/facts.ts";
import type { Plan, Stage } from "../../src/engine/plan/plan.ts";
import { effectOf, kindOf, type Step } from "../../src/engine/steps/kinds.ts";

export interface WalkedStep {
  readonly step: Step;
  /** The expected facts before the step. */
  readonly now: Facts;
  /** Code of the problem with which its guard refuses it, if it does. */
  readonly refusal: string | undefined;
}

export interface WalkedStage {
  readonly stage: Stage;
  readonly path: readonly WalkedStep[];
  readonly after: Facts;
}

/** Cached by stage, because plans that reach the same facts share the remaining stages. */
const walked = new WeakMap<Stage, WalkedStage>();

export function walk({ before, stages }: Plan): WalkedStage[] {
  let now = before;
  return stages.map((stage) => {
    const walkedStage = walked.get(stage) ?? go(stage, now);
    walked.set(stage, walkedStage);
    now = walkedStage.after;
    return walkedStage;
  });
}

function go(stage: Stage, before: Facts): WalkedStage {
  let now = before;
  const path = stage.steps.map((step): WalkedStep => {
    const walkedStep = { step, now, refusal: kindOf(step).guard?.(step, now)?.code };
    now = effectOf(step, now);
    return walkedStep;
  });
  return { stage, path, after: now };
}
