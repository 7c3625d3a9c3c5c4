/** The operator's ssh configuration for a host, as `ssh -G` prints it, and what quorate adds to it. */
import { spawnSync } from "node:child_process";
import { sshDestination, type SshOptions, type SshTarget } from "./ssh-target.ts";

/** Returns the values of a keyword, which must be in lower case. */
export type SshConfig = (keyword: string) => string[];

/** If ssh cannot print its configuration, no keyword has values; connecting then reports the reason. */
export function effectiveConfig(target: SshTarget, { program = "ssh", environment }: SshOptions): SshConfig {
  const { stdout, status } = spawnSync(program, ["-G", ...sshDestination(target, environment)], {
    ...(environment !== undefined && { env: environment }),
    ...{ encoding: "utf8", timeout: 10_000, stdio: ["ignore", "pipe", "ignore"] },
  });
  const lines = status === 0 ? stdout.split("\n") : [];
  return (keyword) =>
    lines.filter((line) => line.startsWith(`${keyword} `)).map((line) => line.slice(keyword.length + 1));
}

/**
 * Options that reset what would keep ssh from running quorate's shell with its input. Only settings that differ from
 * the default are reset, since older versions of ssh do not know these keywords.
 */
export const sessionOptions = (config: SshConfig): string[] =>
  [
    ["SessionType", "default"],
    ["StdinNull", "no"],
    ["ForkAfterAuthentication", "no"],
  ].flatMap(([keyword = "", usual = ""]) => {
    const [chosen] = config(keyword.toLowerCase());
    return chosen === undefined || chosen === usual ? [] : ["-o", `${keyword}=${usual}`];
  });

/**
 * OpenSSH prefers ChaCha20, which takes several times as long as AES-GCM on a processor with AES instructions. Only the
 * order of the configured ciphers changes, so none is added and none is dropped.
 */
export function cipherOptions(config: SshConfig): string[] {
  const fast = "aes256-gcm@openssh.com";
  const ciphers = config("ciphers")[0]?.split(",") ?? [];
  if (ciphers[0] !== "chacha20-poly1305@openssh.com" || !ciphers.includes(fast)) return [];
  return ["-o", `Ciphers=${[fast, ...ciphers.filter((cipher) => cipher !== fast)].join(",")}`];
}

/** Limits that override the operator's configuration. Host key checking is left to that configuration. */
export const sshLimits = (connectSeconds: number): string[] =>
  [
    "BatchMode=yes",
    `ConnectTimeout=${connectSeconds}`,
    // ssh closes the connection when a third keepalive would be due, so a lost host is detected after 15 seconds.
    "ServerAliveInterval=5",
    "ServerAliveCountMax=2",
    "ForwardAgent=no",
    "ForwardX11=no",
    "ClearAllForwardings=yes",
    "PermitLocalCommand=no",
    "RemoteCommand=none",
    // An existing master connection is used, but the operator's is not started: it would leave a process behind.
    "ControlMaster=no",
    // A lower level would hide why a negotiation failed or a connection was closed.
    "LogLevel=INFO",
  ].flatMap((option) => ["-o", option]);
