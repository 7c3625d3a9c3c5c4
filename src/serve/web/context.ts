/** What the routes of the server share. */
import type { HttpBindings } from "@hono/node-server";
import type { Context } from "hono";
import * as z from "zod/mini";
import { QuorateError } from "../../base/errors/errors.ts";
import { jsonIn } from "../../base/files/json.ts";
import type { Log, Monitor } from "../monitor/monitor.ts";
import type { Audit } from "./audit.ts";
import type { ServeConfig } from "./config.ts";
import type { AuditEntry, User } from "./protocol.ts";
import type { Sessions } from "./sessions.ts";

export interface Site {
  readonly config: ServeConfig;
  readonly monitor: Monitor;
  readonly sessions: Sessions;
  readonly audit: Audit;
  readonly log: Log;
}

export interface Env {
  Bindings: HttpBindings;
  /** For the audit trail. */
  Variables: { from: string; user: User | undefined; plan: string | undefined; result: string | undefined };
}

export type Call = Context<Env>;

/** The bearer token of a request; "" when it has none. */
export const secretOf = (call: Call): string =>
  /^Bearer (\S+)$/i.exec(call.req.header("authorization") ?? "")?.[1] ?? "";

/** The query is left out, because a careless client may have put a secret there. */
export const entryOf = (call: Call, result: string): Omit<AuditEntry, "at"> => ({
  user: call.get("user")?.name,
  from: call.get("from"),
  call: `${call.req.method} ${call.req.path}`.slice(0, 300),
  plan: call.get("plan"),
  result,
});

/** @throws QuorateError E_USAGE when the body has another shape */
export async function bodyOf<T extends z.ZodMiniObject>(call: Call, shape: T): Promise<z.output<T>> {
  const body = shape.safeParse(jsonIn(await call.req.text()));
  if (body.success) return body.data;
  const fields = Object.keys(shape.shape);
  const needed = Object.entries(shape.shape).flatMap(([name, field]) =>
    z.safeParse(field, undefined).success ? [] : name,
  );
  const next = `send a JSON object with ${needed.length > 0 ? needed.join(" and ") : `at most ${fields.join(" and ")}`}`;
  throw new QuorateError("E_USAGE", "the body of the request is invalid", { next });
}
