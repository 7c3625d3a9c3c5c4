/**
 * Reads a stream of responses that only carry bytes, such as a snapshot, in large blocks. etcd sends 32 kB in a
 * message, and passing each through promises would cost more than receiving it.
 */
import type { ClientHttp2Stream } from "node:http2";
import { finished } from "node:stream";
import { milliseconds as now } from "../../../base/time/monotonic.ts";
import { EtcdError } from "../cluster.ts";
import { Call, type CallOptions } from "./call.ts";
import type { Connection } from "./connection.ts";
import { decode, encode, type Method } from "./method.ts";
import { demandCompleteEnd, frame, Unframer } from "./request.ts";

const blockBytes = 1 << 20;
/** With so many blocks unread, flow control stops the server. */
const mostWaitingBlocks = 2;
/** On a slow link, a block is passed on in parts, so that progress and timeouts see its bytes. */
const longestHoldMs = 100;
/** A link that brings so much so soon gets the wide window. On a slower one, other calls would wait behind it. */
const quickLink = { bytes: 512 << 10, ms: 250 };

/**
 * Like `serverStream`, but yields what the responses carry, cut anew. The caller may keep each block.
 * @throws EtcdError, also after the first bytes.
 */
export async function* byteStream<Request, Response>(
  connection: Connection,
  method: Method<Request, Response> & { readonly bytesOf: (response: Response) => Uint8Array },
  request: Request,
  options: CallOptions,
): AsyncGenerator<Uint8Array, void, undefined> {
  const call = new Call(connection, method.path, options);
  const stream = await call.open();
  stream.end(frame(encode(method.request, request)));
  const unframer = new Unframer(connection.maxMessageBytes, { reusesMemory: true });
  const blocks = new Blocks(call, stream);
  stream.on("data", (chunk: Buffer) => {
    try {
      for (const message of unframer.push(chunk)) blocks.add(method.bytesOf(decode(method.response, message)));
    } catch (error) {
      call.fail(error instanceof EtcdError ? error : new EtcdError("status", String(error), undefined, error));
    }
  });
  try {
    for (let block = await blocks.next(); block !== undefined; block = await blocks.next()) yield block;
  } finally {
    if (!blocks.hasEnded) call.cancel();
  }
  demandCompleteEnd(call, unframer);
}

/** Collects the bytes of one call. */
class Blocks {
  hasEnded = false;
  readonly #call: Call;
  readonly #stream: ClientHttp2Stream;
  readonly #waiting: Uint8Array[] = [];
  #block = Buffer.allocUnsafe(blockBytes);
  #filled = 0;
  #passed = 0;
  #holding: NodeJS.Timeout | undefined;
  #wake: (() => void) | undefined;
  /** The bytes since a time; undefined until the first have come. */
  #pace: { bytes: number; readonly since: number } | undefined;

  constructor(call: Call, stream: ClientHttp2Stream) {
    this.#call = call;
    this.#stream = stream;
    // The call's outcome says more than the stream's error.
    finished(stream, { writable: false }, () => {
      this.hasEnded = true;
      this.#pass();
    });
  }

  add(bytes: Uint8Array): void {
    for (let at = 0; at < bytes.length;) {
      const piece = bytes.subarray(at, at + blockBytes - this.#filled);
      this.#block.set(piece, this.#filled);
      this.#filled += piece.length;
      at += piece.length;
      if (this.#filled === blockBytes) this.#pass();
    }
    if (this.#pace === undefined) this.#pass();
    else this.#holding ??= setTimeout(() => this.#pass(), longestHoldMs);
    this.#notePace(bytes.length);
  }

  /** @returns undefined when the stream has ended, for whatever reason */
  async next(): Promise<Uint8Array | undefined> {
    while (this.#waiting.length === 0 && !this.hasEnded) await new Promise<void>((wake) => (this.#wake = wake));
    const block = this.#waiting.shift();
    if (block !== undefined) this.#call.heard();
    if (this.#waiting.length < mostWaitingBlocks) this.#stream.resume();
    return block;
  }

  /** The rest of a block that is passed on in parts is still filled, so later blocks begin at whole pages. */
  #pass(): void {
    clearTimeout(this.#holding);
    this.#holding = undefined;
    if (this.#filled > this.#passed) this.#waiting.push(this.#block.subarray(this.#passed, this.#filled));
    this.#passed = this.#filled;
    if (this.#filled === blockBytes) {
      this.#block = Buffer.allocUnsafe(blockBytes);
      this.#filled = 0;
      this.#passed = 0;
    }
    if (this.#waiting.length >= mostWaitingBlocks) this.#stream.pause();
    this.#wake?.();
  }

  #notePace(bytes: number): void {
    const pace = (this.#pace ??= { bytes: 0, since: now() });
    pace.bytes += bytes;
    if (pace.bytes < quickLink.bytes) return;
    if (now() - pace.since < quickLink.ms) this.#call.widenWindow();
    this.#pace = { bytes: 0, since: now() };
  }
}
