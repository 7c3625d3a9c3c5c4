/** `quorate restore --undo`: return from an unfinished restore to the old data and units. */
import { QuorateError } from "../base/errors/errors.js";
import { undoRestore as undo } from "../library/restore/undo-restore.js";
import { followChange } from "./follow-change.js";
import { codeOf } from "./print-result.js";
import { printRestorePlan } from "./restore-plan.js";
import type { SecretOptions } from "./secrets.js";
import type { Session } from "./session.js";
import type { ChangeOptions } from "./verb.js";
import { contextOf } from "./world.js";

/** @returns the exit code */
export async function undoRestore(
  session: Session,
  name: string | undefined,
  options: ChangeOptions & SecretOptions & { readonly dryRun?: boolean },
): Promise<number> {
  if (name !== undefined) throw new QuorateError("E_USAGE", "--undo takes no backup");
  const context = contextOf(session, options);
  const preview = `${session.command} --dry-run`;
  const result = await undo(context, followChange(session, context, { ...options, preview }));
  if (options.dryRun === true) return printRestorePlan(session, result);
  if (result.outcome === "done") session.print("", "The restore is undone: the members have their old data and units.");
  return codeOf(result);
}
