/** `--quiet`, for cron: a command that succeeds prints only its warnings, and one that does not prints everything. */
import type { Session } from "./session.ts";

/** `serve` and `archive` print for ever, so only the last calls are kept. */
const mostHeld = 1_000;

export interface QuietSession extends Session {
  /** Prints what was held back, and from then on everything. */
  release(): void;
}

export function quietSession(session: Session): QuietSession {
  let held: (() => void)[] | undefined = [];
  function later(write: () => void): void {
    if (held === undefined) return write();
    held.push(write);
    if (held.length > mostHeld) held.shift();
  }
  function release(): void {
    for (const write of held ?? []) write();
    held = undefined;
  }
  return {
    ...session,
    release,
    print: (...lines) => later(() => session.print(...lines)),
    note: (...lines) => later(() => session.note(...lines)),
    live(lines, finished = []) {
      if (held === undefined) session.live(lines, finished);
      else if (finished.length > 0) later(() => session.print(...finished));
    },
    // Nobody can answer a question without the plan before it.
    hold(asking) {
      if (asking) release();
      session.hold(asking);
    },
  };
}
