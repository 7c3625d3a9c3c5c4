/** A cluster that quorate runs on loopback, in a temporary folder and on free ports. */
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { loadSpec } from "../src/index.ts";
import { type Timed, execute, must, until } from "../test/lab/execute.ts";
import { project } from "../test/lab/folders.ts";
import { etcdFolder } from "../test/support/etcd-binaries.ts";
import { freePorts } from "../test/support/free-ports.ts";
import type { Identity } from "./anchors/raw-read.ts";
import { main } from "./measured-build.ts";
import { peakMegabytes, reportingMemory } from "./peak-memory.ts";
import { isProcess, startOf } from "../test/support/processes.ts";

export const version = "3.5.30";
/** Cache for binaries, which is filled before the measurements. */
export const cache = join(project, ".cache", "bench-cache");

/** The variables in the output of `quorate export etcdctl`. */
export function environmentIn(exported: string): Readonly<Record<string, string>> {
  const lines = [...exported.matchAll(/^(?:export )?(ETCDCTL_\w+)=['"]?([^'"\n]*)['"]?$/gm)];
  return Object.fromEntries(lines.map((found) => [found[1] ?? "", found[2] ?? ""]));
}

export class LocalCluster {
  readonly folder: string;
  readonly file: string;
  readonly names: readonly string[];
  readonly clientUrls: readonly string[];
  readonly #lines: readonly string[];

  private constructor(ports: readonly number[], below: string) {
    this.folder = mkdtempSync(join(below, "quorate-bench-"));
    this.file = join(this.folder, "cluster.yaml");
    const size = ports.length / 2;
    const sorted = [...ports].sort((one, other) => one - other);
    this.names = Array.from({ length: size }, (_, index) => `m${index + 1}`);
    const members = this.names.map((name, index) => {
      const [peer, client] = [sorted[index], sorted[size + index]];
      return `  ${name}: { address: 127.0.0.1, client: { port: ${client} }, peer: { port: ${peer} } }`;
    });
    this.clientUrls = sorted.slice(size).map((port) => `https://127.0.0.1:${port}`);
    this.#lines = ["members:", ...members, `release: { sources: [given], from: ${etcdFolder(version)} }`];
    this.write({});
  }

  /** Writes the cluster file. @param settings etcd settings, with their names in the file */
  write(settings: Readonly<Record<string, string | number>>): void {
    const listed = Object.entries(settings).map(([name, value]) => `${name}: ${value}`);
    const etcd = `etcd: { version: ${version}, settings: { ${listed.join(", ")} } }`;
    writeFileSync(this.file, `${["name: bench", "hosts: local", etcd, ...this.#lines].join("\n")}\n`);
  }

  /** @param below parent folder of the cluster's folder */
  static async of(size: number, below = tmpdir()): Promise<LocalCluster> {
    return new LocalCluster(await freePorts(2 * size), below);
  }

  /** Runs `quorate ARGS`. @throws Error when it fails */
  quorate(...args: readonly string[]): Promise<Timed> {
    return this.#run([], args);
  }

  /** The same, and adds the peak memory of the process, in MB, to `peaks`. */
  async measured(peaks: number[], ...args: readonly string[]): Promise<Timed> {
    const ended = await this.#run(reportingMemory, args);
    peaks.push(peakMegabytes(ended.stderr));
    return ended;
  }

  async #run(ofNode: readonly string[], args: readonly string[]): Promise<Timed> {
    const argv = [process.execPath, ...ofNode, main, ...args];
    const ended = await execute(argv, { cwd: this.folder, env: { QUORATE_CACHE: cache } });
    if (ended.code !== 0)
      throw new Error(`quorate ${args.join(" ")} ended with ${ended.code}\n${ended.stdout}${ended.stderr}`);
    return ended;
  }

  /**
   * Runs etcdctl with the environment from `quorate export etcdctl`.
   * @returns its result, and its duration without the export
   */
  async etcdctl(...args: readonly string[]): Promise<Timed> {
    const env = await this.#exported();
    const ended = await execute([join(etcdFolder(version), "etcdctl"), ...args], { cwd: this.folder, env });
    if (ended.code !== 0)
      throw new Error(`etcdctl ${args.join(" ")} ended with ${ended.code}\n${ended.stdout}${ended.stderr}`);
    return ended;
  }

  /** The variables that `quorate export etcdctl` prints. */
  async #exported(): Promise<Readonly<Record<string, string>>> {
    return environmentIn((await this.quorate("export", "etcdctl")).stdout);
  }

  /** Identity of a client that every member trusts. */
  async identity(): Promise<Identity> {
    const env = await this.#exported();
    const pem = (name: string): string => readFileSync(env[`ETCDCTL_${name}`] ?? "", "utf8");
    return { ca: pem("CACERT"), cert: pem("CERT"), key: pem("KEY") };
  }

  /** The ID of a member's process. */
  pid(member: string): number {
    return Number(readFileSync(this.#record(member), "utf8").trim().split(/\s/)[0]);
  }

  /** Starts a member with quorate's own script, but without a run, which would repair the other members too. */
  async start(member: string): Promise<void> {
    const paths = (await loadSpec(this.file)).members.find(({ name }) => name === member)?.paths;
    if (paths === undefined) throw new Error(`the cluster has no member ${member}`);
    const script = join(project, "src", "adapters", "host", "places", "process", "become-member.sh");
    await must(["setsid", "--fork", "sh", script, paths.unit, paths.state]);
  }

  async kill(member: string): Promise<void> {
    const pid = this.pid(member);
    process.kill(pid, "SIGKILL");
    await until(`${member} to end`, 10_000, () => startOf(pid) === undefined);
  }

  /** Kills a member's process and removes its data. */
  async lose(member: string): Promise<void> {
    await this.kill(member);
    this.removeData(member);
  }

  removeData(member: string): void {
    rmSync(join(this.#home(member), "data"), { recursive: true });
  }

  readonly #home = (member: string): string => join(this.folder, ".quorate", "bench", "members", member);
  readonly #record = (member: string): string => join(this.#home(member), "state", "etcd.pid");

  /** Destroys the cluster with quorate and removes the folder. */
  async remove(): Promise<void> {
    try {
      await this.quorate("destroy", "--yes", "--name", "bench");
    } finally {
      // No process may remain when quorate fails.
      await this.discard();
    }
  }

  /**
   * Removes the cluster without quorate, which stops every member gracefully and takes longer than forming the cluster.
   */
  async discard(): Promise<void> {
    await this.killAll();
    rmSync(this.folder, { recursive: true, force: true });
  }

  /** The IDs of the members' processes. */
  running(): number[] {
    const recorded = this.names.filter((member) => existsSync(this.#record(member)));
    return recorded
      .filter((member) => isProcess(this.pid(member), `--name=${member}`))
      .map((member) => this.pid(member));
  }

  async killAll(): Promise<void> {
    for (const pid of this.running()) {
      process.kill(pid, "SIGKILL");
      await until(`the process ${pid} to end`, 10_000, () => startOf(pid) === undefined);
    }
  }
}

/** Fills the cache with the binaries, so that no measured run has to. */
export async function warmCache(): Promise<void> {
  const cluster = await LocalCluster.of(3);
  await cluster.quorate("up", "--yes");
  await cluster.remove();
}
