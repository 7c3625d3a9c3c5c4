/** What `restore --before-deletion` reports. */
import type { JobEvent } from "../../library/events.js";
import { deletionLines, deletionsJson } from "../../render/deletion-lines.js";
import { fitted } from "../../render/wrap.js";
import type { Session } from "../session.js";

export function printDeletionEvent(session: Session, event: JobEvent): void {
  const note = (text: string): void => session.note(...fitted([text], session.layout.width));
  if (event.type === "history-saved") {
    session.event(event);
    note(`Saved etcd's history to ${event.path}`);
  }
  if (event.type === "history-is-newer") {
    session.event(event);
    note(
      `! etcd's history has newer values of deleted keys, such as ${event.key}. To take them, use --before-deletion now: the next compaction drops them.`,
    );
  }
  if (event.type === "deletions-found") {
    session.event(deletionsJson(event));
    session.print(...deletionLines(event, session.layout));
  }
}
