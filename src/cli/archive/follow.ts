/** `quorate archive`. */
import type { ArchiveEvent } from "../../data/archive/events.ts";
import { archive } from "../../jobs/archive/archive.ts";
import { archiveLine } from "../../render/archive-text.ts";
import { onInterrupt } from "../interrupt.ts";
import { exit, type Session } from "../session.ts";
import type { VaultOptions } from "../vault-options.ts";
import { contextOf } from "../world.ts";

/** Milliseconds between two lines about the lag in a log, and for storing the last segment after SIGTERM. */
const [logEveryMs, graceMs] = [60_000, 30_000];

export async function run(
  session: Session,
  _args: readonly string[],
  options: VaultOptions & { readonly once?: boolean; readonly interval?: number },
): Promise<number> {
  const { once = false, interval } = options;
  let [loggedAt, troubled] = [-Infinity, false];
  const listen = (event: ArchiveEvent): void => {
    session.event({ at: new Date().toISOString(), ...event });
    const line = archiveLine(event);
    if (event.type === "archive-problem") {
      [loggedAt, troubled] = [-Infinity, true];
      session.live([]);
      session.note(line);
    } else if (event.type === "archive-lag" && !once) {
      if (session.terminal.interactive && !session.json) session.live([line]);
      else if (performance.now() - loggedAt >= logEveryMs) {
        loggedAt = performance.now();
        session.print(line);
      }
    } else if (event.type !== "archive-segment" || session.verbose) session.print(line);
  };
  const { signal, release } = onInterrupt(session, undefined, graceMs);
  const intervalMs = interval && interval * 1000;
  await archive(contextOf(session, options), { signal, onEvent: listen, once, intervalMs }).finally(release);
  if (once && signal.aborted) return exit.interrupted;
  return once && troubled ? exit.degraded : exit.done;
}
