/** Downloads over HTTP: short texts, and large files, which are resumed after a broken connection. */
import { createWriteStream } from "node:fs";
import { stat } from "node:fs/promises";
import { pipeline } from "node:stream/promises";
import { QuorateError } from "../../base/errors/errors.js";
import { once } from "node:events";
import { connect } from "node:net";

export interface DownloadLimits {
  /** Maximum size of a file in bytes. */
  readonly bytes: number;
  /** Milliseconds without any data after which the connection counts as broken. */
  readonly stall: number;
  /** Maximum number of attempts. Each resumes where the last one stopped. */
  readonly attempts: number;
}

const usual: DownloadLimits = { bytes: 1 << 29, stall: 30_000, attempts: 4 };

/** A text of at most 1 MiB; undefined when there is no such file (404). @throws QuorateError E_RELEASE_UNREACHABLE */
export async function fetchText(url: string, limits: DownloadLimits = usual): Promise<string | undefined> {
  try {
    const response = await fetch(url, { signal: AbortSignal.timeout(limits.stall) });
    if (response.status === 404) return undefined;
    if (!response.ok) throw unreachable(url, `it answered ${response.status} ${response.statusText}`.trim());
    const text = await response.text();
    if (text.length > 1 << 20) throw unreachable(url, "its answer is larger than 1 MiB");
    return text;
  } catch (error) {
    throw error instanceof QuorateError ? error : unreachable(url, wordsOf(error));
  }
}

type Progress = (done: number, total: number | undefined) => void;

/**
 * Downloads to a file, whose digest must be checked afterwards.
 * @param progress gets the bytes downloaded and the total (undefined when the server does not report it).
 * @throws QuorateError E_RELEASE_UNREACHABLE
 */
export async function downloadTo(file: string, url: string, progress: Progress, limits = usual): Promise<void> {
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await append(file, url, progress, limits);
    } catch (error) {
      if (error instanceof QuorateError) throw error;
      if (attempt >= limits.attempts) throw unreachable(url, wordsOf(error));
    }
  }
}

async function append(file: string, url: string, progress: Progress, limits: DownloadLimits): Promise<void> {
  const stalled = new AbortController();
  const timer = setTimeout(
    () => stalled.abort(new Error(`no data received for ${limits.stall / 1000} s`)),
    limits.stall,
  );
  try {
    const have = await stat(file).then(
      ({ size }) => size,
      () => 0,
    );
    const headers = { "accept-encoding": "identity", ...(have > 0 && { range: `bytes=${have}-` }) };
    const response = await fetch(url, { headers, signal: stalled.signal });
    if (!response.ok || response.body === null)
      throw unreachable(url, response.status === 404 ? "there is no such file" : `it answered ${response.status}`);
    const continues = response.status === 206;
    let done = continues ? have : 0;
    const length = response.headers.get("content-length");
    const total = length === null ? undefined : done + Number(length);
    const demandSize = (bytes: number): void => {
      if (bytes > limits.bytes) throw unreachable(url, `the file is larger than ${limits.bytes} bytes`);
    };
    demandSize(total ?? 0);
    const counted = async function* (chunks: AsyncIterable<Uint8Array>): AsyncIterable<Uint8Array> {
      for await (const chunk of chunks) {
        timer.refresh();
        done += chunk.length;
        demandSize(done);
        progress(done, total);
        yield chunk;
      }
    };
    const written = createWriteStream(file, { flags: continues ? "a" : "w" });
    await pipeline(response.body, counted, written, { signal: stalled.signal });
    if (total !== undefined && done < total) throw new Error("the connection ended early");
  } catch (error) {
    throw stalled.signal.aborted && !(error instanceof QuorateError) ? stalled.signal.reason : error;
  } finally {
    clearTimeout(timer);
  }
}

function wordsOf(error: unknown): string {
  const cause = error instanceof Error && error.cause instanceof Error ? error.cause : error;
  if (!(cause instanceof Error)) return String(cause);
  return (cause as NodeJS.ErrnoException).code ?? cause.message;
}

const unreachable = (url: string, why: string): QuorateError =>
  new QuorateError("E_RELEASE_UNREACHABLE", `${url} cannot be fetched: ${why}`, { where: url, found: why });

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
    throw new QuorateError("E_RELEASE_UNREACHABLE", `${host} cannot be reached: ${why}`, { where: base, found: why });
  } finally {
    socket.destroy();
  }
}
