/** Runs a release in its workspace, and keeps a copy of each stage. */
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { said, type Ended } from "../../support/ended.ts";
import { startServe } from "../../web/served.ts";
import { copyLean, type Stage } from "../archive.ts";
import { quickMain } from "../bundle-release.ts";
import { importBuilt, isFrom } from "../releases.ts";
import { clientPort, peerPort, servePort, version, Workspace } from "../workspace.ts";

/** etcd reads the real clock, so what it must accept lasts for decades. */
export const validity = "validity: { ca: 99y, leaf: 90y }";

export class Writer extends Workspace {
  /** Has a directory for each stage. */
  readonly copies = mkdtempSync(join(tmpdir(), "quorate-stages-"));
  readonly stages: Record<string, Stage> = {};

  isFrom(name: string): boolean {
    return isFrom(name, this.release);
  }

  /** Begins again with a directory that has only etcd's programs. */
  async begin(versions: readonly string[] = [version]): Promise<void> {
    await this.clear();
    mkdirSync(this.at("home"), { mode: 0o700 });
    for (const one of versions)
      for (const name of ["etcd", "etcdctl", "etcdutl"]) this.write(`etcd/${one}/${name}`, "");
    this.fillPrograms();
  }

  /** The release writes the cluster file. @param more lines to add; their `auth` or `etcd` replaces the release's */
  async init(count: number, more: string): Promise<void> {
    await this.must("init", "--hosts", "local", "--name", "trial", "--etcd", version);
    const members = Array.from(
      { length: count },
      (_, at) => `  etcd-${at}: { client: { port: ${clientPort(at)} }, peer: { port: ${peerPort(at)} } }\n`,
    );
    const source = `release: { sources: [cache, given], from: ${this.at(`etcd/${version}`)} }\n`;
    this.edit("cluster.yaml", (written) => {
      const kept = written
        .replace(/^(auth|etcd):\n(?: .*\n)+/gm, (section, name) => (more.includes(`${name}: {`) ? "" : section))
        .replace(/^members:\n(?: .*\n)+/m, `members:\n${members.join("")}`);
      return `${kept}\n${source}${count === 1 ? "allow-single: true\n" : ""}${more}`;
    });
  }

  quorate(...args: readonly string[]): Promise<Ended> {
    console.log(`  quorate ${args.join(" ")}`);
    return this.execute(process.execPath, [quickMain(this.release.folder), ...args]);
  }

  async must(...args: readonly string[]): Promise<string> {
    const ended = await this.quorate(...args);
    if (ended.code !== 0) throw new Error(`the release failed: ${said(ended)}`);
    return ended.stdout;
  }

  /** Keeps what the release prints with `--json` in the file `printed.json`. */
  async print(...calls: readonly string[]): Promise<void> {
    const printed = (this.has("printed.json") ? JSON.parse(this.read("printed.json")) : {}) as Record<string, Ended>;
    for (const call of calls) printed[call] = await this.quorate(...call.split(" "), "--json");
    this.write("printed.json", JSON.stringify(printed));
  }

  /** Runs the release, and kills it after its first step of this kind. */
  async killAfter(kind: string, ...args: readonly string[]): Promise<void> {
    console.log(`  quorate ${args.join(" ")}, until ${kind}`);
    const killer = join(import.meta.dirname, "../kill-after-step.mjs");
    // A bundle has its own copy of the steps, which the killer does not reach.
    const main = join(this.release.folder, "dist/cli/main.js");
    const ended = await this.execute(process.execPath, ["--import", killer, main, ...args], { KILL_AFTER: kind });
    if (ended.code !== 255) throw new Error(`the release was not killed: ${said(ended)}`);
  }

  /**
   * Lets the release mark a single member again, now that it has a key that stays. Otherwise the marker knows the data
   * only by the birth time of its directory, which no copy has.
   */
  async markWithKeys(state: string, target: readonly string[]): Promise<void> {
    await this.etcdctlAt(target, "put", "/kept", "always");
    if (!this.isFrom("1b0bec2")) return;
    this.remove(`${state}/member.json`);
    await this.must("up", "--yes");
  }

  async whileServing<T>(work: (url: string) => Promise<T>): Promise<T> {
    console.log("  quorate serve");
    const { folder, env } = this;
    const build = { main: quickMain(this.release.folder), folder, env: env as never };
    const serving = startServe(build, ["--listen", String(servePort)]);
    try {
      await serving.printed(`http://127.0.0.1:${servePort}`);
      return await work(`http://127.0.0.1:${servePort}`);
    } finally {
      await serving.end("SIGTERM");
    }
  }

  /** A module of the release. */
  import<T>(...paths: readonly string[]): Promise<T> {
    return importBuilt(this.release.folder, ...paths);
  }

  /** Copies the directory while the members are paused, so the copy is what a power loss would leave. */
  keep(stage: string, facts: object = {}): void {
    const running = this.running();
    for (const pid of running.values()) process.kill(pid, "SIGSTOP");
    copyLean(this.folder, join(this.copies, stage));
    for (const pid of running.values()) process.kill(pid, "SIGCONT");
    this.stages[stage] = { at: new Date().toISOString(), running: [...running.keys()].sort(), facts };
    console.log(`  kept ${stage}`);
  }

  /** Goes back to a stage, and lets the release start its members. */
  async rewind(stage: string): Promise<void> {
    await this.clear();
    execFileSync("cp", ["--archive", `${join(this.copies, stage)}/.`, this.folder]);
    this.fillPrograms();
    await this.must("up", "--yes");
  }

  async leave(): Promise<void> {
    await this.kill();
    for (const folder of [this.folder, this.copies]) rmSync(folder, { recursive: true, force: true });
  }
}
