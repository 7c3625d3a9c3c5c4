/** Finds out who calls, and adds each call to the audit trail. */
import type { MiddlewareHandler } from "hono";
import { milliseconds } from "../../base/time/monotonic.ts";
import { entryOf, secretOf, type Env, type Site } from "./context.ts";

/** Callers without a token must not be able to fill the disk. */
const anonymousPerMinute = 30;

export function audited({ sessions, audit, log }: Site): MiddlewareHandler<Env> {
  let minute = { began: milliseconds(), calls: 0 };
  const countAnonymous = (): number => {
    if (milliseconds() - minute.began > 60_000) minute = { began: milliseconds(), calls: 0 };
    return (minute.calls += 1);
  };
  return async (call, next) => {
    call.set("from", call.env.incoming.socket.remoteAddress ?? "unknown");
    call.set("user", sessions.userOf(secretOf(call)));
    await next();
    if (!call.req.path.startsWith("/api/") && call.error === undefined) return;
    const count = call.get("user") === undefined ? countAnonymous() : 0;
    if (count > anonymousPerMinute) return;
    const result = call.get("result") ?? (call.res.ok ? "ok" : `HTTP ${call.res.status}`);
    const limit = count === anonymousPerMinute ? "; further calls without a token are left out for a minute" : "";
    const entry = entryOf(call, `${result}${limit}`);
    try {
      const head = await audit.record(entry);
      if (call.req.method === "GET" && call.res.ok) return;
      // With the head in the log, lines that are cut from the end of the trail can be noticed too.
      const what = `${entry.call}: ${entry.result} (audit ${head.slice(0, 16)})`;
      log({ level: call.res.ok ? "info" : "warn", message: `${entry.user ?? "someone"} from ${entry.from}: ${what}` });
    } catch (error) {
      // The page must be readable with a full disk. Runs are recorded before they start, so they are refused.
      log({ level: "error", message: `${(error as Error).message}: ${JSON.stringify(entry)}` });
    }
  };
}
