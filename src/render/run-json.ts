/** A plan and the events of a run, as `--json` prints them: what each step does, and its released fields. */
import type { RunEvent } from "../engine/apply/events.js";
import { factsJson } from "../jobs/deprecated/facts.js";
import { stepFieldsJson, type StepSurroundings } from "../jobs/deprecated/steps.js";
import type { Plan } from "../engine/plan/plan.js";
import { kindOf, type Step } from "../engine/steps/kinds.js";

/** @param surroundings without them, steps lack the URLs of their members */
export const planJson = ({ before, after, stages, ...plan }: Plan, surroundings?: StepSurroundings): object => ({
  ...plan,
  // A damaged journal may lack the facts.
  before: before && factsJson(before),
  stages: stages.map((stage) => ({
    ...stage,
    steps: stage.steps.map((step) => ({ ...stepJson(step), ...stepFieldsJson(step, surroundings) })),
  })),
  after: after && factsJson(after),
});

/** files: paths on the member's host that it writes or removes, as far as the plan shows them. */
function stepJson(step: Step): object {
  const { kind, member } = step;
  try {
    const { title, risk, writes, removes } = kindOf(step);
    const files = [...(writes?.(step) ?? []).map(({ path }) => path), ...(removes?.(step) ?? [])];
    return { kind, member, title: title(step), risk, files };
  } catch {
    // In the journal of another version of quorate, whose steps had other fields.
    return { kind, member, title: kind };
  }
}

export const eventJson = (event: RunEvent, surroundings?: StepSurroundings): object =>
  event.type === "run-started" ? { ...event, plan: planJson(event.plan, surroundings) } : event;
