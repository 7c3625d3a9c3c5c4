/** docker or podman, on this machine or through ssh. Both have the same commands. */
import { spawn, type ChildProcessWithoutNullStreams } from "node:child_process";
import { QuorateError } from "../../../../../base/errors/errors.ts";
import { repeating } from "../../../../../base/errors/advice.ts";
import type { EngineAccess } from "../../../../../cluster-file/workload.ts";
import { quote } from "../../../quote.ts";
import { shellScript } from "../../../shell-script.ts";
import type { Shell } from "../../../shell.ts";
import { openSshProgram, openSshShell } from "../../../ssh/ssh-host.ts";
import { missing, openShellBy, programTimeoutMs, runProgram, type Ended } from "../program.ts";

export class Engine {
  readonly access: EngineAccess;
  readonly #env: NodeJS.ProcessEnv;
  #shell: Shell | undefined;
  #isClosed = false;

  constructor(access: EngineAccess, env: NodeJS.ProcessEnv) {
    this.access = access;
    this.#env = env;
  }

  /** @throws QuorateError E_SSH_* */
  attempt(...args: readonly string[]): Promise<Ended> {
    return this.#onMachine([this.access.program, ...args]);
  }

  /** On the machine where the engine's program runs. @returns undefined when that cannot be seen @throws like `attempt` */
  async hasFile(path: string): Promise<boolean | undefined> {
    const script = shellScript("host/places/container/engine/find-file.sh", [quote(path)]);
    const answer = (await this.#onMachine(["/bin/sh", "-c", script])).stdout.toString("utf8").trim();
    return answer === "" ? undefined : answer === "present";
  }

  async #onMachine(argv: readonly [string, ...string[]]): Promise<Ended> {
    const { ssh } = this.access;
    if (ssh === undefined) return runProgram(argv, this.#env);
    const open = (): Shell => openSshShell(ssh.host, ssh, { environment: this.#env });
    const request = { script: argv.map(quote).join(" "), timeoutMs: programTimeoutMs };
    // An access removes its helpers after their engines were closed.
    if (this.#isClosed) {
      const shell = open();
      return shell.run(request).finally(() => shell.close());
    }
    if (this.#shell === undefined || this.#shell.ended !== undefined) this.#shell = open();
    return this.#shell.run(request);
  }

  /** @throws QuorateError E_CONTAINER, E_CONTAINER_DENIED, E_SSH_* */
  async run(...args: readonly string[]): Promise<Ended> {
    const ended = await this.attempt(...args);
    if (ended.status === 0) return ended;
    throw this.failure(args[0] ?? "", ended.status === missing ? "there is no such program" : ended.stderr);
  }

  /** @param user by default that of the container */
  openShellIn(container: string, user?: string): Shell {
    const { program, ssh } = this.access;
    const enter = [program, "exec", "-i", ...(user === undefined ? [] : [`--user=${user}`]), container];
    if (ssh !== undefined) return openSshShell(ssh.host, ssh, { environment: this.#env }, enter);
    return openShellBy(container, enter, this.#env, (stderr) => this.failure("exec", stderr));
  }

  /** Runs a program in a container, whose input and output are the child's. Returns at once. */
  spawnIn(container: string, argv: readonly string[]): ChildProcessWithoutNullStreams {
    const { program, ssh } = this.access;
    const args = ["exec", "-i", container, ...argv];
    if (ssh === undefined) return spawn(program, args, { env: this.#env, detached: true });
    return openSshProgram(ssh, { environment: this.#env }, [program, ...args]);
  }

  failure(verb: string, stderr: string): QuorateError {
    const { program, ssh } = this.access;
    const details = { where: ssh?.host, found: stderr.trim().slice(-2_000) };
    if (/permission denied.*(?:socket|\.sock)/i.test(stderr))
      return new QuorateError("E_CONTAINER_DENIED", `this user may not use ${program}`, {
        ...details,
        remedies: [repeating`run the same command with sudo, or add the user to the group ${program}`],
      });
    return new QuorateError("E_CONTAINER", `\`${program} ${verb}\` has failed`, details);
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#shell?.close();
  }
}
