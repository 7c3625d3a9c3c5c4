/** A Linux host with systemd, over the operator's own OpenSSH client, which uses its own configuration. */
import { spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import type { Host } from "../host.js";
import { Link } from "../link.js";
import { ShellHost, type ShellHostOptions } from "../shell-host.js";
import { remoteCommand } from "../shell-loop.js";
import { Shell } from "../shell.js";
import { hasRecentLogin, noteLogin } from "./recent-logins.js";
import { sharedLogin, type Session } from "./shared-login.js";
import { cipherOptions, effectiveConfig, sessionOptions, sshLimits } from "./ssh-config.js";
import { loginTimeoutMs, sshDestination, type SshOptions, type SshTarget } from "./ssh-target.js";
import { isThisMachine, shellWithoutSsh } from "./without-ssh.js";

/**
 * Connects on first use.
 * @param name the member's name, which stands for the host in messages
 * @throws QuorateError E_HOST_VALUE for a name that must not be passed to ssh
 */
export function openSshHost(name: string, target: SshTarget, options: ShellHostOptions & SshOptions): Host {
  if (!isThisMachine(target)) sshDestination(target, options.environment);
  const open = (): Shell => shellWithoutSsh(name, target, options) ?? openSshShell(name, target, options);
  const hasLogin = (): boolean => !isThisMachine(target) && hasRecentLogin(target, options);
  return new ShellHost(name, open, { ...options, hasLogin });
}

/**
 * Open a shell on the host. Returns at once; if connecting fails, the shell rejects all requests.
 * @param enter as for `remoteCommand`
 */
export function openSshShell(name: string, target: SshTarget, options: SshOptions = {}, enter: string[] = []): Shell {
  const nonce = randomBytes(12).toString("hex");
  const seconds = options.connectSeconds ?? 10;
  const environment = { ...(options.environment ?? process.env), LC_ALL: "C" };
  const running = { ...options, environment };
  const config = effectiveConfig(target, running);
  const argv = [
    "-T",
    "-e",
    "none",
    ...sshLimits(seconds),
    ...sessionOptions(config),
    ...cipherOptions(config),
    ...sshDestination(target, environment),
  ];
  const command = remoteCommand(nonce, target.become, enter);
  const { child, completeEnding } =
    sharedLogin(target, running, config)?.openSession(target, running, argv, command) ??
    sessionWithOwnLogin(target, running, [...argv, command]);
  return new Shell(child, {
    nonce,
    links: { up: new Link(), down: new Link() },
    password: options.sudoPassword,
    waitForReady: target.become === "sudo-password",
    connectPatience: loginTimeoutMs(options),
    explain: async (ending) =>
      (await import("./ssh-failure.js")).explainSsh(name, target, running, completeEnding?.(ending) ?? ending),
  });
}

function sessionWithOwnLogin(target: SshTarget, options: SshOptions, argv: readonly string[]): Session {
  const child = spawn(options.program ?? "ssh", argv, { detached: true, stdio: "pipe", env: options.environment });
  child.stdout.once("data", () => noteLogin(target, options));
  return { child };
}
