/**
 * Ctrl-C: once to stop after the current stage, twice to stop at once. SIGTERM is sent only once, so it gives the stage
 * a few seconds. Stopping at once is safe: the next run continues from what it observes.
 */
import { Access } from "../world/access.ts";
import { exit, type Session } from "./session.ts";

export interface Interrupt {
  readonly signal: AbortSignal;
  /** Give Ctrl-C its usual meaning again. */
  release(): void;
}

/** Milliseconds that SIGTERM leaves to the current stage. */
const usualGrace = 5_000;

/** The stages that handle Ctrl-C now. */
const handlers = new Set<unknown>();

const leaving = new AbortController();

/** It is aborted while the process only waits for the removal of its helpers, so that no job begins a change. */
export const leavingSignal: AbortSignal = leaving.signal;

/** Runs a command with its access. Once that has a helper, Ctrl-C outside of a stage first removes it. */
export async function withCommandAccess(session: Session, command: () => Promise<number>): Promise<number> {
  const names = ["SIGINT", "SIGTERM"] as const;
  const leave = (): never => process.exit(exit.interrupted);
  const access = new Access(() => names.forEach((name) => process.off(name, onSignal).on(name, onSignal)));
  function onSignal(name: NodeJS.Signals): void {
    if (leavingSignal.aborted) leave();
    if (handlers.size > 0) return;
    session.warn("", "Removing the helpers; press Ctrl-C again to stop at once.");
    leaving.abort();
    if (name === "SIGTERM") setTimeout(leave, usualGrace).unref();
    void access.close().then(leave);
  }
  try {
    return await access.run(command);
  } finally {
    for (const name of names) process.off(name, onSignal);
  }
}

/**
 * @param grace milliseconds from SIGTERM to the end of the process, even if it still waits for something
 * @param howToContinue gives a clause, once the same command is no longer the way to continue
 */
export function onInterrupt(
  session: Session,
  leave: (code: number) => void = (code) => process.exit(code),
  grace = usualGrace,
  howToContinue?: () => string | undefined,
): Interrupt {
  const controller = new AbortController();
  const stop = (): void => {
    const other = howToContinue?.();
    session.warn(
      "",
      `Stopped at once. ${other === undefined ? "Run the same command again to continue" : `To continue, ${other}`}.`,
    );
    leave(exit.interrupted);
  };
  const onSignal = (name: NodeJS.Signals): void => {
    if (controller.signal.aborted) return stop();
    const isTerm = name === "SIGTERM";
    const how = isTerm ? `stopping at once after ${grace / 1_000} s` : "press Ctrl-C again to stop at once";
    session.warn("", `Stopping after the current stage; ${how}.`);
    controller.abort();
    // `release` does not clear this timer: closing connections after the run must not take longer either.
    if (isTerm) setTimeout(stop, grace).unref();
  };
  for (const name of ["SIGINT", "SIGTERM"] as const) process.on(name, onSignal);
  handlers.add(onSignal);
  return {
    signal: controller.signal,
    release() {
      handlers.delete(onSignal);
      for (const name of ["SIGINT", "SIGTERM"] as const) process.off(name, onSignal);
    },
  };
}
