/** A bidirectional streaming call. */
import type { ClientHttp2Stream } from "node:http2";
import { EtcdError } from "../cluster.ts";
import { Call, type CallOptions } from "./call.ts";
import type { Connection } from "./connection.ts";
import { encode, type Method } from "./method.ts";
import { responsesOf, frame } from "./request.ts";
import { grpcStatus } from "./status.ts";

export class BidiCall<Request, Response> {
  readonly #call: Call;
  readonly #method: Method<Request, Response>;
  readonly #limit: number;
  readonly #stream: Promise<ClientHttp2Stream>;

  constructor(connection: Connection, method: Method<Request, Response>, options: CallOptions) {
    this.#call = new Call(connection, method.path, options);
    this.#method = method;
    this.#limit = connection.maxMessageBytes;
    this.#stream = this.#call.open();
    // send() and responses() throw the error.
    this.#stream.catch(() => undefined);
  }

  /** Resolves when the next message can be sent. @throws EtcdError. */
  async send(message: Request): Promise<void> {
    const stream = await this.#stream;
    if (this.#call.over || stream.destroyed || stream.writableEnded) throw this.#ended();
    if (stream.write(frame(encode(this.#method.request, message)))) return;
    await new Promise<void>((resolve) => {
      stream.once("drain", resolve);
      stream.once("close", resolve);
    });
  }

  /** Closes the sending side. */
  async end(): Promise<void> {
    (await this.#stream).end();
  }

  /** Cancels the call; responses() throws the status CANCELLED. */
  cancel(): void {
    this.#call.cancel();
  }

  /** Can be read only once. @throws EtcdError when the call does not end with status OK. */
  async *responses(): AsyncGenerator<Response, void, undefined> {
    yield* responsesOf(this.#call, await this.#stream, this.#method.response, this.#limit);
  }

  #ended(): EtcdError {
    return this.#call.outcome ?? new EtcdError("status", "the call is over", grpcStatus.CANCELLED, undefined, false);
  }
}
