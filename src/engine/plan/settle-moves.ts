/**
 * An interrupted move holds its member's unit, and only `up` ends that. The member may have the only sound data by
 * then, so the lost data of the others must not keep `up` from it: a recovery waits for the move to be settled.
 */
import { simulate } from "./converge.ts";
import type { HazardContext } from "./hazards.ts";
import { hazardsOfSteps } from "./hazards/of-steps.ts";
import { refused, type Plan, type Problem } from "./plan.ts";
import type { Rule } from "./request.ts";
import { moveStoppedData } from "./rules/move-data.ts";
import { inPhase } from "./trust-phase.ts";

const faultsOfData: ReadonlySet<Problem["code"]> = new Set(["E_DATA_LOST", "E_DATA_ELSEWHERE", "E_DATA_FOREIGN"]);

/** @returns a plan that only settles such moves; undefined unless the data of other members refuses the whole plan */
export function planSettlingMoves(context: HazardContext, found: readonly Problem[]): Plan | undefined {
  const { request, facts, goal } = context;
  const isHeld = (name: string = ""): boolean => facts.members[name]?.move?.unfinished !== undefined;
  const refusals = found.filter(({ severity }) => severity === "refuse");
  const isOfOthersData = ({ code, member }: Problem): boolean => faultsOfData.has(code) && !isHeld(member);
  if (goal !== "running" || refusals.length === 0 || !refusals.every(isOfOthersData)) return undefined;
  const settle: Rule = (phased, now) => {
    const stage = moveStoppedData(phased, now);
    return stage && { ...stage, steps: stage.steps.filter(({ member }) => isHeld(member)) };
  };
  const problems = found.map((problem): Problem =>
    refusals.includes(problem) ? { ...problem, severity: "degraded" } : problem,
  );
  const plan = simulate(request, facts, problems, [settle], (now) => inPhase(request, now));
  const checked = { ...plan, problems: [...problems, ...hazardsOfSteps(context, plan)] };
  return plan.stages.length === 0 || refused(checked) ? undefined : checked;
}
