/** `quorate restore --undo`: return from an unfinished restore to the old data and units. */
import { undoRestore as undo } from "../../jobs/restore/undo.js";
import { followChange } from "../follow-change.js";
import { codeOf } from "../print-result.js";
import type { Session } from "../session.js";
import { demandNamedCluster } from "../typed-name.js";
import { contextOf } from "../world.js";
import type { UndoJob } from "./job.js";
import { printRestorePlan } from "./print-plan.js";

/** @returns the exit code */
export async function undoRestore(session: Session, { access, consent }: UndoJob): Promise<number> {
  const context = contextOf(session, access);
  await demandNamedCluster(session, context, consent);
  const preview = `${session.command} --dry-run`;
  const result = await undo(context, followChange(session, context, { ...consent, preview }));
  if (consent.dryRun === true) return printRestorePlan(session, result);
  if (result.outcome === "done")
    session.print("", "The restore is undone: the members have their old data and settings.");
  return codeOf(result);
}
