/**
 * Forwards ports that only a host itself, or its jump host, can reach. The operator's ssh forwards each port to a
 * socket in a private folder. There is one connection per host, opened on first use and again after it was lost.
 * Certificates are still checked against the name in the member's URL.
 */
import { spawn, type ChildProcessByStdio } from "node:child_process";
import { existsSync, lstatSync, mkdtempSync, readdirSync, readlinkSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Readable, Writable } from "node:stream";
import { QuorateError } from "../../../base/errors/errors.js";
import { processRuns } from "../../../base/files/process-runs.js";
import type { MemberSpec } from "../../../cluster-file/spec.js";
import { within } from "../../../base/time/within.js";
import { effectiveConfig, sessionOptions, sshLimits } from "./ssh-config.js";
import { sshDestination, type SshOptions, type SshTarget } from "./ssh-target.js";
import { isThisMachine } from "./without-ssh.js";
import { isProhibited, prohibitionError } from "./prohibition.js";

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

/** Milliseconds between checks for the sockets, which ssh creates after its login. */
const pause = 15;
/** Maximum length of the messages from ssh that are kept. */
const wordsLimit = 16_384;

/** Connects on first use. */
export function openTunnel(name: string, target: SshTarget, ports: readonly Port[], options: SshOptions = {}): Tunnel {
  const folder = privateFolder();
  let current: { readonly child: Connected; readonly open: Promise<void> } | undefined;
  let prohibitions = 0;
  const nameOf = ({ host, port }: Port): string =>
    `${ports.findIndex((one) => one.host === host && one.port === port)}`;

  /** @throws QuorateError E_SOCKET_PATH */
  function connect(): { readonly child: Connected; readonly open: Promise<void> } {
    const generation = mkdtempSync(join(folder, "s"));
    const forwards = ports.map((port) => [join(generation, nameOf(port)), port] as const);
    for (const [path] of forwards) refuseLongPath(name, path);
    const env = { ...(options.environment ?? process.env), LC_ALL: "C" };
    const session = sessionOptions(effectiveConfig(target, { ...options, environment: env }));
    const argv = tunnelArguments(target, forwards, options, session);
    const child = spawn(options.program ?? "ssh", argv, { detached: true, stdio: ["pipe", "ignore", "pipe"], env });
    child.unref();
    // Only this name of the reason (RFC 4254, 5.1) tells it from a closed port.
    child.stderr.on("data", (chunk: Buffer) => (prohibitions += Number(chunk.includes("administratively prohibited"))));
    const made = {
      child: Object.assign(child, { generation }),
      open: sockets(child, generation),
    };
    const forget = (): void => {
      if (current === made) current = undefined;
    };
    child.once("exit", forget);
    child.once("error", forget);
    return made;
  }

  /** Resolves when all sockets exist. @throws QuorateError with the reason why ssh could not connect */
  async function sockets(child: Child, generation: string): Promise<void> {
    let stderr = "";
    let ended: { status: number | undefined; cause?: unknown } | undefined;
    child.stderr.on("data", (chunk: Buffer) => (stderr = (stderr + chunk.toString("utf8")).slice(-wordsLimit)));
    child.stdin.on("error", () => undefined);
    child.once("error", (cause) => (ended = { status: undefined, cause }));
    child.once("exit", (status) => (ended ??= { status: status ?? undefined }));
    const timeoutMs = options.connectPatience ?? ((options.connectSeconds ?? 10) * 2 + 25) * 1_000;
    for (const end = performance.now() + timeoutMs; ended === undefined && performance.now() < end;) {
      if (ports.every((port) => existsSync(join(generation, nameOf(port))))) return;
      await new Promise((resolve) => setTimeout(resolve, pause));
    }
    child.kill();
    const { explainSsh } = await import("./ssh-failure.js");
    const reason = ended === undefined ? "silence" : ended.cause === undefined ? "exit" : "spawn";
    const { status, cause } = ended ?? {};
    throw await explainSsh(name, target, options, { status, ready: false, chatter: "", stderr, reason, cause });
  }

  const begun = (): NonNullable<typeof current> => (current ??= connect());
  return {
    async pathTo(port) {
      const { child, open } = begun();
      await open;
      return join(child.generation, nameOf(port));
    },
    async begin() {
      await begun().open;
    },
    prohibitions: () => prohibitions,
    close() {
      current?.child.stdin.end();
      current?.child.kill();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

/** Create a folder for the sockets, and remove those that killed runs of the same user left. */
function privateFolder(): string {
  const link = "/proc/self/ns/pid";
  const space = (existsSync(link) ? /\d+/.exec(readlinkSync(link))?.[0] : undefined) ?? "";
  const prefix = `quorate-tunnel-${space}-`;
  for (const entry of readdirSync(tmpdir())) {
    const pid = entry.startsWith(prefix) ? /^\d+(?=-)/.exec(entry.slice(prefix.length))?.[0] : undefined;
    if (pid === undefined || processRuns(Number(pid))) continue;
    const path = join(tmpdir(), entry);
    if (lstatSync(path, { throwIfNoEntry: false })?.uid === process.geteuid?.())
      rmSync(path, { recursive: true, force: true });
  }
  return mkdtempSync(join(tmpdir(), `${prefix}${process.pid}-`));
}

/** The kernel accepts only a short path for a socket. @throws QuorateError E_SOCKET_PATH */
function refuseLongPath(name: string, path: string): void {
  const mostBytes = process.platform === "linux" ? 107 : 103;
  if (Buffer.byteLength(path) <= mostBytes) return;
  throw new QuorateError("E_SOCKET_PATH", `${name}: the path of a socket for a tunnel is too long`, {
    where: name,
    expected: `at most ${mostBytes} bytes`,
    found: `${Buffer.byteLength(path)} bytes: ${path}`,
    next: "set TMPDIR to a directory with a shorter path",
  });
}

type Child = ChildProcessByStdio<Writable, null, Readable>;
type Connected = Child & { readonly generation: string };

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
  const inBrackets = (host: string): string => (host.includes(":") ? `[${host}]` : host);
  return [
    ...["-T", "-e", "none", ...limits, ...session, "-o", "ControlPath=none", "-o", "StreamLocalBindMask=0177"],
    ...forwards.flatMap(([path, { host, port }]) => ["-L", `${path}:${inBrackets(host)}:${port}`]),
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
