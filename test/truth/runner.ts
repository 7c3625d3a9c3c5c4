/**
 * Runs cases. As root, each has its own network, processes and mounts, and finds a copy of a prepared cluster at the
 * path where that was built. Otherwise each builds its cluster on free ports. A case with healing has a lab.
 */
import { execFile, spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, renameSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import prepareLabs from "../lab/before-all.ts";
import { freePorts } from "../support/free-ports.ts";
import { dropsTraffic, type Layout, type TruthCase } from "./case.ts";
import { tryOnHosts } from "./hosts/trial.ts";
import { binaries, Cores, inNamespaces, namespaces } from "./isolation.ts";
import { portsPerSite } from "./site.ts";
import type { Judgement } from "./trial.ts";
import type { Order } from "./worker.ts";

const run = promisify(execFile);

export interface Result extends Omit<Judgement, "outcome"> {
  /** left out: this machine cannot run the case. error: the harness could not finish it. */
  readonly outcome: Judgement["outcome"] | "left out" | "error";
  /** Of a case that is broken or has an error. Its `transcript.txt` has everything that quorate printed. */
  readonly folder?: string;
}

const caseLimitMs = 600_000;

export class Runner {
  readonly isIsolated: boolean = spawnSync("unshare", [...namespaces, "ip", "link", "set", "lo", "up"]).status === 0;
  readonly #canDrop = this.isIsolated && spawnSync("unshare", [...namespaces, "nft", "list", "ruleset"]).status === 0;
  readonly #main: string;
  readonly #keepsAll: boolean;
  readonly #work = mkdtempSync(join(tmpdir(), "quorate-truth-"));
  readonly #prepared = new Map<string, Promise<string>>();
  #labs: Promise<void> | undefined;

  readonly #cores = new Cores();

  /** @param main the script of the build that is judged @param keepsAll also the folders of cases that pass */
  constructor(main: string, keepsAll = false) {
    this.#main = main;
    this.#keepsAll = keepsAll;
    mkdirSync(join(this.#work, "site"));
  }

  /** @returns what this machine lacks for the case, if anything */
  lacks(one: TruthCase): string | undefined {
    if (one.act.verb === "repair" && !this.isIsolated) return "starting etcd on a copy needs root, unshare and ip";
    return dropsTraffic(one) && !this.#canDrop ? "dropping traffic needs root, unshare, ip and nft" : undefined;
  }

  async run(one: TruthCase): Promise<Result> {
    const lacks = this.lacks(one);
    if (lacks !== undefined) return { outcome: "left out", breaches: [], summary: lacks };
    const folder = mkdtempSync(join(tmpdir(), `quorate-truth-case-${one.seed}-`));
    try {
      const judgement = await this.#judge(one, folder);
      if (judgement.outcome === "broken" || this.#keepsAll) return { ...judgement, folder: await shrunk(folder) };
      rmSync(folder, { recursive: true, force: true });
      return judgement;
    } catch (error) {
      const { stderr, message } = error as Error & { stderr?: string };
      return { outcome: "error", breaches: [], summary: stderr?.trim() || message, folder };
    }
  }

  close(): void {
    rmSync(this.#work, { recursive: true, force: true });
  }

  async #judge(one: TruthCase, folder: string): Promise<Judgement> {
    const { act } = one;
    if (one.heals === true && act.verb === "repair") {
      await (this.#labs ??= prepareLabs());
      return this.#cores.onIdlest((core) => tryOnHosts(one, act, { folder, main: this.#main, core }));
    }
    if (this.isIsolated) await this.#copyPrepared(one, folder);
    return JSON.parse(
      await this.#inWorker(folder, { layout: one, prepares: !this.isIsolated, case: one }),
    ) as Judgement;
  }

  async #copyPrepared({ version, size, snapshotCount, isSecured }: Layout, folder: string): Promise<void> {
    const name = `${version}-${size}-${snapshotCount ?? 0}-${isSecured === true}`;
    const layout = { version, size, snapshotCount, isSecured };
    if (!this.#prepared.has(name)) this.#prepared.set(name, this.#prepare(name, layout));
    const prepared = await this.#prepared.get(name)!;
    await run("cp", ["-a", "--sparse=always", `${prepared}/.`, folder]);
    for (const [index, path] of binaries.entries())
      await run("cp", ["-al", `${prepared}-${index}`, join(folder, path)]);
  }

  async #prepare(name: string, layout: Layout): Promise<string> {
    const folder = join(this.#work, name);
    mkdirSync(folder);
    await this.#inWorker(folder, { layout, prepares: true });
    for (const [index, path] of binaries.entries()) renameSync(join(folder, path), `${folder}-small-${index}`);
    return shrunk(folder);
  }

  async #inWorker(folder: string, order: Omit<Order, "place">): Promise<string> {
    const { isIsolated } = this;
    const seenAt = isIsolated ? join(this.#work, "site") : folder;
    const ports = isIsolated
      ? Array.from({ length: portsPerSite }, (_, index) => 20_000 + index)
      : await freePorts(portsPerSite);
    const place = { folder: seenAt, main: this.#main, ports, isIsolated };
    const worker = [join(import.meta.dirname, "worker.ts"), JSON.stringify({ ...order, place })];
    const isolated = [
      ...namespaces,
      "bash",
      "--norc",
      "-c",
      inNamespaces,
      "bash",
      folder,
      seenAt,
      process.execPath,
      ...worker,
    ];
    const ended = await this.#cores.onIdlest((core) => {
      const onCore = ["--cpu-list", String(core)];
      return isIsolated
        ? run("taskset", [...onCore, "unshare", ...isolated], { timeout: caseLimitMs, killSignal: "SIGKILL" })
        : run("taskset", [...onCore, process.execPath, ...worker]);
    });
    return ended.stdout;
  }
}

/** etcd reserves 128 MB for each member's log. @returns a copy without these and the binaries, instead of the folder */
async function shrunk(folder: string): Promise<string> {
  for (const path of binaries) rmSync(join(folder, path), { recursive: true, force: true });
  const kept = `${folder}-small`;
  await run("cp", ["-a", "--sparse=always", folder, kept]);
  rmSync(folder, { recursive: true });
  return kept;
}
