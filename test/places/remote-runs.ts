/** The test's side of driver.ts. Calls are made one at a time. */
import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { createInterface } from "node:readline";
import type { Call, Reply } from "./driver.ts";
import type { Run, Target } from "./run.ts";

export type RemoteRun = Pick<Run, keyof Run>;

/** Starts a program on the operator's machine, with pipes for its input and output. */
export type Launch = (argv: readonly [string, ...string[]]) => ChildProcess;

export class RemoteRuns {
  readonly #driver: ChildProcess;
  readonly #replies: AsyncIterator<string, undefined>;
  readonly #ended: Promise<unknown>;

  constructor(launch: Launch) {
    this.#driver = launch([process.execPath, join(import.meta.dirname, "driver.ts")]);
    const { stdout, stderr } = this.#driver;
    if (stdout === null) throw new Error("the driver has no pipe");
    stderr?.pipe(process.stderr);
    this.#replies = createInterface({ input: stdout })[Symbol.asyncIterator]();
    this.#ended = once(this.#driver, "exit");
  }

  /** Searches anew, and closes the run after the work. */
  async inRun<T>(target: Target, work: (run: RemoteRun) => Promise<T>): Promise<T> {
    const run = await this.#call<number>({ open: target });
    const remote =
      <R>(method: keyof Run) =>
      (...args: unknown[]): Promise<R> =>
        this.#call<R>({ run, method, args });
    const opened: RemoteRun = {
      found: remote("found"),
      observe: remote("observe"),
      stop: remote("stop"),
      start: remote("start"),
      kill: remote("kill"),
      list: remote("list"),
      read: remote("read"),
      lock: remote("lock"),
      unlock: remote("unlock"),
      close: remote("close"),
    };
    try {
      return await work(opened);
    } finally {
      await opened.close();
    }
  }

  async end(): Promise<void> {
    this.#driver.stdin?.end();
    await this.#ended;
  }

  async #call<T>(call: Call): Promise<T> {
    this.#driver.stdin?.write(`${JSON.stringify(call)}\n`);
    const { value: line } = await this.#replies.next();
    if (line === undefined) throw new Error("the driver has exited");
    const { value, error } = JSON.parse(line) as Reply;
    if (error !== undefined) throw new Error(error);
    return value as T;
  }
}
