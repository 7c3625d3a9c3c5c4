/** One request to a receiver of notifications or pings, within a timeout. Errors contain no URL or header. */
import type { Environment } from "./proxies.ts";
import { reasonOf, sendRequest, type HttpRequest } from "./request.ts";

const timeoutMs = 15_000;

class StatusError extends Error {
  readonly status: number;

  constructor(status: number) {
    super(`HTTP status ${status}`);
    this.status = status;
  }
}

/** Request Timeout, Too Early and Too Many Requests ask for a later try. */
const temporaryStatuses: readonly number[] = [408, 425, 429];

/** Whether the receiver has answered that it does not want this request. */
export const isRefusal = (error: unknown): boolean =>
  error instanceof StatusError &&
  error.status >= 400 &&
  error.status < 500 &&
  !temporaryStatuses.includes(error.status);

/** POST with `json`, otherwise GET. Redirects are not followed. @throws Error unless the status is 2xx */
export async function requestUrl(
  url: string,
  environment: Environment,
  json?: string,
  headers: Readonly<Record<string, string>> = {},
): Promise<void> {
  // In lower case, they replace the usual headers of the same names.
  const own = Object.fromEntries(Object.entries(headers).map(([name, value]) => [name.toLowerCase(), value]));
  const request: HttpRequest = {
    url,
    environment,
    timeoutMs,
    timeoutMessage: `no answer within ${timeoutMs / 1000} s`,
    ...(json !== undefined && { body: json, headers: { "content-type": "application/json", ...own } }),
  };
  const status = await sendRequest(request, ({ statusCode }) => statusCode).catch((error: unknown) => {
    throw new Error(reasonOf(error, url, environment));
  });
  if (status >= 300) throw new StatusError(status);
}
