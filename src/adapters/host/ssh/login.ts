/** An ssh process that serves local sockets once it has logged in. */
import type { ChildProcessWithoutNullStreams } from "node:child_process";
import { existsSync } from "node:fs";
import { setTimeout as pause } from "node:timers/promises";
import { within } from "../../../base/time/within.ts";
import type { Ending } from "../shell.ts";
import { noteLogin } from "./recent-logins.ts";
import { loginTimeoutMs, type SshOptions, type SshTarget } from "./ssh-target.ts";

const pollMs = 10;
const exitMs = 2_000;
/** Maximum length of the messages from ssh that are kept. */
const stderrLimit = 16_384;

export class Login {
  /** Resolves with undefined when all sockets exist, or else with how ssh has ended. */
  readonly failure: Promise<Ending | undefined>;
  readonly #child: ChildProcessWithoutNullStreams;
  readonly #exit: Promise<unknown>;
  #stderr = "";
  #ending: Pick<Ending, "reason" | "status" | "cause"> | undefined;

  constructor(
    child: ChildProcessWithoutNullStreams,
    sockets: readonly string[],
    target: SshTarget,
    options: SshOptions,
  ) {
    this.#child = child;
    child.stdin.on("error", () => undefined);
    child.stdout.resume();
    child.stderr.on(
      "data",
      (chunk: Buffer) => (this.#stderr = `${this.#stderr}${chunk.toString()}`.slice(-stderrLimit)),
    );
    child.once("error", (cause) => (this.#ending ??= { reason: "spawn", status: undefined, cause }));
    child.once("exit", (status) => (this.#ending ??= { reason: "exit", status: status ?? undefined }));
    this.#exit = new Promise((resolve) => child.once("exit", resolve).once("error", resolve));
    this.failure = this.#awaitSockets(sockets, target, options);
  }

  get hasEnded(): boolean {
    return this.#ending !== undefined;
  }

  get stderr(): string {
    return this.#stderr;
  }

  async close(): Promise<void> {
    this.#child.stdin.destroy();
    this.#child.kill();
    await within(exitMs, this.#exit, undefined);
  }

  async #awaitSockets(sockets: readonly string[], target: SshTarget, options: SshOptions): Promise<Ending | undefined> {
    const deadline = performance.now() + loginTimeoutMs(options);
    while (!this.hasEnded && performance.now() < deadline) {
      if (sockets.every((path) => existsSync(path))) {
        noteLogin(target, options);
        return undefined;
      }
      await pause(pollMs);
    }
    this.#ending ??= { reason: "silence", status: undefined };
    await this.close();
    return { ...this.#ending, ready: false, chatter: "", stderr: this.#stderr.trim() };
  }
}
