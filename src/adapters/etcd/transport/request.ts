/** Sends one request and reads one response or a stream of responses. */
import type { ClientHttp2Stream } from "node:http2";
import { asEtcdError, EtcdError } from "../cluster.ts";
import { Call, type CallOptions } from "./call.ts";
import type { Connection } from "./connection.ts";
import { decode, encode, type Codec, type Method } from "./method.ts";
import { grpcStatus } from "./status.ts";

/** @throws EtcdError. Never retries. */
export async function unary<Request, Response>(
  connection: Connection,
  method: Method<Request, Response>,
  request: Request,
  options: CallOptions,
): Promise<Response> {
  const call = new Call(connection, method.path, options);
  const stream = await call.open();
  const unframer = new Unframer(connection.maxMessageBytes);
  const messages: Buffer[] = [];
  // Events cost a third of what iterating over the stream does, and writing keys takes one call for each.
  await new Promise<void>((resolve) => {
    stream.on("data", (chunk: Buffer) => {
      call.heard();
      try {
        messages.push(...unframer.push(chunk));
      } catch (error) {
        call.fail(asEtcdError(error));
      }
    });
    stream.on("end", resolve);
    stream.on("close", () => {
      // Node frees a stream only in a full collection, and with it all that its listeners refer to.
      stream.removeAllListeners();
      resolve();
    });
    stream.end(frame(encode(method.request, request)));
  });
  demandCompleteEnd(call, unframer);
  const [message] = messages;
  if (message !== undefined && messages.length === 1) return decode(method.response, message);
  throw new EtcdError("status", `the server sent ${messages.length} messages instead of one`, grpcStatus.INTERNAL);
}

/**
 * While the caller does not read, flow control stops the server. Leaving the loop early cancels the call.
 * @throws EtcdError, also after the first responses.
 */
export async function* serverStream<Request, Response>(
  connection: Connection,
  method: Method<Request, Response>,
  request: Request,
  options: CallOptions,
): AsyncGenerator<Response, void, undefined> {
  const call = new Call(connection, method.path, options);
  const stream = await call.open();
  stream.end(frame(encode(method.request, request)));
  yield* responsesOf(call, stream, method.response, connection.maxMessageBytes);
}

/** @throws EtcdError when the call does not end with status OK. */
export async function* responsesOf<Response>(
  call: Call,
  stream: ClientHttp2Stream,
  codec: Codec<Response>,
  maxMessageBytes: number,
): AsyncGenerator<Response, void, undefined> {
  const unframer = new Unframer(maxMessageBytes);
  let over = false;
  try {
    for await (const chunk of stream as AsyncIterable<Buffer>) {
      call.heard();
      for (const message of unframer.push(chunk)) yield decode(codec, message);
    }
    over = true;
  } catch (error) {
    over = true;
    // Any other error comes from the stream; the call's outcome, thrown below, says more.
    if (error instanceof EtcdError) call.fail(error);
  } finally {
    if (!over) call.cancel();
  }
  demandCompleteEnd(call, unframer);
}

/** @throws EtcdError when the call, whose stream has ended, has failed or ends within a message. */
export function demandCompleteEnd(call: Call, unframer: Unframer): void {
  if (call.outcome !== undefined) throw call.outcome;
  if (!unframer.empty) throw new EtcdError("status", "the last message was cut off", grpcStatus.INTERNAL);
}

const prefixBytes = 5;

/** A message with its prefix, uncompressed. */
export function frame(message: Uint8Array): Buffer {
  const framed = Buffer.allocUnsafe(prefixBytes + message.length);
  framed[0] = 0;
  framed.writeUInt32BE(message.length, 1);
  framed.set(message, prefixBytes);
  return framed;
}

/** Splits incoming chunks into messages. Chunks are joined only when a length prefix or a whole message has arrived. */
export class Unframer {
  readonly #limit: number;
  #chunks: Buffer[] = [];
  #held = 0;
  #needed = prefixBytes;
  /** Where chunks are joined; undefined when each message gets memory of its own. */
  #reused: Buffer | undefined;

  /**
   * @param limit largest message in bytes that is accepted.
   * @param reusesMemory a message is valid only until the next chunk is pushed.
   */
  constructor(limit: number, { reusesMemory = false } = {}) {
    this.#limit = limit;
    this.#reused = reusesMemory ? Buffer.alloc(0) : undefined;
  }

  /** True when no partial message is left. */
  get empty(): boolean {
    return this.#held === 0;
  }

  /** @throws EtcdError with status RESOURCE_EXHAUSTED or INTERNAL. */
  push(chunk: Buffer): Buffer[] {
    this.#chunks.push(chunk);
    this.#held += chunk.length;
    const messages: Buffer[] = [];
    while (this.#held >= this.#needed) {
      const joined = this.#chunks.length === 1 ? (this.#chunks[0] as Buffer) : this.#join();
      this.#needed = prefixBytes + this.#lengthOf(joined);
      if (joined.length < this.#needed) {
        this.#chunks = [joined];
        break;
      }
      messages.push(joined.subarray(prefixBytes, this.#needed));
      const rest = joined.subarray(this.#needed);
      this.#chunks = rest.length === 0 ? [] : [rest];
      this.#held = rest.length;
      this.#needed = prefixBytes;
    }
    return messages;
  }

  /** Only the first chunk can lie in the reused memory, and it is moved before the others overwrite it. */
  #join(): Buffer {
    if (this.#reused === undefined) return Buffer.concat(this.#chunks);
    if (this.#reused.length < this.#held) this.#reused = Buffer.allocUnsafe(2 * this.#held);
    let end = 0;
    for (const chunk of this.#chunks) end += chunk.copy(this.#reused, end);
    return this.#reused.subarray(0, end);
  }

  #lengthOf(prefixed: Buffer): number {
    if (prefixed[0] !== 0) throw new EtcdError("status", "the server sent a compressed message", grpcStatus.INTERNAL);
    const length = prefixed.readUInt32BE(1);
    if (length > this.#limit) {
      const message = `the server sent a message of ${length} bytes; at most ${this.#limit} are accepted`;
      throw new EtcdError("status", message, grpcStatus.RESOURCE_EXHAUSTED);
    }
    return length;
  }
}
