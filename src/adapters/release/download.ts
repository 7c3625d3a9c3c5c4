/** Downloads over HTTP: short texts, and large files, which are resumed after a broken connection. */
import { createWriteStream } from "node:fs";
import { stat } from "node:fs/promises";
import { pipeline } from "node:stream/promises";
import { setTimeout as delay } from "node:timers/promises";
import { QuorateError } from "../../base/errors/errors.ts";
import { once } from "node:events";
import { connect } from "node:net";
import type { Environment } from "../http/proxies.ts";
import { reasonOf, sendRequest, withoutLogin, type HttpRequest, type HttpResponse } from "../http/request.ts";

export interface DownloadLimits {
  /** Maximum size of a file in bytes. */
  readonly bytes: number;
  /** Milliseconds without any data after which the connection counts as broken. */
  readonly stall: number;
  /** Maximum number of attempts. Each resumes where the last one stopped. */
  readonly attempts: number;
  /** Milliseconds before the second attempt at a busy site; each further pause is twice as long. By default none. */
  readonly pause?: number;
}

const usual: DownloadLimits = { bytes: 1 << 29, stall: 30_000, attempts: 4, pause: 1_000 };

const mostTextBytes = 1 << 20;

const requestFor = (url: string, { stall }: DownloadLimits, environment: Environment): HttpRequest => ({
  url,
  environment,
  timeoutMs: stall,
  timeoutMessage: `no data received for ${stall / 1000} s`,
  redirects: 20,
  headers: { "accept-encoding": "identity" },
});

const busyStatuses: readonly number[] = [408, 429, 500, 502, 503, 504];
const longestPauseMs = 30_000;

/** An answer after which the same request may succeed. */
class Busy extends Error {
  /** What the site asks for with Retry-After. */
  readonly pauseMs: number;

  constructor({ statusCode, headers }: HttpResponse) {
    super(`it answered ${statusCode}`);
    this.pauseMs = 1_000 * (Number(headers["retry-after"]) || 0);
  }
}

function demandFile(url: string, response: HttpResponse): void {
  const { statusCode } = response;
  if (busyStatuses.includes(statusCode)) throw new Busy(response);
  if (statusCode >= 300)
    throw unreachable(url, statusCode === 404 ? "there is no such file" : `it answered ${statusCode}`);
}

/** @param isPassing whether another attempt follows this failure of the connection */
async function withAttempts<T>(
  { url, environment }: HttpRequest,
  { attempts, pause = 0 }: DownloadLimits,
  isPassing: (error: unknown) => boolean,
  send: () => Promise<T>,
): Promise<T> {
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await send();
    } catch (error) {
      if (error instanceof QuorateError) throw error;
      const isBusy = error instanceof Busy;
      if (attempt >= attempts || !(isBusy || isPassing(error)))
        throw unreachable(url, reasonOf(error, url, environment));
      if (isBusy) await delay(Math.min(Math.max(error.pauseMs, pause * 2 ** (attempt - 1)), longestPauseMs));
    }
  }
}

/** A site that cannot be reached at all must not delay the next source. */
const isCutOff = (error: unknown): boolean =>
  error instanceof Error && "code" in error && (error.code === "ECONNRESET" || error.code === "UND_ERR_SOCKET");

/** A text of at most 1 MiB; undefined when there is no such file (404). @throws QuorateError E_RELEASE_UNREACHABLE */
export async function fetchText(
  url: string,
  limits: DownloadLimits = usual,
  environment: Environment = process.env,
): Promise<string | undefined> {
  const request: HttpRequest = {
    ...requestFor(url, limits, environment),
    timeoutMessage: `no complete answer within ${limits.stall / 1000} s`,
  };
  return withAttempts(request, limits, isCutOff, () =>
    sendRequest(request, async (response) => {
      if (response.statusCode === 404) return undefined;
      demandFile(url, response);
      const chunks: Uint8Array[] = [];
      let bytes = 0;
      for await (const chunk of response.body as AsyncIterable<Uint8Array>) {
        bytes += chunk.length;
        if (bytes > mostTextBytes) throw unreachable(url, "its answer is larger than 1 MiB");
        chunks.push(chunk);
      }
      return new TextDecoder().decode(Buffer.concat(chunks));
    }),
  );
}

type Progress = (done: number, total: number | undefined) => void;

/**
 * Downloads to a file, whose digest must be checked afterwards.
 * @param progress gets the bytes downloaded and the total (undefined when the server does not report it).
 * @throws QuorateError E_RELEASE_UNREACHABLE
 */
export async function downloadTo(
  file: string,
  url: string,
  progress: Progress,
  limits: DownloadLimits = usual,
  environment: Environment = process.env,
): Promise<void> {
  const request = requestFor(url, limits, environment);
  const isPassing = (): boolean => true;
  await withAttempts(request, limits, isPassing, () => append(file, request, progress, limits));
}

async function append(file: string, request: HttpRequest, progress: Progress, limits: DownloadLimits): Promise<void> {
  const { url } = request;
  const have = await stat(file).then(
    ({ size }) => size,
    () => 0,
  );
  const rest = { ...request, headers: { ...request.headers, ...(have > 0 && { range: `bytes=${have}-` }) } };
  await sendRequest(rest, async (response, extend) => {
    demandFile(url, response);
    const { statusCode, headers, body } = response;
    const continues = statusCode === 206;
    let done = continues ? have : 0;
    const length = headers["content-length"];
    const total = length === undefined ? undefined : done + Number(length);
    const demandSize = (bytes: number): void => {
      if (bytes > limits.bytes) throw unreachable(url, `the file is larger than ${limits.bytes} bytes`);
    };
    demandSize(total ?? 0);
    const counted = async function* (chunks: AsyncIterable<Uint8Array>): AsyncIterable<Uint8Array> {
      for await (const chunk of chunks) {
        extend();
        done += chunk.length;
        demandSize(done);
        progress(done, total);
        yield chunk;
      }
    };
    await pipeline(counted(body), createWriteStream(file, { flags: continues ? "a" : "w" }));
    if (total !== undefined && done < total) throw new Error("the connection ended early");
  });
}

function unreachable(url: string, why: string): QuorateError {
  const where = withoutLogin(url);
  return new QuorateError("E_RELEASE_UNREACHABLE", `${where} cannot be fetched: ${why}`, { where, found: why });
}

/**
 * @param timeoutMs for name resolution and the TCP connection together
 * @throws QuorateError E_RELEASE_UNREACHABLE
 */
export async function reach(base: string, timeoutMs = 3_000): Promise<void> {
  const { hostname, port, protocol, host } = new URL(base);
  const usualPort = protocol === "http:" ? 80 : 443;
  const socket = connect({ host: hostname.replace(/^\[|\]$/g, ""), port: port === "" ? usualPort : Number(port) });
  try {
    await once(socket, "connect", { signal: AbortSignal.timeout(timeoutMs) });
  } catch (error) {
    const { name, code, message } = error as NodeJS.ErrnoException;
    const isUnknown = code === "ENOTFOUND" || code === "EAI_AGAIN";
    const reason = isUnknown ? "its name cannot be resolved" : (code ?? message);
    const why = name === "AbortError" ? `no answer within ${timeoutMs / 1000} s` : reason;
    throw new QuorateError("E_RELEASE_UNREACHABLE", `${host} cannot be reached: ${why}`, {
      where: withoutLogin(base),
      found: why,
    });
  } finally {
    socket.destroy();
  }
}
