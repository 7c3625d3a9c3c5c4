/** One HTTP request with undici, through the proxy that the environment names. Errors contain no part of a URL's secrets. */
import { unescape } from "node:querystring";
import type { Dispatcher } from "undici";
import { trustedCas, untrustedText } from "./authorities.ts";
import { proxyOptions, ProxyUrlError, proxyVariable, type Environment } from "./proxies.ts";

export interface HttpRequest {
  /** A user and a password in it are sent as basic authentication, and not to another site after a redirect. */
  readonly url: string;
  readonly environment: Environment;
  readonly timeoutMs: number;
  /** The message of the error at the timeout. */
  readonly timeoutMessage: string;
  /** The most redirects that are followed; by default none. */
  readonly redirects?: number;
  readonly headers?: Readonly<Record<string, string>>;
  /** With a body, the method is POST. */
  readonly body?: string;
}

export type HttpResponse = Dispatcher.ResponseData;

/**
 * @param read gets the response, and a function that starts the timeout again. The connection is closed after it.
 * @throws what `read` throws; otherwise an Error that `reasonOf` puts into words
 */
export async function sendRequest<T>(
  request: HttpRequest,
  read: (response: HttpResponse, extend: () => void) => Promise<T> | T,
): Promise<T> {
  const { environment, timeoutMs, redirects = 0, body } = request;
  const url = new URL(request.url);
  const { EnvHttpProxyAgent, interceptors } = await import("undici");
  const trust = trustedCas(environment);
  const agent = new EnvHttpProxyAgent({
    ...proxyOptions(environment),
    // Most proxies allow CONNECT only to the port of https.
    proxyTunnel: false,
    connectTimeout: timeoutMs,
    connect: trust,
    requestTls: trust,
    proxyTls: trust,
  });
  let timedOut: Error | undefined;
  // A signal would not end a request that still waits for its connection.
  const timer = setTimeout(() => {
    timedOut = new Error(request.timeoutMessage);
    void agent.destroy(timedOut);
  }, timeoutMs);
  try {
    const response = await agent.compose(interceptors.redirect({ maxRedirections: redirects })).request({
      origin: url.origin,
      path: url.pathname + url.search,
      method: body === undefined ? "GET" : "POST",
      headers: { "user-agent": "quorate", ...loginOf(url), ...request.headers },
      body: body ?? null,
    });
    // A body that is not read ends with an error when the connection is closed.
    response.body.on("error", () => undefined);
    return await read(response, () => void timer.refresh());
  } catch (error) {
    throw timedOut ?? error;
  } finally {
    clearTimeout(timer);
    await agent.destroy();
  }
}

function loginOf({ username, password }: URL): Record<string, string> {
  if (username === "" && password === "") return {};
  const login = Buffer.from(`${unescape(username)}:${unescape(password)}`);
  return { authorization: `Basic ${login.toString("base64")}` };
}

/** Why a request failed, such as "ECONNREFUSED". It names the variable of a proxy, since that may be what failed. */
export function reasonOf(error: unknown, url: string, environment: Environment): string {
  if (!(error instanceof Error)) return String(error);
  const { code, message }: NodeJS.ErrnoException = error;
  // The messages of undici say more than its codes.
  const hasCode = typeof code === "string" && !code.startsWith("UND_");
  const reason = hasCode ? (untrustedText(code, environment) ?? code) : message;
  const variable = proxyVariable(url, environment);
  return variable === undefined || error instanceof ProxyUrlError ? reason : `${reason} (${variable} is set)`;
}

/** A URL for messages and records. */
export const withoutLogin = (url: string): string => url.replace(/^(https?:\/\/)[^/]*@/i, "$1");
