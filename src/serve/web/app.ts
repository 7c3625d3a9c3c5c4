/** Everything that the server answers: the page's files, its calls, and the metrics. */
import { Hono } from "hono";
import { HTTPException } from "hono/http-exception";
import { QuorateError, QuorateErrors } from "../../base/errors/errors.ts";
import { metricsContentType, metricsText } from "../monitor/metrics/text.ts";
import { apiOf } from "./api.ts";
import { audited } from "./audited.ts";
import type { Call, Env, Site } from "./context.ts";
import { atLeast, headers, knownHost } from "./guards.ts";
import { pageFile } from "./page-file.ts";
import type { Refusal } from "./protocol.ts";

const files = [
  ["/", "index.html", "text/html"],
  ["/page.js", "page.js", "text/javascript"],
  ["/page.css", "page.css", "text/css"],
  ["/icon.svg", "icon.svg", "image/svg+xml"],
] as const;

const statuses: Readonly<Record<string, 400 | 401 | 403 | 500>> = {
  ...{ E_USAGE: 400, E_NOT_CONFIRMED: 400, E_SIGN_IN: 401, E_FORBIDDEN: 403, E_AUDIT: 500, E_BUG: 500 },
};

export function appOf(site: Site): Hono<Env> {
  const app = new Hono<Env>();
  app.use(headers, audited(site), knownHost(site.config.names), async (call, next) => {
    await next();
    call.res.headers.set("Cache-Control", "no-store");
  });
  for (const [path, file, type] of files) app.get(path, pageFile(file, type));
  if (!site.config.isLocal) app.use("/metrics", atLeast("viewer"));
  app.get("/metrics", (call) =>
    call.body(metricsText(site.monitor.list()), 200, { "Content-Type": metricsContentType }),
  );
  app.route("/api", apiOf(site));
  app.onError((error, call) => (error instanceof HTTPException ? error.getResponse() : refuse(site, call, error)));
  return app;
}

/** The text of an unexpected error goes to the log only, since nothing says that it has no secret. */
function refuse({ log }: Site, call: Call, thrown: Error): Response {
  const error = thrown instanceof QuorateErrors ? thrown.problems[0] : thrown;
  const isKnown = error instanceof QuorateError;
  if (!isKnown) log({ level: "error", message: `${call.req.method} ${call.req.path}: ${String(thrown)}` });
  const { code, message, next } = isKnown
    ? error
    : new QuorateError("E_BUG", "the call failed", { next: "read the log of `quorate serve`" });
  call.set("result", code);
  return call.json({ code, message, next } satisfies Refusal, statuses[code] ?? 409);
}
