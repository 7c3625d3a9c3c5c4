/** One HTTP/2 session to one endpoint. It carries calls and detects a server that no longer responds. */
import type { ClientHttp2Session, ClientHttp2Stream } from "node:http2";
import { milliseconds as now } from "../../../base/time/monotonic.ts";
import { EtcdError } from "../cluster.ts";
import type { Address } from "./address.ts";
import { lostConnection } from "./failure.ts";

/** Milliseconds. */
export interface Timeouts {
  /** From the first SYN to the server's first HTTP/2 frame. Callers that wait for it have their own deadlines. */
  readonly connect: number;
  /** Time without any data from the server after which it is probed. */
  readonly keepalive: number;
  /** Time for the response to such a probe. */
  readonly answer: number;
}

export const defaultTimeoutMs: Timeouts = { connect: 5000, keepalive: 6000, answer: 6000 };

/** Milliseconds for a probe before a call. Short, because a new connection can carry the call instead. */
const probeMs = 1500;

/**
 * Flow control: bytes that the server may send before they are read. A call gets no more than its window in a round
 * trip, so the wide one fills 2 Gbit/s at 50 ms. The usual one keeps the memory of unread watches small.
 */
export const windowBytes = { usualCall: 1 << 20, wideCall: 16 << 20, connection: 32 << 20 } as const;

export class Session {
  readonly #http2: ClientHttp2Session;
  readonly #address: Address;
  readonly #timeouts: Timeouts;
  #usable = true;
  #isWide = false;
  #open = 0;
  #heardAt = now();
  #keepalive: NodeJS.Timeout | undefined;
  #probe: Promise<void> | undefined;
  #failure: EtcdError | undefined;

  constructor(http2: ClientHttp2Session, address: Address, timeouts: Timeouts) {
    this.#http2 = http2;
    this.#address = address;
    this.#timeouts = timeouts;
    http2.on("error", (error) => this.#lose(error));
    http2.on("goaway", () => (this.#usable = false));
    http2.on("close", () => this.#lose(undefined));
    // An idle session does not keep the process alive.
    http2.unref();
  }

  /** Whether new calls can use this session. */
  get usable(): boolean {
    return this.#usable && !this.#http2.closed && !this.#http2.destroyed;
  }

  /** Why the session broke; undefined while it works. Streams fail before their session, so they supply the reason. */
  lost(streamError: Error | undefined): EtcdError | undefined {
    if (this.#http2.destroyed) this.#failure ??= lostConnection(this.#address.url, streamError);
    return this.#failure;
  }

  /** Monotonic time in milliseconds at which the server last responded. */
  get heardAt(): number {
    return this.#heardAt;
  }

  heard(): void {
    this.#heardAt = now();
  }

  /** True when the server has been silent for longer than the keepalive time and may be unreachable. */
  get stale(): boolean {
    return now() - this.#heardAt > this.#timeouts.keepalive;
  }

  request(headers: string[]): ClientHttp2Stream {
    const stream = this.#http2.request(headers);
    this.#open += 1;
    if (this.#open === 1) {
      this.#http2.ref();
      this.#keepalive = setInterval(() => this.#keepAlive(), this.#timeouts.keepalive);
    }
    return stream.on("close", this.#onStreamClosed);
  }

  readonly #onStreamClosed = (): void => {
    this.#open -= 1;
    if (this.#open > 0) return;
    clearInterval(this.#keepalive);
    this.#http2.unref();
  };

  /** HTTP/2 has one setting for all calls of a session, also for those that are open (RFC 9113, 6.9.2). */
  widenWindow(): void {
    if (this.#isWide || this.#http2.destroyed) return;
    this.#isWide = true;
    this.#http2.settings({ initialWindowSize: windowBytes.wideCall });
  }

  #keepAlive(): void {
    if (this.stale) void this.probe(this.#timeouts.answer);
  }

  /**
   * Probes the server, and ends the session when it does not respond. Concurrent callers share one probe. Resolves in
   * either case; check `usable` afterwards. The probe is an empty SETTINGS frame, which must be acknowledged at once
   * (RFC 9113, 6.5.3). gRPC servers close connections that send too many PINGs, and allow even fewer while no call is
   * open.
   */
  probe(milliseconds = Math.min(probeMs, this.#timeouts.connect)): Promise<void> {
    this.#probe ??= new Promise<void>((resolve) => {
      const timer = setTimeout(() => {
        this.#lose(new Error(`no sign of life within ${milliseconds} ms`));
        resolve();
      }, milliseconds);
      const answered = (error: Error | null): void => {
        clearTimeout(timer);
        if (error === null) this.heard();
        resolve();
      };
      try {
        this.#http2.settings({}, answered);
      } catch (error) {
        this.#lose(error);
        answered(new Error("not sent"));
      }
    }).finally(() => (this.#probe = undefined));
    return this.#probe;
  }

  #lose(error: unknown): void {
    this.#usable = false;
    clearInterval(this.#keepalive);
    this.#failure ??= lostConnection(this.#address.url, error);
    if (!this.#http2.destroyed) this.#http2.destroy();
  }

  /** Ends the session at once; open calls fail. */
  close(): void {
    this.#lose(new Error("closed by this side"));
  }
}
