/** `quorate restore --dry-run`: print the plan. */
import type { ChangeResult } from "../../jobs/run/result.ts";
import { planLines } from "../../render/plan-text.ts";
import { planJson } from "../../render/run-json.ts";
import { exit, type Session } from "../session.ts";

/** @returns the exit code */
export function printRestorePlan(session: Session, { plan, survey, outcome }: ChangeResult): number {
  session.event({ type: "restore-plan", ...planJson(plan) });
  const lines = planLines(plan, { ...session.layout, versionSource: survey.versionSource });
  session[outcome === "refused" ? "note" : "print"](...lines);
  return outcome === "refused" ? exit.trouble : exit.done;
}
