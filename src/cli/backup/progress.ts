import type { Transfer } from "../../data/backup/fetch.js";
import { movedText, transferLine } from "../../render/progress.js";
import { milliseconds } from "../../base/time/monotonic.js";
import { onInterrupt } from "../interrupt.js";
import type { Session } from "../session.js";

/** Call `work` with a progress bar, if there is a terminal, and with a signal for Ctrl-C. */
export async function withProgress<T>(session: Session, work: (transfer: Transfer) => Promise<T>): Promise<T> {
  const interrupt = onInterrupt(session);
  let last = { what: "", at: 0 };
  const progress: Transfer["progress"] = (done, total, what) => {
    if (what === last.what && milliseconds() - last.at < 100) return;
    last = { what, at: milliseconds() };
    session.live([transferLine(what, done === 0 ? "" : movedText({ done, total }), session.layout.width - 1)]);
  };
  try {
    return await work({ signal: interrupt.signal, ...(session.terminal.interactive && !session.json && { progress }) });
  } finally {
    session.live([]);
    interrupt.release();
  }
}
