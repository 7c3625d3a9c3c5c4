/** The part that unary and streaming calls share: how a call starts, how it is cancelled, and its outcome. */
import type { ClientHttp2Stream, IncomingHttpHeaders } from "node:http2";
import { milliseconds as now } from "../../../base/time/monotonic.ts";
import { EtcdError, failureCodes } from "../cluster.ts";
import type { CallOptions } from "./call-options.ts";
import type { Connection } from "./connection.ts";
import { coded, deadlineError } from "./failure.ts";
import type { Session } from "./session.ts";
import { grpcStatus, statusIn, statusOfHttp, statusOfReset, timeoutHeader, type Status } from "./status.ts";

export type { CallOptions };

/** Error codes and a frame flag of HTTP/2 (RFC 9113). */
const http2Refused = 7;
const http2Cancel = 8;
const endOfStream = 1;

const usualHeaders = [":method", "POST", "content-type", "application/grpc", "user-agent", "quorate", "te", "trailers"];

export class Call {
  readonly #connection: Connection;
  readonly #path: string;
  readonly #options: CallOptions;
  readonly #startedAt: number;
  #cancelTimer: (() => void) | undefined;
  #requestedAt = 0;
  #session: Session | undefined;
  #stream: ClientHttp2Stream | undefined;
  #failure: EtcdError | undefined;
  #status: Status | undefined;
  #streamError: Error | undefined;
  #interrupt: ((error: EtcdError) => void) | undefined;

  /** @param path /package.Service/Method. */
  constructor(connection: Connection, path: string, options: CallOptions) {
    this.#connection = connection;
    this.#path = path;
    this.#options = options;
    this.#startedAt = connection.identityTime.now();
    const { deadline, signal } = options;
    if (deadline === undefined) this.#awaitData();
    else this.#cancelTimer = connection.identityTime.after(deadline, () => this.#expire(deadline));
    if (signal?.aborted === true) this.cancel();
    else signal?.addEventListener("abort", this.cancel, { once: true });
  }

  /** Opens the call's stream and sends the request headers. @throws EtcdError. */
  async open(): Promise<ClientHttp2Stream> {
    if (this.#failure !== undefined) throw this.#failure;
    try {
      this.#session = this.#connection.ready ?? (await this.#interruptible(this.#connection.session()));
      this.#requestedAt = now();
      this.#stream = this.#session.request(this.#headers());
    } catch (error) {
      this.#release();
      throw error instanceof EtcdError ? error : this.#notSent(error);
    }
    this.#stream.on("response", (headers, flags) => this.#respond(headers, flags));
    this.#stream.on("trailers", (trailers) => this.#settle(statusIn(trailers)));
    // `outcome` reports this error; an unhandled 'error' event would end the process.
    this.#stream.on("error", (error) => (this.#streamError = error));
    // When the server has ended the call, nothing more can be sent to it.
    this.#stream.on("end", () => this.#stream?.writableEnded === false && this.#stream.end());
    this.#stream.on("close", () => this.#release());
    return this.#stream;
  }

  /** Whether it is known how the call ended. */
  get over(): boolean {
    return this.#failure !== undefined || this.#status !== undefined;
  }

  /** Why the call failed; undefined when it succeeded. Valid once the stream has ended or closed. */
  get outcome(): EtcdError | undefined {
    if (this.#failure !== undefined) return this.#failure;
    if (this.#status !== undefined) return this.#ofStatus(this.#status);
    const lost = this.#session?.lost(this.#streamError);
    if (lost !== undefined) return lost;
    const reset = this.#stream?.rstCode ?? 0;
    if (reset !== 0) {
      const { code, message } = statusOfReset(reset);
      return new EtcdError("status", message, code, undefined, reset !== http2Refused);
    }
    return new EtcdError("status", "the server ended the call without a status", grpcStatus.UNKNOWN);
  }

  /** Records that a part of the response has arrived, so that the session counts as alive. */
  heard(): void {
    if (this.#options.deadline === undefined && this.#cancelTimer !== undefined) this.#awaitData();
    this.#session?.heard();
  }

  /** For a call that brings much data over a quick link. */
  widenWindow(): void {
    this.#session?.widenWindow();
  }

  #awaitData(): void {
    const { idleMs } = this.#options;
    if (idleMs === undefined) return;
    this.#cancelTimer?.();
    this.#cancelTimer = this.#connection.identityTime.after(idleMs, () =>
      this.fail(new EtcdError("deadline", `no data for ${idleMs / 1000} s`)),
    );
  }

  /** Ends the call with this error and notifies the server. */
  fail(error: EtcdError): void {
    this.#failure ??= error;
    this.#release();
    this.#interrupt?.(error);
    if (this.#stream?.closed === false) this.#stream.close(http2Cancel);
    this.#stream?.destroy();
  }

  #ofStatus({ code, message }: Status): EtcdError | undefined {
    if (code === grpcStatus.OK) return undefined;
    const kind = code === grpcStatus.DEADLINE_EXCEEDED ? "deadline" : "status";
    return new EtcdError(kind, message === "" ? `the server answered with gRPC status ${code}` : message, code);
  }

  #notSent(error: unknown): EtcdError {
    return new EtcdError(
      "unreachable",
      { url: this.#connection.address.url, reason: String(error) },
      undefined,
      error,
      false,
    );
  }

  #interruptible(opening: Promise<Session>): Promise<Session> {
    return new Promise((resolve, reject) => {
      this.#interrupt = reject;
      opening.then(resolve, reject);
    });
  }

  /** Names and values in turn, which Node takes with half the work of an object. */
  #headers(): string[] {
    const { deadline, metadata } = this.#options;
    const headers = [":path", this.#path, ...usualHeaders];
    if (deadline !== undefined)
      headers.push("grpc-timeout", timeoutHeader(deadline - (this.#connection.identityTime.now() - this.#startedAt)));
    return metadata === undefined ? headers : headers.concat(...Object.entries(metadata));
  }

  #respond(headers: IncomingHttpHeaders, flags: number): void {
    this.heard();
    const status = statusIn(headers);
    const http = Number(headers[":status"] ?? 0);
    if (status !== undefined) this.#settle(status);
    else if (http !== 200) this.#reject(statusOfHttp(http));
    else if (headers["content-type"] === undefined && (flags & endOfStream) !== 0) {
      // With TLS, etcd serves gRPC through Go's HTTP server, which answers so for a call that grpc-go has dropped.
      const message = "the server ended the call without an answer, as etcd does when it stops";
      this.#reject({ code: grpcStatus.UNAVAILABLE, message });
    } else if (headers["content-type"]?.startsWith("application/grpc") !== true) {
      this.#reject({ code: grpcStatus.UNKNOWN, message: "the server does not speak gRPC" });
    } else if ((flags & endOfStream) !== 0) {
      this.#reject({ code: grpcStatus.UNKNOWN, message: "the server sent headers only" });
    }
  }

  /** Ends the call, because the response is not gRPC and its body must not be parsed as such. */
  #reject({ code, message }: Status): void {
    // A balancer in front of etcd answers so while it has no member to pass the call to.
    const cause = code === grpcStatus.UNAVAILABLE ? undefined : coded(failureCodes.notEtcd);
    this.fail(new EtcdError("status", { url: this.#connection.address.url, reason: message }, code, cause));
  }

  #settle(status: Status | undefined): void {
    this.heard();
    this.#status ??= status;
  }

  #expire(deadline: number): void {
    const sent = this.#stream !== undefined;
    this.fail(deadlineError(this.#connection.address, deadline, sent));
    // Nothing has arrived since the request was sent: probe the server before more calls use this session.
    if (this.#session !== undefined && this.#session.heardAt <= this.#requestedAt) void this.#session.probe();
  }

  /** Notifies the server; the call ends with status CANCELLED. */
  readonly cancel = (): void => {
    const sent = this.#stream !== undefined;
    this.fail(
      new EtcdError("status", "the call was cancelled", grpcStatus.CANCELLED, this.#options.signal?.reason, sent),
    );
  };

  #release(): void {
    this.#cancelTimer?.();
    this.#cancelTimer = undefined;
    this.#options.signal?.removeEventListener("abort", this.cancel);
  }
}
