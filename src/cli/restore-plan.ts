/** `quorate restore --dry-run`: print the plan, and change nothing. */
import type { Spec } from "../cluster-file/spec.js";
import { refused } from "../engine/plan/plan.js";
import { planLines } from "../render/plan-text.js";
import { planJson } from "../render/run-json.js";
import { settledPlan } from "../use-cases/change/settled-plan.js";
import type { World } from "../world/world.js";
import type { RunRequest } from "./plan-and-apply.js";
import { exit, type Session } from "./session.js";

/** @returns the exit code */
export async function printRestorePlan(
  session: Session,
  spec: Spec,
  world: World,
  { goal, planning, closer }: Pick<RunRequest, "goal" | "planning" | "closer">,
): Promise<number> {
  const { surveyed, plan } = await settledPlan(spec, world, { ...planning, goal }, closer);
  session.event({ type: "restore-plan", ...planJson(plan) });
  const lines = planLines(plan, { ...session.layout, versionSource: surveyed.versionSource });
  session[refused(plan) ? "note" : "print"](...lines);
  return refused(plan) ? exit.trouble : exit.done;
}
