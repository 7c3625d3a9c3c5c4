/** `quorate du --watch`. */
import { activity, type ActivityOptions } from "../../jobs/keys/activity.ts";
import { activityJson, activityLines } from "../../render/activity-text.ts";
import type { ConnectionFlags } from "../connection/flags.ts";
import { onInterrupt } from "../interrupt.ts";
import { exit, type Session } from "../session.ts";
import type { VaultOptions } from "../vault-options.ts";
import { contextOf } from "../world.ts";

/** Ctrl-C ends the watch early, and prints what was seen. @returns the exit code */
export async function printActivity(
  session: Session,
  flags: VaultOptions & ConnectionFlags,
  options: ActivityOptions,
): Promise<number> {
  const { signal, release } = onInterrupt(session);
  if (session.terminal.interactive) session.note(`Watching for ${options.seconds} s.`);
  const seen = await activity(contextOf(session, flags), { ...options, signal }).finally(release);
  session.answer(activityJson(seen));
  session.print(...activityLines(seen, session.layout));
  return signal.aborted ? exit.interrupted : exit.done;
}
