/**
 * A GET over HTTP/1.1, which is how a member serves its metrics and its peer listener. undici is wrong for it: a probe
 * that is left open would keep the process alive.
 */
import type { IncomingMessage } from "node:http";
import type { Readable } from "node:stream";
import { parseAddress } from "./address.ts";
import type { ConnectionOptions } from "./connection.ts";
import { dial, mayDialAgain } from "./dial.ts";
import { connectFailure } from "./failure.ts";
import type { KeptConnections } from "./kept-connections.ts";

/** A response with another status than 200. */
export class HttpStatusError extends Error {
  readonly status: number | undefined;
  /** "" unless the request had `readsErrors`. */
  readonly text: string;

  constructor(status: number | undefined, text = "") {
    super(`status ${status}`);
    this.status = status;
    this.text = text;
  }
}

export interface GetOptions extends Pick<ConnectionOptions, "tls" | "through"> {
  readonly headers?: Readonly<Record<string, string>>;
  /** Makes it a POST, which etcd's HTTP gateway needs for a read too. */
  readonly body?: string | undefined;
  /** Wait for the text of a response with another status than 200. */
  readonly readsErrors?: boolean;
  /** Lets the server compress its response. */
  readonly acceptsGzip?: boolean;
  /** Uses one of these connections, and leaves it open. Without them, the request dials, and so tests the handshake. */
  readonly kept?: KeptConnections | undefined;
}

const tooLong = (): Error => Object.assign(new Error("the answer is too long"), { code: "EMSGSIZE" });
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
  { tls, through, headers, body, readsErrors = false, acceptsGzip = false, kept }: GetOptions,
  deadline: number,
  secured: () => void = () => undefined,
  longest = 8_000_000,
): Promise<string> {
  const address = parseAddress(url);
  const socketPath = await through?.(address);
  // Imported only here: loading node:http takes as long as a whole health check, which does not need it.
  const { request } = await import("node:http");
  const zlib = acceptsGzip ? await import("node:zlib") : undefined;
  const material = address.secure ? await tls() : undefined;
  const contentOf = (response: IncomingMessage): Readable =>
    zlib && response.headers["content-encoding"] === "gzip" ? response.pipe(zlib.createGunzip()) : response;
  async function ask(isFirst: boolean): Promise<string> {
    const agent = await kept?.agent();
    return new Promise<string>((resolve, reject) => {
      const asked = request({
        method: body === undefined ? "GET" : "POST",
        path,
        // An agent tells its connections apart by these.
        ...(agent && { agent, host: address.host, port: address.port }),
        headers: {
          host: new URL(address.origin).host,
          connection: agent ? "keep-alive" : "close",
          ...(acceptsGzip && { "accept-encoding": "gzip" }),
          ...headers,
        },
        createConnection() {
          const socket = dial(address, material, "http/1.1", socketPath).unref().once("secureConnect", secured);
          return socket.once("error", (error) => {
            if (isFirst && mayDialAgain(error)) resolve(ask(false));
            else reject(connectFailure(address.origin, error));
          });
        },
      });
      // Rejected first, since the socket would report the error as one of the connection.
      const fail = (error: Error): void => {
        reject(error);
        asked.destroy(error);
      };
      // A kept connection may have died unnoticed. That says nothing about the member, so a new one gets its turn.
      const patienceMs = asked.reusedSocket ? deadline / 3 : deadline;
      const timer = setTimeout(() => asked.destroy(timedOut()), patienceMs).unref();
      let hasResponse = false;
      const failed = (error: Error): void => {
        if (!asked.reusedSocket || hasResponse) return reject(error);
        kept?.retire();
        resolve(ask(isFirst));
      };
      // An agent makes a connection that it uses again keep the process alive.
      asked.once("socket", (socket) => socket.unref());
      asked.once("close", () => clearTimeout(timer));
      asked.once("error", failed);
      asked.once("response", (response) => {
        hasResponse = true;
        let text = "";
        const { statusCode } = response;
        if (statusCode !== 200 && !readsErrors) fail(new HttpStatusError(statusCode));
        const content = contentOf(response).setEncoding("utf8");
        content.on("data", (chunk: string) => {
          text += chunk;
          if (text.length <= longest) return;
          fail(statusCode === 200 ? tooLong() : new HttpStatusError(statusCode, text));
          content.destroy();
        });
        content.once("end", () => (statusCode === 200 ? resolve(text) : reject(new HttpStatusError(statusCode, text))));
        content.on("error", fail);
        response.once("error", reject);
      });
      asked.end(body);
    });
  }
  return ask(true);
}
