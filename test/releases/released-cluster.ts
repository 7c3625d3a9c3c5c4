/** A local cluster that a release creates. `quorate`, `must` and `json` run today's build in the same folder. */
import { execFile } from "node:child_process";
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { said, type Ended } from "../cli/quorate.ts";
import { BrokenCluster } from "../recovery/broken-cluster.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { freePorts } from "../support/free-ports.ts";
import { startServe } from "../web/served.ts";
import { quickMain } from "./bundle-release.ts";
import { checkout, type Release } from "./releases.ts";

export class ReleasedCluster extends BrokenCluster {
  readonly #release: Release;

  constructor(release: Release) {
    super("3.5.30");
    this.#release = release;
    // Today's build then finds the binaries as the release has cached them.
    this.env.QUORATE_CACHE = this.at("cache");
  }

  get releasedMain(): string {
    return quickMain(this.#release.folder);
  }

  /** The release writes the cluster file. @param more lines to add; their `auth` replaces the release's */
  async initByRelease(more = ""): Promise<void> {
    await this.releasedMust("init", "--hosts", "local", "--name", "trial", "--etcd", this.version);
    const ports = await freePorts(6);
    const members = [0, 1, 2].map(
      (index) => `  etcd-${index}: { client: { port: ${ports[index]} }, peer: { port: ${ports[index + 3]} } }\n`,
    );
    const written = readFileSync(this.at("cluster.yaml"), "utf8");
    const ownAuth = /^auth:/m.test(more) ? written.replace(/^auth:\n(?: .*\n)+/m, "") : written;
    const text = ownAuth.replace(/^members:\n(?: .*\n)+/m, `members:\n${members.join("")}`);
    const source = `release: { sources: [cache, given], from: ${etcdFolder(this.version)} }`;
    writeFileSync(this.at("cluster.yaml"), `${text}\n${source}\n${more}`);
  }

  released(...args: readonly string[]): Promise<Ended> {
    return this.#node([this.releasedMain, ...args]);
  }

  async releasedMust(...args: readonly string[]): Promise<Ended> {
    const ended = await this.released(...args);
    if (ended.code !== 0) throw new Error(`the release failed: ${said(ended)}`);
    return ended;
  }

  /** Runs the release, and kills it after its first step of this kind. */
  async releasedUntil(kind: string, ...args: readonly string[]): Promise<void> {
    const killer = join(import.meta.dirname, "kill-after-step.mjs");
    // A bundle has its own copy of the steps, which the killer does not reach.
    const main = join(this.#release.folder, "dist/cli/main.js");
    const ended = await this.#node(["--import", killer, main, ...args], { KILL_AFTER: kind });
    if (ended.code !== 255) throw new Error(`the release was not killed: ${said(ended)}`);
  }

  /** Runs a module in which "quorate" is today's library. */
  runProgram(text: string): Promise<Ended> {
    if (mkdirSync(this.at("node_modules"), { recursive: true })) symlinkSync(checkout, this.at("node_modules/quorate"));
    writeFileSync(this.at("program.mjs"), text);
    return this.#node(["program.mjs"]);
  }

  /** Runs `quorate serve` of a build during the work. */
  async whileServing<T>(main: string, port: number, work: () => Promise<T>): Promise<T> {
    const serving = startServe({ main, folder: this.folder, env: this.env }, ["--listen", String(port)]);
    try {
      await serving.printed(`http://127.0.0.1:${port}`);
      return await work();
    } finally {
      await serving.end("SIGTERM");
    }
  }

  /** The process IDs of the members, from their own files. */
  pids(): string[] {
    const members = [0, 1, 2].map((index) => this.at(`.quorate/trial/members/etcd-${index}`));
    return members.map((folder) => readFileSync(join(folder, "state/etcd.pid"), "utf8"));
  }

  #node(argv: readonly string[], env: object = {}): Promise<Ended> {
    return new Promise((resolve) => {
      const options = { cwd: this.folder, env: { ...this.env, ...env }, maxBuffer: 64 << 20 };
      const child = execFile(process.execPath, argv, options, (error, stdout, stderr) =>
        resolve({ code: error === null ? 0 : (child.exitCode ?? 255), stdout, stderr }),
      );
      child.stdin?.end();
    });
  }
}
