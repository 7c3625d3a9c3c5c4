/**
 * Lets the old and the new version of etcd dial each other with the members' own peer certificates. Each member runs
 * once in each version, without data, in a network namespace in which every address is local.
 */
import { spawn } from "node:child_process";
import { existsSync } from "node:fs";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { scriptText } from "../../adapters/host/shell-script.ts";
import { ifThere } from "../../base/files/if-there.ts";
import { inWorkFolder } from "../../base/files/work-folder.ts";
import { milliseconds } from "../../base/time/monotonic.ts";
import { within } from "../../base/time/within.ts";
import { isIpHost, addressIn } from "../../cluster-file/any-address.ts";
import { flagsOf } from "../../cluster-file/flags/lines.ts";
import type { Program } from "../backup/throw-away.ts";
import type { MemberTls, PeerTrial } from "./member-tls.ts";
import { outcomeIn, type PeerLog } from "./peer-logs.ts";

export interface Programs {
  readonly old: Program | undefined;
  readonly next: Program;
}

interface StandIn {
  readonly name: string;
  readonly member: MemberTls;
  readonly program: Program;
  readonly isNew: boolean;
  readonly url: URL;
}

const timeoutMs = 90_000;
const firstPort = 20_000;

const fileFlags = ["peer-cert-file", "peer-client-cert-file", "peer-trusted-ca-file"];
export const peerKeyFlags: readonly string[] = ["peer-key-file", "peer-client-key-file"];
const valueFlags = [
  "peer-cert-allowed-cn",
  "peer-cert-allowed-hostname",
  "cipher-suites",
  "tls-min-version",
  "tls-max-version",
];

/** The addresses from which the real members dial are not known, so the check of these is turned off. */
const anySourceFlags = ["peer-skip-client-san-verification", "experimental-peer-skip-client-san-verification"];

/** @param members at least two, whose peer URLs have https @throws the reason of an aborted signal */
export async function tryPeers(
  members: readonly MemberTls[],
  programs: Programs,
  signal?: AbortSignal,
): Promise<PeerTrial> {
  const [reason] = members.flatMap((member) => whyUnfit(member) ?? []);
  if (reason !== undefined) return { kind: "left-out", reason };
  const standIns = standInsOf(members, programs);
  return inWorkFolder(async (directory) => {
    const names = standIns.map(({ url }) => addressIn(url.origin).host).filter((host) => !isIpHost(host));
    await writeFile(
      join(directory, "hosts"),
      ["localhost", ...new Set(names)].map((name) => `127.0.0.1 ${name}\n`).join(""),
    );
    for (const one of standIns)
      await writeFile(join(directory, `${one.name}.argv`), `${argvOf(one, standIns).join("\n")}\n`);
    return runInNamespace(directory, standIns, signal);
  });
}

function whyUnfit({ name, settings, files, keys }: MemberTls): string | undefined {
  if (!settings["peer-trusted-ca-file"]) return `${name} has no CA file for its peers`;
  const unread = [...fileFlags, ...peerKeyFlags].find((flag) => settings[flag] && !(flag in files || flag in keys));
  if (unread !== undefined) return `${settings[unread]} of ${name} could not be read`;
  return valueFlags.some((flag) => settings[flag]?.includes("\n"))
    ? `a setting of ${name} has several lines`
    : undefined;
}

function standInsOf(members: readonly MemberTls[], { old, next }: Programs): StandIn[] {
  return (old === undefined ? [next] : [old, next])
    .flatMap((program) => members.map((member) => ({ member, program, isNew: program === next })))
    .map((one, index) => {
      const url = new URL(one.member.peerUrl ?? "");
      url.port = String(firstPort + 2 * index);
      return { ...one, name: `peer-${index}`, url };
    });
}

function argvOf({ name, member: { settings }, program, url }: StandIn, all: readonly StandIn[]): string[] {
  const known = flagsOf(program.version);
  const given = (flags: readonly string[]): string[] => flags.filter((flag) => settings[flag] && known.includes(flag));
  const clientUrl = `http://127.0.0.1:${Number(url.port) + 1}`;
  return [
    program.etcd,
    `--name=${name}`,
    `--data-dir=memory/${name}`,
    `--listen-peer-urls=https://0.0.0.0:${url.port}`,
    `--initial-advertise-peer-urls=${url.origin}`,
    `--initial-cluster=${all.map((one) => `${one.name}=${one.url.origin}`).join(",")}`,
    `--listen-client-urls=${clientUrl}`,
    `--advertise-client-urls=${clientUrl}`,
    // Peers connect before any election, and none is wanted.
    "--election-timeout=50000",
    "--initial-election-tick-advance=false",
    "--logger=zap",
    ...anySourceFlags
      .filter((flag) => known.includes(flag))
      .slice(0, 1)
      .map((flag) => `--${flag}`),
    ...given([...fileFlags, ...peerKeyFlags]).map((flag) => `--${flag}=memory/${name}-${flag}`),
    ...given(valueFlags).map((flag) => `--${flag}=${settings[flag]}`),
  ];
}

function inputLines({ name, member: { files, keys } }: StandIn): string[] {
  return [...fileFlags, ...peerKeyFlags].flatMap((flag) => {
    const text = files[flag] ?? keys[flag]?.reveal();
    return text === undefined ? [] : `${name}-${flag} ${Buffer.from(text).toString("base64")}\n`;
  });
}

async function runInNamespace(
  directory: string,
  standIns: readonly StandIn[],
  signal?: AbortSignal,
): Promise<PeerTrial> {
  const asRoot = process.getuid?.() === 0 ? [] : ["--map-root-user"];
  const argv = [
    ...asRoot,
    "--mount",
    "--propagation=private",
    "--net",
    "--pid",
    "--fork",
    "sh",
    "-c",
    scriptText("etcd/try-peers.sh"),
  ];
  // The C library could ask a resolver outside of the namespace.
  const env = { PATH: "/usr/sbin:/usr/bin:/sbin:/bin", GODEBUG: "netdns=go" };
  const child = spawn("unshare", argv, { cwd: directory, env, stdio: ["pipe", "ignore", "pipe"] });
  let complaint = "";
  child.stderr.on("data", (chunk: Buffer) => (complaint = `${complaint}${chunk.toString()}`.slice(0, 200)));
  const ended = new Promise<string>((resolve) => {
    child.once("close", () => resolve(complaint.split("\n")[0] ?? "")).once("error", ({ message }) => resolve(message));
  });
  // Its end says why it does not read.
  child.stdin.on("error", () => undefined).write(`${standIns.flatMap(inputLines).join("")}\n`);
  const deadline = milliseconds() + timeoutMs;
  try {
    while (milliseconds() < deadline) {
      const failure = await Promise.race([ended, pause(200)]);
      signal?.throwIfAborted();
      if (failure !== undefined) return { kind: "left-out", reason: `no network namespace could be made (${failure})` };
      const outcome = outcomeIn(await Promise.all(standIns.map((one) => logOf(one, directory))));
      if (outcome !== undefined) return outcome;
    }
    return { kind: "undecided", reason: `the peers neither connected nor named an error within ${timeoutMs / 1000} s` };
  } finally {
    child.stdin.destroy();
    await within(timeoutMs, ended, undefined);
  }
}

async function logOf({ name, member, program, isNew }: StandIn, directory: string): Promise<PeerLog> {
  const hasEnded = existsSync(join(directory, `${name}.ended`));
  const text = (await ifThere(readFile(join(directory, `${name}.log`), "utf8"))) ?? "";
  return { member: member.name, version: program.version, isNew, hasEnded, text };
}
