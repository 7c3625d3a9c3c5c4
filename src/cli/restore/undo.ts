/** `quorate restore --undo`: return from an unfinished restore to the old data and units. */
import { undoRestore as undo } from "../../jobs/restore/undo.ts";
import { followChange } from "../follow-change.ts";
import { codeOf } from "../print-result.ts";
import type { Session } from "../session.ts";
import { demandNamedCluster } from "../typed-name.ts";
import { contextOf } from "../world.ts";
import type { UndoJob } from "./job.ts";
import { printRestorePlan } from "./print-plan.ts";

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
