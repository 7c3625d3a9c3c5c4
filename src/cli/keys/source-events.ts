/** Reports on standard error which backup the keys are from. */
import type { JobEvent } from "../../jobs/events.ts";
import { reachedLines } from "../../render/archive-text.ts";
import { hanging } from "../../render/wrap.ts";
import type { Session } from "../session.ts";

export function printSourceEvent(session: Session, event: JobEvent): void {
  if (event.type === "moment-reached") session.note(...reachedLines(event.reached));
  if (event.type !== "other-history") return;
  const taken = event.isUsed
    ? "The backup's revision is read."
    : "The cluster's own revision is read; name the backup to read the other.";
  const text = `The cluster does not continue the history of backup ${event.backup}: ${event.why}. ${taken}`;
  session.warn(...hanging("! ", text, session.layout.width));
}
