/**
 * What a request must pass. There are no cookies: a browser sends them to every port of a host, and with requests that
 * other sites cause. The page sends its session in a header, which no other origin can read or set.
 */
import type { MiddlewareHandler } from "hono";
import { secureHeaders } from "hono/secure-headers";
import { QuorateError } from "../../base/errors/errors.ts";
import { hostIn } from "./config-schema.ts";
import type { Env } from "./context.ts";
import type { Role } from "./protocol.ts";

const [none, self] = [["'none'"], ["'self'"]];

export const headers = secureHeaders({
  contentSecurityPolicy: {
    ...{ defaultSrc: none, baseUri: none, formAction: none, frameAncestors: none },
    ...{ scriptSrc: self, styleSrc: self, imgSrc: self, connectSrc: self },
    ...{ requireTrustedTypesFor: ["'script'"], trustedTypes: none },
  },
  xFrameOptions: "DENY",
  // HSTS would apply to every other port of the same name.
  strictTransportSecurity: false,
});

/** Defends against DNS rebinding. The port is not compared, since an SSH tunnel may have another. */
export const knownHost =
  (names: readonly string[]): MiddlewareHandler<Env> =>
  (call, next) => {
    const name = hostIn((call.req.header("host") ?? "").replace(/:\d+$/, ""));
    if (name !== undefined && names.includes(name)) return next();
    throw new QuorateError("E_FORBIDDEN", "the page is not served under this name", {
      next: "add the name to `names` in serve.yaml",
    });
  };

export const sameOrigin: MiddlewareHandler<Env> = (call, next) => {
  const { host, origin, "sec-fetch-site": site = "none", "content-type": type = "" } = call.req.header();
  const isOwn = origin === undefined || [`http://${host}`, `https://${host}`].includes(origin);
  if (!isOwn || !["same-origin", "none"].includes(site))
    throw new QuorateError("E_FORBIDDEN", "requests from other sites are refused");
  if (call.req.method === "POST" && !/^application\/json\s*(;|$)/.test(type))
    throw new QuorateError("E_FORBIDDEN", "forms are refused", { next: "send Content-Type: application/json" });
  return next();
};

export const atLeast =
  (role: Role): MiddlewareHandler<Env> =>
  (call, next) => {
    const user = call.get("user");
    if (user === undefined) throw new QuorateError("E_SIGN_IN", "not signed in");
    if (role === "operator" && user.role !== role) throw new QuorateError("E_FORBIDDEN", "a viewer may only read");
    return next();
  };
