/** A Linux host with systemd, over the operator's own OpenSSH client, which uses its own configuration. */
import { spawn, type ChildProcessWithoutNullStreams } from "node:child_process";
import { randomBytes } from "node:crypto";
import type { Host } from "../host.ts";
import { Link } from "../link.ts";
import { quote } from "../quote.ts";
import { ShellHost, type ShellHostOptions } from "../shell-host.ts";
import { remoteCommand } from "../shell-loop.ts";
import { scriptLine } from "../shell-script.ts";
import { Shell } from "../shell.ts";
import { hasRecentLogin, noteLogin } from "./recent-logins.ts";
import { sharedLogin, type Session } from "./shared-login.ts";
import { cipherOptions, effectiveConfig, sessionOptions, sshLimits } from "./ssh-config.ts";
import { loginTimeoutMs, sshDestination, type SshOptions, type SshTarget } from "./ssh-target.ts";
import { isThisMachine, shellWithoutSsh } from "./without-ssh.ts";

/**
 * Connects on first use.
 * @param name the member's name, which stands for the host in messages
 * @throws QuorateError E_HOST_VALUE for a name that must not be passed to ssh
 */
export function openSshHost(name: string, target: SshTarget, options: ShellHostOptions & SshOptions): Host {
  if (!isThisMachine(target)) sshDestination(target, options.environment);
  const open = (): Shell => shellWithoutSsh(name, target, options) ?? openSshShell(name, target, options);
  const hasLogin = (): boolean => !isThisMachine(target) && hasRecentLogin(target, options);
  return new ShellHost(name, open, { ...options, hasLogin, usesSudo: target.become !== "none" });
}

/**
 * Open a shell on the host. Returns at once; if connecting fails, the shell rejects all requests.
 * @param enter as for `remoteCommand`
 */
export function openSshShell(name: string, target: SshTarget, options: SshOptions = {}, enter: string[] = []): Shell {
  const nonce = randomBytes(12).toString("hex");
  const running = inPlainLocale(options);
  const { child, completeEnding } = openSshSession(target, options, remoteCommand(nonce, target.become, enter));
  return new Shell(child, {
    name,
    nonce,
    links: { up: new Link(), down: new Link() },
    password: options.sudoPassword,
    waitForReady: target.become === "sudo-password",
    connectPatience: loginTimeoutMs(options),
    explain: async (ending) =>
      (await import("./ssh-failure.ts")).explainSsh(name, target, running, completeEnding?.(ending) ?? ending),
  });
}

/**
 * Runs a program on the host, whose input and output are the child's. Returns at once. Login shells differ in their
 * quoting, so the words go through the input, ahead of what the caller writes. sudo must need no password.
 */
export function openSshProgram(
  target: SshTarget,
  options: SshOptions,
  argv: readonly string[],
): ChildProcessWithoutNullStreams {
  const { child } = openSshSession(target, options, `exec /bin/sh -c '${scriptLine("host/ssh/run-line.sh")}'`);
  const become = target.become === "none" ? "" : 'if [ "$(id -u)" != 0 ]; then set -- sudo -n -- "$@"; fi; ';
  const words = argv.map((word) => quote(word).replaceAll("\n", `'"$newline"'`));
  child.stdin.on("error", () => undefined).write(`set -- ${words.join(" ")}; ${become}exec "$@"\n`);
  return child;
}

const inPlainLocale = (options: SshOptions): SshOptions => ({
  ...options,
  environment: { ...(options.environment ?? process.env), LC_ALL: "C" },
});

/** Runs a command on the host, over the login of the access where it has one. Returns at once. */
export function openSshSession(target: SshTarget, options: SshOptions, command: string): Session {
  const running = inPlainLocale(options);
  const config = effectiveConfig(target, running);
  const argv = [
    "-T",
    "-e",
    "none",
    ...sshLimits(options.connectSeconds ?? 10),
    ...sessionOptions(config),
    ...cipherOptions(config),
    ...sshDestination(target, running.environment),
  ];
  return (
    sharedLogin(target, running, config)?.openSession(target, running, argv, command) ??
    sessionWithOwnLogin(target, running, [...argv, command])
  );
}

function sessionWithOwnLogin(target: SshTarget, options: SshOptions, argv: readonly string[]): Session {
  const child = spawn(options.program ?? "ssh", argv, { detached: true, stdio: "pipe", env: options.environment });
  child.stdout.once("data", () => noteLogin(target, options));
  return { child };
}
