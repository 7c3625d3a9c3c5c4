/** Where ssh connects to, and how it is run. */
import { QuorateError } from "../../../base/errors/errors.ts";
import type { HostSpec } from "../../../cluster-file/spec.ts";

export type SshTarget = Extract<HostSpec, { kind: "ssh" }>;

export interface SshOptions {
  /** sudo's password. Called at most once per connection, and only when sudo asks for it. */
  readonly sudoPassword?: (() => Promise<{ reveal(): string }>) | undefined;
  /** Timeout in seconds, for TCP and for the SSH handshake each; 10 by default. */
  readonly connectSeconds?: number | undefined;
  /** Milliseconds until the remote shell must be ready, login and sudo included. */
  readonly connectPatience?: number | undefined;
  /** The ssh program; "ssh" by default. */
  readonly program?: string | undefined;
  readonly environment?: NodeJS.ProcessEnv | undefined;
}

/**
 * The destination as ssh arguments. QUORATE_SSH_CONFIG names a configuration file to use instead of the operator's.
 * @throws QuorateError E_HOST_VALUE for a name that ssh could take for an option or a command
 */
export function sshDestination(target: SshTarget, environment: NodeJS.ProcessEnv = process.env): string[] {
  const config = environment["QUORATE_SSH_CONFIG"];
  return [
    ...(config === undefined || config === "" ? [] : ["-F", config]),
    ...(target.user === undefined ? [] : ["-l", plain("user", target.user)]),
    ...(target.port === undefined ? [] : ["-p", String(target.port)]),
    ...(target.identity === undefined ? [] : ["-i", target.identity]),
    ...(target.jump === undefined ? [] : ["-J", plain("jump host", target.jump)]),
    "--",
    plain("host", target.host),
  ];
}

/** Targets with the same key log in alike. */
export function loginKey(target: SshTarget, { program = "ssh", environment = process.env }: SshOptions): string {
  return JSON.stringify([program, environment["PATH"], sshDestination(target, environment)]);
}

export const loginTimeoutMs = ({ connectPatience, connectSeconds = 10 }: SshOptions): number =>
  connectPatience ?? (connectSeconds * 2 + 25) * 1_000;

function plain(what: string, value: string): string {
  if (/^[A-Za-z0-9_[][A-Za-z0-9_.:@%[\],/+-]*$/.test(value)) return value;
  throw new QuorateError("E_HOST_VALUE", `not a ${what} for ssh: ${JSON.stringify(value)}`, {
    found: JSON.stringify(value),
  });
}
