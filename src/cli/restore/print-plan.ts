/** `quorate restore --dry-run`: print the plan. */
import type { ChangeResult } from "../../jobs/run/result.js";
import { planLines } from "../../render/plan-text.js";
import { planJson } from "../../render/run-json.js";
import { exit, type Session } from "../session.js";

/** @returns the exit code */
export function printRestorePlan(session: Session, { plan, survey, outcome }: ChangeResult): number {
  session.event({ type: "restore-plan", ...planJson(plan) });
  const lines = planLines(plan, { ...session.layout, versionSource: survey.versionSource });
  session[outcome === "refused" ? "note" : "print"](...lines);
  return outcome === "refused" ? exit.trouble : exit.done;
}
