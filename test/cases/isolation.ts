/**
 * Lets cases on local members run side by side. Each has its own network, processes and mounts, and finds a copy of a
 * prepared cluster at the path where that was built.
 */
import { execFile } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import type { Transcript } from "./transcript.ts";

const run = promisify(execFile);

export const namespaces = ["--net", "--pid", "--mount-proc", "--kill-child"];

/** bash stays as the first process, which collects the members that have ended. */
const inNamespaces = 'ip link set lo up && mount --bind "$1" "$2" && "${@:3}"; exit $?';

/** Large folders, which the copies of a prepared cluster share by links. */
const binaries = [".quorate/trial/bin", "cache"];

const caseLimitMs = 600_000;

const remove = (path: string): void => rmSync(path, { recursive: true, force: true });

/** The cores that this process may use. */
function ownCores(): number[] {
  const list = /^Cpus_allowed_list:\s*(.*)/m.exec(readFileSync("/proc/self/status", "utf8"))?.[1] ?? "0";
  return list.split(",").flatMap((range) => {
    const [first = 0, last = first] = range.split("-").map(Number);
    return Array.from({ length: last - first + 1 }, (_, index) => first + index);
  });
}

export class Isolation {
  /** For what all cases share. */
  readonly work: string = mkdtempSync(join(tmpdir(), "quorate-cases-"));
  /** Here each case finds its own directory. */
  readonly seenAt: string = join(this.work, "site");
  readonly #prepared = new Map<string, Promise<string>>();
  readonly #cores = ownCores().map((core) => ({ core, cases: 0 }));

  constructor() {
    mkdirSync(this.seenAt);
  }

  /** Each case stays on one core. Node and Go then start fewer threads, which saves a third of their time. */
  async onIdlestCore<T>(work: (core: number) => Promise<T>): Promise<T> {
    const idlest = this.#cores.toSorted((one, other) => one.cases - other.cases)[0]!;
    idlest.cases += 1;
    try {
      return await work(idlest.core);
    } finally {
      idlest.cases -= 1;
    }
  }

  /** @param directory is mounted at `seenAt`; without one, Node gets no namespaces @returns the standard output */
  async runNode(args: readonly string[], directory: string | undefined): Promise<string> {
    const unshare = ["unshare", ...(process.getuid?.() === 0 ? [] : ["--map-root-user"]), ...namespaces];
    const shell = ["bash", "--norc", "-c", inNamespaces, "bash"];
    const entrance = directory === undefined ? [] : [...unshare, ...shell, directory, this.seenAt];
    // Outside of namespaces, a kill would leave the members behind.
    const limit = directory === undefined ? {} : ({ timeout: caseLimitMs, killSignal: "SIGKILL" } as const);
    const ended = await this.onIdlestCore((core) =>
      run("taskset", ["--cpu-list", String(core), ...entrance, process.execPath, ...args], limit),
    ).catch((error: Error & { stderr?: string }) => {
      throw new Error(error.stderr?.trim() || error.message);
    });
    return ended.stdout;
  }

  /** @param prepare builds the cluster in the directory that it gets, once for each name */
  async copyPrepared(name: string, directory: string, prepare: (draft: string) => Promise<unknown>): Promise<void> {
    if (!this.#prepared.has(name)) this.#prepared.set(name, this.#prepare(join(this.work, name), prepare));
    const prepared = await this.#prepared.get(name)!;
    await run("cp", ["-a", "--sparse=always", `${prepared}/.`, directory]);
    for (const [index, path] of binaries.entries())
      await run("cp", ["-al", `${prepared}-${index}`, join(directory, path)]);
  }

  close(): void {
    remove(this.work);
  }

  async #prepare(prepared: string, prepare: (draft: string) => Promise<unknown>): Promise<string> {
    const draft = `${prepared}-draft`;
    mkdirSync(draft);
    await prepare(draft);
    for (const [index, path] of binaries.entries()) renameSync(join(draft, path), `${prepared}-${index}`);
    await shrink(draft, prepared);
    return prepared;
  }
}

/** etcd reserves 128 MB for each member's log. The copy lacks these and the binaries, and replaces the directory. */
async function shrink(directory: string, copy: string): Promise<void> {
  for (const path of binaries) remove(join(directory, path));
  await run("cp", ["-a", "--sparse=always", directory, copy]);
  remove(directory);
}

/**
 * Gives the work a new directory. Its `transcript.txt` is added to the case's transcript, and after a failure its other
 * files are kept beside that.
 */
export async function inDirectory<T extends { readonly outcome: string }>(
  transcript: Transcript,
  work: (directory: string) => Promise<T>,
): Promise<T> {
  const directory = mkdtempSync(join(tmpdir(), "quorate-case-"));
  let isKept = true;
  try {
    const verdict = await work(directory);
    isKept = verdict.outcome === "failed" || verdict.outcome === "error";
    return verdict;
  } finally {
    transcript.include(join(directory, "transcript.txt"));
    if (isKept) await shrink(directory, join(transcript.directory, "files"));
    else remove(directory);
  }
}
