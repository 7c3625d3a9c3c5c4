/** The calls of the page. Each guard applies to all routes below it, and only POST changes anything. */
import { Hono } from "hono";
import { bodyLimit } from "hono/body-limit";
import * as z from "zod/mini";
import { QuorateError } from "../../base/errors/errors.js";
import { bodyOf, entryOf, secretOf, type Env, type Site } from "./context.js";
import { atLeast, sameOrigin } from "./guards.js";
import type { Action } from "./protocol.js";
import { clusterView, fleetView, updates } from "./updates.js";

const actions: readonly Action[] = ["apply", "backup", "defragment", "drill"];
const credentials = z.object({ token: z.string() });
const consent = z.object({ digest: z.string().check(z.regex(/^\w{1,64}$/)), name: z.string() });

export function apiOf(site: Site): Hono<Env> {
  const { monitor, sessions, audit } = site;
  const api = new Hono<Env>();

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
  api.post("/clusters/:id/examine", (call) => {
    monitor.examine?.(call.req.param("id"));
    return call.json({}, 202);
  });
  for (const action of actions) {
    api.post(`/clusters/:id/${action}/plan`, async (call) =>
      call.json(await monitor.prepare(call.req.param("id"), action)),
    );
    api.post(`/clusters/:id/${action}`, async (call) => {
      const id = call.req.param("id");
      const { digest, name } = await bodyOf(call, consent);
      call.set("plan", digest);
      if (name !== monitor.get(id)?.name)
        throw new QuorateError("E_NOT_CONFIRMED", "nothing was changed", { next: "type the name of the cluster" });
      const entry = entryOf(call, "requested");
      await audit.record(entry);
      const started = await monitor.perform(id, action, digest, `${entry.user} from ${entry.from}`);
      call.set("result", `started ${started.run}`);
      return call.json(started, 202);
    });
  }
  return api;
}
