/**
 * The one login of an access that carries all its shells on a host, as OpenSSH's master connection. Each shell is a
 * session of its own, so a lock still ends with its shell. Where sshd refuses a session, ssh logs in for it by itself.
 */
import { spawn, spawnSync, type ChildProcessWithoutNullStreams } from "node:child_process";
import { rmSync } from "node:fs";
import { join } from "node:path";
import type { Writable } from "node:stream";
import { PerAccess } from "../access.ts";
import type { Ending } from "../shell.ts";
import { spawnTied } from "../spawn-tied.ts";
import { Login } from "./login.ts";
import { canHaveControlSocket, masterOptions, privateFolder } from "./sockets.ts";
import type { SshConfig } from "./ssh-config.ts";
import { loginKey, sshDestination, type SshOptions, type SshTarget } from "./ssh-target.ts";

export interface Session {
  readonly child: ChildProcessWithoutNullStreams;
  /** Adds what only the login knows to the ending of the child. */
  readonly completeEnding?: (ending: Ending) => Ending;
}

/** A shell opens at once, so its ssh waits here for a line that says that the login is done. */
const afterLogin = 'read -r _ <&3 || exit 255; exec "$@" 3<&-';

class SharedLogin {
  readonly #folder = privateFolder();
  readonly #control = join(this.#folder, "c");
  #login: Login | undefined;

  /** @param argv ssh's options and the destination */
  openSession(target: SshTarget, options: SshOptions, argv: readonly string[], command: string): Session {
    const { program = "ssh", environment: env = process.env } = options;
    if (this.#login === undefined || this.#login.hasEnded) {
      rmSync(this.#control, { force: true });
      const master = spawnTied([program, "-N", ...masterOptions(this.#control), ...argv], env);
      this.#login = new Login(master, [this.#control], target, options);
    }
    const login = this.#login;
    const words = ["-c", afterLogin, "sh", program, "-S", this.#control, ...argv, command];
    const child = spawn("sh", words, { detached: true, stdio: ["pipe", "pipe", "pipe", "pipe"], env });
    const gate = (child.stdio[3] as Writable).on("error", () => undefined);
    let failure: Ending | undefined;
    void login.failure.then((ending) => {
      failure = ending !== undefined && wouldRecur(ending) ? ending : undefined;
      gate.end(failure === undefined ? "\n" : "");
    });
    function completeEnding(ending: Ending): Ending {
      if (ending.reason !== "exit") return ending;
      if (failure !== undefined) return failure;
      return ending.ready && login.hasEnded
        ? { ...ending, stderr: `${ending.stderr}\n${login.stderr}`.trim() }
        : ending;
    }
    return { child, completeEnding };
  }

  async close(): Promise<void> {
    await this.#login?.close();
    rmSync(this.#folder, { recursive: true, force: true });
  }
}

/** Whether a login without a control socket would fail too. Only ssh's message tells that it could not create one. */
const wouldRecur = ({ reason, status, stderr }: Ending): boolean =>
  reason === "silence" || (status === 255 && !/muxserver_listen|unix_listener/.test(stderr));

const logins = new PerAccess<SharedLogin>();

/** @returns undefined where a shell is to connect by itself */
export function sharedLogin(target: SshTarget, options: SshOptions, config: SshConfig): SharedLogin | undefined {
  const isOpenSsh = config("controlmaster").length > 0;
  if (!isOpenSsh || !canHaveControlSocket() || hasOperatorsMaster(target, options, config)) return undefined;
  return logins.get(loginKey(target, options), (access) => access.ownConnection(new SharedLogin()));
}

/** It may be the only way in, as after a second factor. */
function hasOperatorsMaster(target: SshTarget, options: SshOptions, config: SshConfig): boolean {
  if (config("controlpath").length === 0) return false;
  const { program = "ssh", environment: env } = options;
  const argv = ["-O", "check", ...sshDestination(target, env)];
  return spawnSync(program, argv, { env, stdio: "ignore", timeout: 10_000 }).status === 0;
}
