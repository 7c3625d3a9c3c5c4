/** What the undoing of a deletion reports. */
import type { Deletion } from "../../data/undo/deletion-report.ts";
import type { JobEvent } from "../../jobs/events.ts";
import { deletionLines, deletionsJson, possibleValueLines, shortfallLines } from "../../render/deletion-lines.ts";
import { fitted } from "../../render/wrap.ts";
import { exit, type Session } from "../session.ts";

export function printDeletionEvent(session: Session, event: JobEvent): void {
  const note = (text: string): void => session.note(...fitted([text], session.layout.width));
  if (event.type === "history-saved") {
    session.event(event);
    note(`Saved etcd's history to ${event.path}`);
  }
  if (event.type === "history-is-newer") {
    session.event(event);
    note(
      `! etcd's history has newer values of deleted keys, such as ${event.key}. To take them, use \`keys undelete\` now, or --before-deletion for a namespace: the next compaction drops them.`,
    );
  }
  if (event.type === "possible-values") {
    session.event(event);
    session.print(...possibleValueLines(event.keys, event.path, session.layout));
  }
  if (event.type === "deletions-found") {
    session.event(deletionsJson(event));
    session.print(...deletionLines(event, session.layout));
  }
}

/** Ends an undo with what it lacks. A failure keeps the last word. @returns the same exit code */
export function printShortfall(session: Session, code: number, deletions: readonly Deletion[]): number {
  if (code === exit.done || code === exit.degraded) session.print(...shortfallLines(deletions, session.layout));
  return code;
}
