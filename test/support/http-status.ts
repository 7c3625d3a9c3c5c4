import { get as httpGet } from "node:http";
import { get as httpsGet } from "node:https";

/** The status of a GET request, without following redirects; 0 when there is no response within two seconds. */
export function httpStatus(url: string, tls?: { ca: string; cert: string; key: string }): Promise<number> {
  return new Promise((resolve) => {
    const answered = (response: { statusCode?: number; resume(): unknown }): void => {
      response.resume();
      resolve(response.statusCode ?? 0);
    };
    const options = { agent: false as const, timeout: 2000 };
    const request = url.startsWith("https:")
      ? // Other tests verify the names.
        httpsGet(url, { ...options, ...tls, checkServerIdentity: () => undefined }, answered)
      : httpGet(url, options, answered);
    request.once("timeout", () => request.destroy());
    request.once("error", () => resolve(0));
  });
}
