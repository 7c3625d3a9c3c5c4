/** `plan --json > FILE` and `up --plan FILE`: apply only the plan that was reviewed. */
import { resolve } from "node:path";
import { byHand, quorate } from "../base/errors/advice.ts";
import { QuorateError } from "../base/errors/errors.ts";
import { mebibyte, readBounded, whyUnreadable } from "../base/files/bounded-file.ts";
import { demandText } from "../cluster-file/text/named-file.ts";
import { digestOf } from "../engine/plan/digest.ts";
import type { Plan } from "../engine/plan/plan.ts";
import type { Session } from "./session.ts";

/** @throws QuorateError E_NOT_CONFIRMED when the file has another plan, E_USAGE when it cannot be read */
export async function demandSavedPlan({ terminal }: Session, path: string, plan: Plan): Promise<void> {
  const text = demandText(readPlan(terminal.cwd, path), path, "E_USAGE");
  if (text.includes(digestOf(plan))) return;
  throw new QuorateError("E_NOT_CONFIRMED", `this is not the plan in ${path}; nothing was changed`, {
    remedies: [
      byHand`the steps change when the cluster file, the flags or the leader change; review the new plan: ${quorate("plan")}`,
    ],
  });
}

function readPlan(cwd: string, path: string): Buffer {
  try {
    return readBounded(resolve(cwd, path), 64 * mebibyte);
  } catch (cause) {
    throw new QuorateError("E_USAGE", `the plan in ${path} cannot be read (${whyUnreadable(cause)})`, {
      where: path,
      next: "name a file with the output of `quorate plan --json`",
      cause,
    });
  }
}
