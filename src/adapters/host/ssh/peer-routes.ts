/**
 * The ways to peer ports, which a firewall may open only between the members. Each port gets a local socket, whose
 * connections a host opens: the member's own, or else another member's. This machine dials only where the hosts cannot
 * tell, as when they lack bash or are cut off from that member, so silence among the hosts hides no sign of life.
 */
import { once } from "node:events";
import { rmSync } from "node:fs";
import { connect, createServer, type Server, type Socket } from "node:net";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { within } from "../../../base/time/within.ts";
import { isLoopback } from "../../../cluster-file/address.ts";
import { dialTarget } from "../../../cluster-file/route.ts";
import type { HostSpec } from "../../../cluster-file/spec.ts";
import { Relay, relayCommand, type Dialled } from "./relay.ts";
import { canHaveControlSocket, privateFolder } from "./sockets.ts";
import { openSshSession } from "./ssh-host.ts";
import type { SshOptions, SshTarget } from "./ssh-target.ts";
import type { Port } from "./tunnel.ts";
import { isThisMachine } from "./without-ssh.ts";

export interface PeerHost {
  readonly host: HostSpec;
  readonly peer: Port;
}

/** What is dialled in place of a port; see `dialTarget`. */
type RouteTo = (port: Port) => Promise<string | undefined>;

/** Milliseconds after which the next way is tried too, while the earlier ones neither work nor fail. */
const patienceMs = 400;
/** Milliseconds after which the other hosts are logged in to, while the member's own has not answered. */
const ownLoginMs = 1_000;
const anyLoginMs = 5_000;
/** A host may ban a machine whose logins keep failing. */
const loginPauseMs = 30_000;
/** Milliseconds without a dial after which the relays end. In `serve`, each has a login of its own. */
const idleMs = 30_000;

export class PeerRoutes {
  readonly #members: readonly PeerHost[];
  readonly #vantages = new Map<PeerHost, Vantage>();
  readonly #fromHere: RouteTo | undefined;
  readonly #paths = new Map<string, Promise<string>>();
  readonly #servers: Server[] = [];
  readonly #sockets = new Set<Socket>();
  #folder: string | undefined;
  #idle: NodeJS.Timeout | undefined;
  #isClosed = false;

  /** Connects on first use. @param fromHere how this machine reaches a port; directly by default */
  constructor(members: readonly PeerHost[], fromHere?: RouteTo, options: SshOptions = {}) {
    this.#members = members;
    this.#fromHere = fromHere;
    for (const member of members) {
      const { host } = member;
      if (host.kind === "ssh" && host.isOff !== true && !isThisMachine(host))
        this.#vantages.set(member, new Vantage(host, options));
    }
  }

  /** Waits up to 6 s for a host that can dial, so that a login does not use up the deadline of a check. */
  async through(port: Port): Promise<string | undefined> {
    if (this.#isClosed || (this.#folder === undefined && !canHaveControlSocket())) return this.#fromHere?.(port);
    this.#noteUse();
    const folder = (this.#folder ??= privateFolder());
    const key = `${port.host} ${port.port}`;
    const path = this.#paths.get(key) ?? this.#listen(join(folder, String(this.#paths.size)), port);
    this.#paths.set(key, path);
    const [socketPath] = await Promise.all([path, this.#logIn(port)]);
    return socketPath;
  }

  close(): void {
    this.#isClosed = true;
    clearTimeout(this.#idle);
    for (const server of this.#servers) server.close();
    for (const socket of this.#sockets) socket.destroy();
    for (const vantage of this.#vantages.values()) vantage.close();
    if (this.#folder !== undefined) rmSync(this.#folder, { recursive: true, force: true });
  }

  #noteUse(): void {
    clearTimeout(this.#idle);
    this.#idle = setTimeout(() => this.#vantages.forEach((vantage) => vantage.endRelay()), idleMs).unref();
  }

  /** Of the others, those that are ready come first. */
  #vantagesFor({ host, port }: Port): { own?: Vantage | undefined; others: Vantage[] } {
    // From another host, such an address would lead to another member.
    if (isLoopback(host)) return { others: [] };
    const owner = this.#members.find(({ peer }) => peer.host === host && peer.port === port);
    const own = owner && this.#vantages.get(owner);
    const others = [...this.#vantages.values()].filter((one) => one !== own);
    return { own, others: others.toSorted((a, b) => Number(b.isReady) - Number(a.isReady)) };
  }

  async #logIn(port: Port): Promise<void> {
    const { own, others } = this.#vantagesFor(port);
    if (own?.isReady === true) return;
    if (own !== undefined && (await within(own.patienceLeftMs(), own.start(), false))) return;
    const starts = [...others, ...(own ? [own] : [])].map(async (one) => {
      if (!(await within(one.patienceLeftMs(anyLoginMs), one.start(), false))) throw new Error("it cannot dial");
    });
    await Promise.any(starts).catch(() => undefined);
  }

  async #listen(path: string, port: Port): Promise<string> {
    const server = createServer((socket) => void this.#serve(socket, port));
    this.#servers.push(server);
    await once(server.unref().listen(path), "listening");
    return path;
  }

  async #serve(socket: Socket, port: Port): Promise<void> {
    this.#noteUse();
    const ending = new AbortController();
    this.#sockets.add(socket.on("error", () => undefined));
    socket.once("close", () => {
      this.#sockets.delete(socket);
      ending.abort();
    });
    // A socket that is not read does not notice that its caller has given up.
    const sent = socket.pipe(new PassThrough());
    const remote = await this.#dial(port, ending.signal);
    if (typeof remote === "string") return void socket.destroy();
    remote.once("close", () => socket.end());
    sent.pipe(remote).pipe(socket);
  }

  /**
   * etcd logs a connection that is not used, so the ways are tried one after the other. The member's own host may not
   * reach its advertised address, as behind NAT, so a port counts as closed only when a second host agrees.
   */
  #dial(port: Port, signal: AbortSignal): Promise<Dialled> {
    const { own, others } = this.#vantagesFor(port);
    const all = own === undefined ? others : own.isReady ? [own, ...others] : [...others, own];
    const alone = own?.isReady === true ? 2 : 1;
    const waves = [...all.slice(0, alone).map((one) => [one]), [...all.slice(alone), undefined]];
    const failed = new Set<Vantage | undefined>();
    return new Promise((resolve) => {
      let isDecided = false;
      function decide(outcome: Dialled): void {
        if (isDecided && typeof outcome !== "string") outcome.destroy();
        isDecided = true;
        resolve(outcome);
      }
      const attempt = async (from: Vantage | undefined): Promise<void> => {
        const outcome = await (from === undefined ? this.#dialFromHere(port, signal) : from.dial(port, signal));
        if (typeof outcome !== "string") return decide(outcome);
        if (outcome === "failed") failed.add(from);
        if (own !== undefined && failed.has(own) && others.some((one) => failed.has(one))) decide("failed");
      };
      async function attemptAll(): Promise<void> {
        const attempts: Promise<unknown>[] = [];
        for (const wave of waves) {
          if (isDecided || signal.aborted) break;
          const current = Promise.all(wave.map(attempt));
          attempts.push(current);
          await within(patienceMs, current, undefined);
        }
        await Promise.all(attempts);
        decide("failed");
      }
      void attemptAll();
    });
  }

  async #dialFromHere(port: Port, signal: AbortSignal): Promise<Dialled> {
    try {
      const target = dialTarget(port, await this.#fromHere?.(port));
      signal.throwIfAborted();
      const socket = connect({ ...target, noDelay: true }).on("error", () => undefined);
      signal.addEventListener("abort", () => socket.destroy(), { once: true });
      await once(socket, "connect", { signal });
      return socket;
    } catch {
      return "failed";
    }
  }
}

/** A host from which ports are dialled. Its relay starts on first use, and again after it has ended. */
class Vantage {
  readonly #target: SshTarget;
  readonly #options: SshOptions;
  #relay: Relay | undefined;
  #startedAt = 0;
  #hasFailed = false;
  #isClosed = false;

  constructor(target: SshTarget, options: SshOptions) {
    this.#target = target;
    this.#options = options;
  }

  get isReady(): boolean {
    return this.#relay?.state === "ready";
  }

  /** Of all checks, only the first wait for a login that hangs. */
  patienceLeftMs(totalMs: number = ownLoginMs): number {
    return this.#isDue() ? totalMs : Math.max(0, this.#startedAt + totalMs - performance.now());
  }

  /** Never rejects. @returns whether it can dial */
  async start(): Promise<boolean> {
    try {
      if (this.#isDue()) {
        this.#startedAt = performance.now();
        this.#relay = new Relay(openSshSession(this.#target, this.#options, relayCommand).child);
      }
      this.#hasFailed = (await this.#relay?.started) !== true;
    } catch {
      // The host's shell fails in the same way, and reports it.
      this.#hasFailed = true;
    }
    return this.isReady;
  }

  async dial(port: Port, signal: AbortSignal): Promise<Dialled> {
    await this.start();
    return (await this.#relay?.dial(port, signal)) ?? "unknown";
  }

  endRelay(): void {
    this.#relay?.close();
  }

  close(): void {
    this.#isClosed = true;
    this.endRelay();
  }

  #isDue(): boolean {
    if (this.#isClosed || (this.#relay?.state ?? "ended") !== "ended") return false;
    return !this.#hasFailed || performance.now() - this.#startedAt >= loginPauseMs;
  }
}
