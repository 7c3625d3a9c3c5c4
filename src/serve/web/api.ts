/** The calls of the page. Each guard applies to all routes below it, and only POST changes anything. */
import { Hono } from "hono";
import { bodyLimit } from "hono/body-limit";
import * as z from "zod/mini";
import { asSignedIn } from "../../world/actor.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { expectedDuration, parseDuration } from "../../cluster-file/quantities.ts";
import { auditActions, runKinds } from "./audit-actions.ts";
import { bodyOf, entryOf, secretOf, type Call, type Env, type Site } from "./context.ts";
import { atLeast, sameOrigin } from "./guards.ts";
import { clusterView, fleetView, updates } from "./updates.ts";

const credentials = z.object({ token: z.string() });
const consent = z.object({
  digest: z.string().check(z.regex(/^\w{1,64}$/)),
  name: z.string(),
  acceptsLoss: z.optional(z.boolean()),
  acceptsNoAuth: z.optional(z.boolean()),
});
const pauseRequest = z.strictObject({ duration: z.optional(z.string()) });

export function apiOf(site: Site): Hono<Env> {
  const { monitor, sessions, audit } = site;
  const api = new Hono<Env>();

  /** Nothing is changed before its line is on the disk. @returns who calls */
  async function recordRequest(call: Call): Promise<string> {
    const entry = entryOf(call, "requested");
    await audit.record(entry);
    return `${entry.user} from ${entry.from}`;
  }

  api.use(sameOrigin, bodyLimit({ maxSize: 4096 }));
  api.post("/sign-in", async (call) => {
    const signedIn = await sessions.signIn((await bodyOf(call, credentials)).token.trim());
    if (signedIn === undefined) throw new QuorateError("E_SIGN_IN", "the token is wrong, used up or too old");
    call.set("user", signedIn.user);
    return call.json(signedIn);
  });

  api.use(atLeast("viewer"));
  api.post("/sign-out", (call) => sessions.signOut(secretOf(call)).then(() => call.json({})));
  api.get("/events", (call) => updates(site, call, undefined, async () => fleetView(monitor)));
  api.get("/events/:id/:run?", (call) => {
    const { id, run } = call.req.param();
    return updates(site, call, id, (user) => clusterView(monitor, id, run, user));
  });
  api.get("/clusters/:id/runs", async (call) =>
    call.json(await monitor.runs(call.req.param("id"), call.req.query("before"))),
  );

  api.use(atLeast("operator"));
  api.get("/audit", async (call) => call.json(await audit.read()));
  api.get("/audit/actions", async (call) => call.json(await auditActions(site, lineIn(call.req.query("before")))));
  api.post("/clusters/:id/examine", (call) => {
    monitor.examine?.(call.req.param("id"));
    return call.json({}, 202);
  });
  api.post("/clusters/:id/healing/pause", async (call) => {
    const forMs = millisecondsIn((await bodyOf(call, pauseRequest)).duration);
    return call.json((await monitor.pause?.(call.req.param("id"), await recordRequest(call), forMs)) ?? {});
  });
  api.post("/clusters/:id/healing/resume", async (call) =>
    call.json((await monitor.resume?.(call.req.param("id"), await recordRequest(call))) ?? {}),
  );
  for (const action of runKinds) {
    api.post(`/clusters/:id/${action}/plan`, async (call) =>
      call.json(await monitor.prepare(call.req.param("id"), action)),
    );
    api.post(`/clusters/:id/${action}`, async (call) => {
      const id = call.req.param("id");
      const { digest, name, acceptsLoss, acceptsNoAuth } = await bodyOf(call, consent);
      call.set("plan", digest);
      if (name !== monitor.get(id)?.name)
        throw new QuorateError("E_NOT_CONFIRMED", "nothing was changed", { next: "type the name of the cluster" });
      const who = await recordRequest(call);
      const started = await asSignedIn(entryOf(call, "requested").user, () =>
        monitor.perform(id, action, digest, who, acceptsLoss, acceptsNoAuth),
      );
      call.set("result", `started ${started.run}`);
      return call.json(started, 202);
    });
  }
  return api;
}

/** @throws QuorateError E_USAGE */
function lineIn(before: string | undefined): number {
  if (before === undefined) return Infinity;
  if (/^\d+$/.test(before)) return Number(before);
  throw new QuorateError("E_USAGE", "`before` is no line of the audit trail", {
    next: "send the `line` of an action, or leave it out",
  });
}

/** @throws QuorateError E_USAGE */
function millisecondsIn(duration: string | undefined): number | undefined {
  if (duration === undefined) return undefined;
  const milliseconds = parseDuration(duration) ?? 0;
  if (milliseconds > 0) return milliseconds;
  throw new QuorateError("E_USAGE", "the duration of the pause is invalid", {
    next: `send ${expectedDuration(duration)}, or leave it out`,
  });
}
