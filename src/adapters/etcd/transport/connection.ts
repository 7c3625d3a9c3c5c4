/** All calls to one endpoint share one HTTP/2 session. A call opens a new session when the old one is unusable. */
import { connect, type ClientHttp2Session } from "node:http2";
import type { Socket } from "node:net";
import { isAbsolute } from "node:path";
import { setImmediate as nextTurn, setTimeout as pause } from "node:timers/promises";
import type { TLSSocket } from "node:tls";
import { EtcdError, type Through } from "../cluster.ts";
import { parseAddress, type Address } from "./address.ts";
import { dial, mayDialAgain, readyEvent, type TlsMaterial } from "./dial.ts";
import { afterHandshake, closedEarly, connectFailure, deadlineError, notSent } from "./failure.ts";
import { IdentityTime } from "./identity-time.ts";
import { firstSession } from "./redial.ts";
import { defaultTimeoutMs, Session, windowBytes, type Timeouts } from "./session.ts";

export interface ConnectionOptions {
  /** Called for each new session, to use renewed certificates; undefined: no certificate, the system's CAs. */
  readonly tls: () => Promise<TlsMaterial | undefined>;
  /** For endpoints that cannot be reached over the network. */
  readonly through?: Through | undefined;
  readonly timeouts?: Partial<Timeouts>;
  /** The URL may be a balancer's, so one failed connection shows nothing. */
  readonly mayBeBalanced?: boolean | undefined;
  /** Largest message in bytes that is accepted from the server; 256 MiB by default. */
  readonly maxMessageBytes?: number;
}

/** From the closing of a forward's port until its process is seen to have ended. */
const forwardEndsMs = 250;

export class Connection {
  readonly address: Address;
  readonly maxMessageBytes: number;
  /** Deadlines of calls are measured with it. */
  readonly identityTime = new IdentityTime();
  readonly #tls: ConnectionOptions["tls"];
  readonly #through: Through | undefined;
  readonly #timeouts: Timeouts;
  readonly #mayBeBalanced: boolean;
  #session: Session | undefined;
  readonly #retired: Session[] = [];
  #opening: Promise<Session> | undefined;
  readonly #closing = new AbortController();

  /** @throws TypeError when url is not an http or https URL. */
  constructor(url: string, options: ConnectionOptions) {
    this.address = parseAddress(url);
    this.maxMessageBytes = options.maxMessageBytes ?? 256 << 20;
    this.#tls = options.tls;
    this.#through = options.through;
    this.#timeouts = { ...defaultTimeoutMs, ...options.timeouts };
    this.#mayBeBalanced = options.mayBeBalanced ?? false;
  }

  /**
   * A usable session: the current one, which is probed after a long silence, or a new one.
   * @throws EtcdError with `sent` false.
   */
  async session(): Promise<Session> {
    if (this.#session?.stale === true && this.#session.usable) await this.#session.probe();
    if (this.#session?.usable === true) return this.#session;
    if (this.#closing.signal.aborted) throw this.#closedError();
    this.#opening ??= this.#open().finally(() => (this.#opening = undefined));
    return this.#opening;
  }

  /** The session that can carry a call without waiting; undefined when session() has to be awaited. */
  get ready(): Session | undefined {
    return this.#session?.usable === true && !this.#session.stale ? this.#session : undefined;
  }

  /**
   * Waits for a session for at most `deadline` milliseconds.
   * @returns milliseconds of the deadline that are left for a call, at least 1
   * @throws EtcdError with `sent` false.
   */
  async established(deadline: number): Promise<number> {
    if (this.ready !== undefined) return deadline;
    const time = this.identityTime;
    const begin = time.now();
    await new Promise((resolve, reject) => {
      const cancel = time.after(deadline, () => reject(deadlineError(this.address, deadline, false)));
      this.session().finally(cancel).then(resolve, reject);
    });
    return Math.max(1, deadline - (time.now() - begin));
  }

  async #open(): Promise<Session> {
    const material = this.address.secure ? await this.#material() : undefined;
    const path = await this.#path();
    const session = await this.#openBy(path, material).catch(async (error: unknown) => {
      const other = await this.#pathAfter(path);
      if (other === path) throw error;
      return this.#openBy(other, material);
    });
    if (this.#closing.signal.aborted) {
      session.close();
      throw this.#closedError();
    }
    this.#session = session;
    return session;
  }

  #openBy(path: string | undefined, material: TlsMaterial | undefined): Promise<Session> {
    const request = { address: this.address, material, timeouts: this.#timeouts, path };
    const open = (signal: AbortSignal): Promise<Session> => openSession({ ...request, signal });
    const { signal } = this.#closing;
    return this.#mayBeBalanced ? firstSession(open, signal) : open(signal);
  }

  /** kubectl ends a forward when any of its connections breaks. The next one has another port. */
  async #pathAfter(failed: string | undefined): Promise<string | undefined> {
    if (failed === undefined || isAbsolute(failed) || this.#closing.signal.aborted) return failed;
    await pause(forwardEndsMs);
    return this.#path();
  }

  async #path(): Promise<string | undefined> {
    try {
      return await this.#through?.(this.address, true);
    } catch (error) {
      const kind = (error as NodeJS.ErrnoException).code === "ECONNREFUSED" ? "refused" : "unreachable";
      throw notSent(kind, { url: this.address.url, reason: (error as Error).message }, error);
    }
  }

  async #material(): Promise<TlsMaterial | undefined> {
    try {
      return await this.identityTime.measure(this.#tls);
    } catch (error) {
      throw notSent("tls", { url: this.address.url, reason: `no certificates: ${(error as Error).message}` }, error);
    }
  }

  #closedError(): EtcdError {
    return notSent("unreachable", { url: this.address.url, reason: "this client was closed" });
  }

  /** Later calls get a new session. The present one stays open for the calls that it carries. */
  retire(): void {
    if (this.#session !== undefined) this.#retired.push(this.#session);
    this.#session = undefined;
  }

  /** Closes the connection: open calls and all later ones fail. */
  async close(): Promise<void> {
    this.#closing.abort();
    this.retire();
    // An answer is delivered while Node still reads from its session. Destroying that now can corrupt Node's heap.
    if (this.#retired.length > 0) await nextTurn();
    for (const session of this.#retired.splice(0)) session.close();
    await this.#opening?.catch(() => undefined);
  }
}

/** With HTTP/2's usual 16 kB, etcd would cut each message of a snapshot into three frames. */
const maxFrameSize = 1 << 20;

interface SessionRequest {
  readonly address: Address;
  readonly material: TlsMaterial | undefined;
  readonly timeouts: Timeouts;
  /** Local socket that forwards to the address, used instead of the network. */
  readonly path: string | undefined;
  /** Aborts the attempt. */
  readonly signal: AbortSignal;
}

/**
 * Resolves at the server's first HTTP/2 frame. No request is sent before that, so after a failure here a call is known
 * not to have been sent.
 * @throws EtcdError of kind refused, unreachable or tls, with `sent` false.
 */
function openSession(request: SessionRequest, isFirst = true): Promise<Session> {
  const { address, material, timeouts, path, signal } = request;
  return new Promise((resolve, reject) => {
    let socket: Socket;
    try {
      socket = dial(address, material, "h2", path);
    } catch (error) {
      reject(notSent("tls", { url: address.url, reason: (error as Error).message }, error));
      return;
    }
    let session: ClientHttp2Session | undefined;
    let done = false;
    const end = (): void => {
      done = true;
      clearTimeout(timer);
      signal.removeEventListener("abort", closed);
    };
    const hasShownCertificate = (): boolean =>
      session !== undefined && address.secure && material?.cert !== undefined && !signal.aborted;
    const fail = (error: unknown): void => {
      if (done) return;
      end();
      session?.destroy();
      socket.destroy();
      if (isFirst && mayDialAgain(error)) resolve(openSession(request, false));
      else reject(connectFailure(address.url, hasShownCertificate() ? afterHandshake(error) : error));
    };
    const timer = setTimeout(() => {
      fail(notSent("unreachable", { url: address.url, reason: `no connection within ${timeouts.connect} ms` }));
    }, timeouts.connect);
    const closed = (): void => fail(closedEarly());
    signal.addEventListener("abort", closed);
    if (signal.aborted) closed();
    socket.once("error", fail);
    socket.once("close", closed);
    socket.once(readyEvent(address), () => {
      if (done) return;
      if (address.secure && (socket as TLSSocket).alpnProtocol !== "h2") {
        fail(notSent("tls", { url: address.url, reason: "the server does not offer HTTP/2" }));
        return;
      }
      const begun = connect(address.origin, {
        createConnection: () => socket,
        settings: { enablePush: false, initialWindowSize: windowBytes.usualCall, maxFrameSize },
        maxSessionMemory: 256,
      });
      session = begun;
      begun.once("error", fail);
      begun.once("close", closed);
      begun.once("remoteSettings", () => {
        if (done) return;
        end();
        begun.setLocalWindowSize(windowBytes.connection);
        resolve(new Session(begun, address, timeouts));
      });
    });
  });
}
