/**
 * Forwards ports that only a host itself, or its jump host, can reach. The operator's ssh forwards each port to a
 * socket in a private folder. There is one connection per host, opened on first use and again after it was lost.
 * The tunnels of an access share it. Its shells have another one, so that no request waits behind a transfer.
 * Certificates are still checked against the name in the member's URL.
 */
import { execFile, spawn } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { join } from "node:path";
import type { MemberSpec } from "../../../cluster-file/spec.ts";
import { within } from "../../../base/time/within.ts";
import { PerAccess } from "../access.ts";
import type { Ending } from "../shell.ts";
import { Login } from "./login.ts";
import { canHaveControlSocket, masterOptions, privateFolder, refuseLongPath } from "./sockets.ts";
import { cipherOptions, effectiveConfig, sessionOptions, sshLimits } from "./ssh-config.ts";
import { loginKey, sshDestination, type SshOptions, type SshTarget } from "./ssh-target.ts";
import { isThisMachine } from "./without-ssh.ts";
import { isProhibited, prohibitionError } from "./prohibition.ts";

export interface Port {
  readonly host: string;
  readonly port: number;
}

export interface Tunnel {
  /** Path of a local socket for this port, which must be one of the tunnel's ports. @throws QuorateError E_SSH_* */
  pathTo(port: Port): Promise<string>;
  begin(): Promise<void>;
  /** How many connections sshd has refused to forward by its policy, and not because their port is closed. */
  prohibitions(): number;
  close(): void;
}

const forwarders = new PerAccess<Forwarder>();

/** Connects on first use. */
export function openTunnel(name: string, target: SshTarget, ports: readonly Port[], options: SshOptions = {}): Tunnel {
  const shared = canHaveControlSocket()
    ? forwarders.get(loginKey(target, options), (access) => access.ownConnection(new Forwarder(target, options, true)))
    : undefined;
  const forwarder = shared ?? new Forwarder(target, options, false);
  const earlierProhibitions = forwarder.prohibitions;
  async function pathTo(port: Port): Promise<string> {
    const { path, failure } = forwarder.forward(name, port, ports);
    const ending = await failure;
    if (ending === undefined) return path;
    throw await (await import("./ssh-failure.ts")).explainSsh(name, target, options, ending);
  }
  return {
    pathTo,
    prohibitions: () => forwarder.prohibitions - earlierProhibitions,
    async begin() {
      await Promise.all(ports.map(pathTo));
    },
    close() {
      if (shared === undefined) void forwarder.close();
    },
  };
}

const requestMs = 10_000;

interface Forwarded {
  readonly path: string;
  /** Resolves with undefined when the socket exists. */
  readonly failure: Promise<Ending | undefined>;
}

/** The connection behind the tunnels to one host. */
class Forwarder {
  prohibitions = 0;
  readonly #folder = privateFolder();
  readonly #target: SshTarget;
  readonly #options: SshOptions;
  /** Only a shared connection has a control socket, through which it gets further ports. */
  readonly #control: string | undefined;
  readonly #forwarded = new Map<string, Forwarded>();
  #login: Login | undefined;
  #addedPorts = 0;

  constructor(target: SshTarget, options: SshOptions, isShared: boolean) {
    this.#target = target;
    this.#options = { ...options, environment: { ...(options.environment ?? process.env), LC_ALL: "C" } };
    this.#control = isShared ? join(this.#folder, "c") : undefined;
  }

  /** @param firstPorts those with which a new connection begins @throws QuorateError E_SOCKET_PATH */
  forward(name: string, port: Port, firstPorts: readonly Port[]): Forwarded {
    if (this.#login === undefined || this.#login.hasEnded) this.#login = this.#logIn(name, firstPorts);
    const forwarded = this.#forwarded.get(keyOf(port)) ?? this.#add(this.#login, port);
    this.#forwarded.set(keyOf(port), forwarded);
    return forwarded;
  }

  async close(): Promise<void> {
    const closing = this.#login?.close();
    rmSync(this.#folder, { recursive: true, force: true });
    await closing;
  }

  #logIn(name: string, ports: readonly Port[]): Login {
    const { program = "ssh", environment: env } = this.#options;
    const generation = mkdtempSync(join(this.#folder, "s"));
    const forwards = ports.map((port, index) => [join(generation, String(index)), port] as const);
    const sockets = forwards.map(([path]) => path);
    for (const path of sockets) refuseLongPath(name, path);
    const config = effectiveConfig(this.#target, this.#options);
    // A backup's snapshot crosses this connection, so its cipher matters too.
    const session = [...sessionOptions(config), ...cipherOptions(config)];
    const argv = tunnelArguments(this.#target, forwards, this.#options, session);
    if (this.#control !== undefined) {
      rmSync(this.#control, { force: true });
      argv.unshift(...masterOptions(this.#control));
      sockets.push(this.#control);
    }
    const child = spawn(program, argv, { detached: true, env });
    child.unref();
    child.stderr.on("data", (chunk: Buffer) => {
      // Only this name of the reason (RFC 4254, 5.1) tells it from a closed port.
      if (chunk.includes("administratively prohibited")) this.prohibitions += 1;
    });
    const login = new Login(child, sockets, this.#target, this.#options);
    this.#forwarded.clear();
    for (const [path, port] of forwards) this.#forwarded.set(keyOf(port), { path, failure: login.failure });
    return login;
  }

  #add(login: Login, port: Port): Forwarded {
    this.#addedPorts += 1;
    const path = join(this.#folder, String(this.#addedPorts));
    return { path, failure: login.failure.then((ending) => ending ?? this.#request(path, port)) };
  }

  /** The request goes only to the control socket. The operator's configuration would add its own forwards. */
  #request(path: string, port: Port): Promise<Ending | undefined> {
    const { program = "ssh", environment: env } = this.#options;
    const control = ["-F", "/dev/null", "-S", this.#control ?? "none", "-O", "forward"];
    const argv = [...control, ...forwardOption(path, port), "--", this.#target.host];
    return new Promise((resolve) => {
      execFile(program, argv, { env, timeout: requestMs }, (cause, _stdout, stderr) => {
        if (cause === null) return resolve(undefined);
        this.#forwarded.delete(keyOf(port));
        resolve({ reason: "exit", status: 255, ready: false, chatter: "", stderr, cause });
      });
    });
  }
}

function forwardOption(path: string, { host, port }: Port): string[] {
  return ["-L", `${path}:${host.includes(":") ? `[${host}]` : host}:${port}`];
}

/**
 * The remote command waits for the end of its input, so it ends with quorate, even when quorate is killed. An existing
 * master connection is not used: it would keep the ports forwarded afterwards.
 */
export function tunnelArguments(
  target: SshTarget,
  forwards: readonly (readonly [path: string, to: Port])[],
  { connectSeconds = 10, environment = process.env }: SshOptions = {},
  session: readonly string[] = [],
): string[] {
  const limits = sshLimits(connectSeconds).map((word) =>
    word === "ClearAllForwardings=yes" ? "ClearAllForwardings=no" : word,
  );
  return [
    ...["-T", "-e", "none", ...limits, ...session, "-o", "ControlPath=none", "-o", "StreamLocalBindMask=0177"],
    ...forwards.flatMap(([path, port]) => forwardOption(path, port)),
    ...sshDestination(target, environment),
    "exec cat >/dev/null",
  ];
}

/** The tunnels of all members whose ports are forwarded through ssh. */
export interface Tunnels {
  /** Path of the local socket for this port; undefined when it is reached directly. @throws QuorateError E_SSH_* */
  through(port: Port): Promise<string | undefined>;
  /** @throws QuorateError E_CANNOT_ASK when sshd prohibits the tunnel to this member's client port */
  readonly tryTunnel: (member: MemberSpec) => Promise<void>;
  /** Open all tunnels and wait for them, up to `timeoutMs` in total. `through` reports failures. */
  begin(timeoutMs: number): Promise<void>;
  close(): void;
}

/** @returns undefined when every port is reached directly */
export function openTunnels(members: readonly MemberSpec[]): Tunnels | undefined {
  const byPort = new Map<string, Tunnel>();
  const tunnels: Tunnel[] = [];
  for (const { name, host, client, peer } of members) {
    if (host.kind !== "ssh" || host.ports !== "tunnel" || isThisMachine(host)) continue;
    const ports = [client, peer].map(({ address, port }) => ({ host: address, port }));
    const tunnel = openTunnel(name, host, ports);
    tunnels.push(tunnel);
    for (const port of ports) byPort.set(keyOf(port), tunnel);
  }
  if (tunnels.length === 0) return undefined;
  return {
    through: async (port) => byPort.get(keyOf(port))?.pathTo(port),
    async tryTunnel({ name, client }) {
      const port = { host: client.address, port: client.port };
      const tunnel = byPort.get(keyOf(port));
      if (tunnel !== undefined && (await isProhibited(tunnel, port)))
        throw prohibitionError(name, port, "set `ssh.ports` to direct in the cluster file");
    },
    async begin(timeoutMs) {
      await within(timeoutMs, Promise.allSettled(tunnels.map((tunnel) => tunnel.begin())), undefined);
    },
    close: () => tunnels.forEach((tunnel) => tunnel.close()),
  };
}

const keyOf = ({ host, port }: Port): string => `${host} ${port}`;
