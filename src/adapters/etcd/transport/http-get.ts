/** A GET over HTTP/1.1, which is how a member serves its metrics and its peer listener. */
import { parseAddress } from "./address.js";
import type { ConnectionOptions } from "./connection.js";
import { dial } from "./dial.js";
import { connectFailure } from "./failure.js";

/** A response with another status than 200. */
export class HttpStatusError extends Error {
  readonly status: number | undefined;

  constructor(status: number | undefined) {
    super(`status ${status}`);
    this.status = status;
  }
}

export interface GetOptions extends Pick<ConnectionOptions, "tls" | "through"> {
  readonly headers?: Readonly<Record<string, string>>;
}

const timedOut = (): Error => Object.assign(new Error("no answer in time"), { code: "ETIMEDOUT" });

/**
 * The request does not keep the process alive, so the caller needs a timer of its own while it waits.
 * @param deadline milliseconds after which the connection is closed
 * @param secured called when the TLS handshake is complete on this side
 * @param longest the most characters of a response
 * @returns the text of a response with status 200
 * @throws EtcdError when the connection fails; another Error for any other failure
 */
export async function httpGet(
  url: string,
  path: string,
  { tls, through, headers }: GetOptions,
  deadline: number,
  secured: () => void = () => undefined,
  longest = 8_000_000,
): Promise<string> {
  const address = parseAddress(url);
  const socketPath = await through?.(address);
  // Imported only here: loading node:http takes as long as a whole health check, which does not need it.
  const { request } = await import("node:http");
  const material = address.secure ? await tls() : undefined;
  return new Promise<string>((resolve, reject) => {
    const asked = request({
      path,
      headers: { host: new URL(address.origin).host, connection: "close", ...headers },
      createConnection() {
        const socket = dial(address, material, "http/1.1", socketPath).unref().once("secureConnect", secured);
        return socket.once("error", (error) => reject(connectFailure(address.origin, error)));
      },
    });
    // Rejected first, since the socket would report the error as one of the connection.
    const fail = (error: Error): void => {
      reject(error);
      asked.destroy(error);
    };
    const timer = setTimeout(() => asked.destroy(timedOut()), deadline).unref();
    asked.once("close", () => clearTimeout(timer));
    asked.once("error", reject);
    asked.once("response", (response) => {
      let text = "";
      if (response.statusCode !== 200) fail(new HttpStatusError(response.statusCode));
      response.setEncoding("utf8");
      response.on("data", (chunk: string) => {
        text += chunk;
        if (text.length > longest) fail(Object.assign(new Error("the answer is too long"), { code: "EMSGSIZE" }));
      });
      response.once("end", () => resolve(text));
      response.once("error", reject);
    });
    asked.end();
  });
}
