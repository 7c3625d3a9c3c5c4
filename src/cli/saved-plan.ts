/** `plan --json > FILE` and `up --plan FILE`: apply only the plan that was reviewed. */
import { readFile } from "node:fs/promises";
import { resolve } from "node:path";
import { QuorateError } from "../base/errors/errors.js";
import { digestOf } from "../engine/plan/digest.js";
import type { Plan } from "../engine/plan/plan.js";
import type { Session } from "./session.js";

/** @throws QuorateError E_NOT_CONFIRMED when the file has another plan */
export async function demandSavedPlan({ terminal }: Session, path: string, plan: Plan): Promise<void> {
  const text = await readFile(resolve(terminal.cwd, path), "utf8");
  if (text.includes(digestOf(plan))) return;
  throw new QuorateError("E_NOT_CONFIRMED", `this is not the plan in ${path}; nothing was changed`, {
    next: "review the new plan: `quorate plan`",
  });
}
