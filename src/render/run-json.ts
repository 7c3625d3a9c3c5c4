/** A plan and the events of a run, as `--json` prints them: what each step does. */
import type { RunEvent } from "../engine/apply/events.ts";
import type { Plan } from "../engine/plan/plan.ts";
import { kindOf, type Step } from "../engine/steps/kinds.ts";

export const planJson = ({ before: _before, after: _after, stages, ...plan }: Plan): object => ({
  ...plan,
  stages: stages.map((stage) => ({ ...stage, steps: stage.steps.map(stepJson) })),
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

export const eventJson = (event: RunEvent): object =>
  event.type === "run-started" ? { ...event, plan: planJson(event.plan) } : event;
