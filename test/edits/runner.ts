/**
 * Runs cases. Each has its own network, processes and mounts, and finds a copy of a prepared cluster at the path where
 * that was built.
 */
import { execFile } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { serialize } from "node:v8";
import { binaries, Cores, inNamespaces, namespaces } from "../truth/isolation.ts";
import type { EditCase } from "./cases.ts";
import { makeCertificates } from "./certificates.ts";
import type { Verdict } from "./trial.ts";
import type { Order } from "./worker.ts";

const run = promisify(execFile);

export interface Result extends Verdict {
  readonly id: string;
  readonly seconds: number;
  /** A case that fails keeps its transcript, beside its members' logs and certificates. */
  readonly transcript?: string;
}

const remove = (path: string): void => rmSync(path, { recursive: true, force: true });

export class Runner {
  readonly #work = mkdtempSync(join(tmpdir(), "quorate-edits-"));
  readonly #prepared = new Map<string, Promise<string>>();
  readonly #cores = new Cores();
  private readonly main: string;

  /** @param main the script of the build that is judged */
  constructor(main: string) {
    this.main = main;
    mkdirSync(join(this.#work, "site"));
    makeCertificates(join(this.#work, "pki"));
  }

  async run(one: EditCase): Promise<Result> {
    const began = performance.now();
    const directory = mkdtempSync(join(tmpdir(), "quorate-edits-case-"));
    const verdict = await this.#judge(one, directory).catch(
      ({ stderr, message }: Error & { stderr?: string }): Verdict => ({
        end: "error",
        said: [],
        complaints: [stderr?.trim() || message],
      }),
    );
    const result = { id: one.id, ...verdict, seconds: Math.round((performance.now() - began) / 1000) };
    if (verdict.complaints.length === 0) {
      remove(directory);
      return result;
    }
    await run("find", [directory, "-type", "f", "-size", "+10M", "!", "-name", "*.log", "-delete"]);
    return { ...result, transcript: join(directory, "transcript.txt") };
  }

  close(): void {
    remove(this.#work);
  }

  async #judge(one: EditCase, directory: string): Promise<Verdict> {
    const name = `${one.base}-${one.version}`;
    if (!this.#prepared.has(name)) this.#prepared.set(name, this.#prepare(name, one));
    const prepared = await this.#prepared.get(name)!;
    await run("cp", ["-a", "--sparse=always", `${prepared}/.`, directory]);
    for (const [index, path] of binaries.entries())
      await run("cp", ["-al", `${prepared}-${index}`, join(directory, path)]);
    return JSON.parse(await this.#inWorker("try", one, directory)) as Verdict;
  }

  async #prepare(name: string, one: EditCase): Promise<string> {
    const prepared = join(this.#work, name);
    const draft = `${prepared}-draft`;
    mkdirSync(draft);
    await this.#inWorker("prepare", one, draft);
    for (const [index, path] of binaries.entries()) await run("mv", [join(draft, path), `${prepared}-${index}`]);
    await run("cp", ["-a", "--sparse=always", draft, prepared]);
    remove(draft);
    return prepared;
  }

  async #inWorker(task: Order["task"], one: EditCase, directory: string): Promise<string> {
    const order: Order = { task, case: one, folder: join(this.#work, "site"), main: this.main };
    const worker = [join(import.meta.dirname, "worker.ts"), serialize(order).toString("base64")];
    const unshare = ["unshare", ...(process.getuid?.() === 0 ? [] : ["--map-root-user"]), ...namespaces];
    const shell = ["bash", "--norc", "-c", inNamespaces, "bash", directory, order.folder];
    const command = [...unshare, ...shell, process.execPath, ...worker];
    const { stdout } = await this.#cores.onIdlest((core) =>
      run("taskset", ["--cpu-list", String(core), ...command], { timeout: 600_000, killSignal: "SIGKILL" }),
    );
    return stdout;
  }
}
