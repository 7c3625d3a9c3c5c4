/** The operator's directory in which a release writes, and in which today's build opens a copy of that. */
import { execFile, execFileSync, spawn } from "node:child_process";
import { copyFileSync, existsSync, mkdirSync, readdirSync } from "node:fs";
import { readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { request } from "node:https";
import { basename, dirname, join } from "node:path";
import { text } from "node:stream/consumers";
import { setTimeout as pause } from "node:timers/promises";
import type { Ended } from "../support/ended.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { plainOutput } from "../support/plain-output.ts";
import { isProgram, type Part } from "./archive.ts";
import { checkout, type Release } from "./releases.ts";
import { argumentsOf, endProcesses, pidsWhere } from "../support/processes.ts";

export const version = "3.5.30";

/** Below the range of `freePorts`. */
export const clientPort = (index: number): number => 9300 + index;
export const peerPort = (index: number): number => 9400 + index;
export const servePort = 9500;

export class Workspace {
  /**
   * The same on every machine, because records, links and run scripts have absolute paths. A member marker also names the
   * mount point of its data, and /tmp is often one of its own.
   */
  readonly folder: string;
  readonly env: Record<string, string>;
  readonly release: Release;

  constructor(release: Release, part: Part) {
    this.release = release;
    this.folder = `/var/tmp/quorate-${release.name}-${part}`;
    this.env = {
      HOME: this.at("home"),
      PATH: `${this.at(`etcd/${version}`)}:/usr/bin:/bin`,
      QUORATE_CACHE: this.at("cache"),
      QUORATE_FIND: "off",
      NODE_COMPILE_CACHE: join(checkout, ".cache", "node"),
      ...plainOutput,
    };
  }

  at(path: string): string {
    return join(this.folder, path);
  }

  has(path: string): boolean {
    return existsSync(this.at(path));
  }

  read(path: string): string {
    return readFileSync(this.at(path), "utf8");
  }

  write(path: string, content: string): void {
    mkdirSync(dirname(this.at(path)), { recursive: true });
    writeFileSync(this.at(path), content, { mode: 0o600 });
  }

  edit(path: string, change: (content: string) => string): void {
    this.write(path, change(this.read(path)));
  }

  remove(path: string): void {
    rmSync(this.at(path), { recursive: true });
  }

  list(path: string): string[] {
    return readdirSync(this.at(path)).sort();
  }

  /** The names of the backups in the location `vault`. */
  backupsIn(): string[] {
    return this.list("vault/backups");
  }

  /** The files of root's certificate. */
  login(records = ".quorate/trial"): { ca: string; cert: string; key: string } {
    const live = this.at(`${records}/pki/client/live`);
    return { ca: `${live}/ca.pem`, cert: `${live}/root.pem`, key: `${live}/root-key.pem` };
  }

  /** The flags of etcdctl and of quorate that lead to the first members. */
  target(count = 1, records?: string): string[] {
    const { ca, cert, key } = this.login(records);
    const endpoints = Array.from({ length: count }, (_, index) => `https://127.0.0.1:${clientPort(index)}`);
    return ["--endpoints", endpoints.join(), "--cacert", ca, "--cert", cert, "--key", key];
  }

  /** Asks the first member of the cluster `trial`. */
  etcdctl(...args: readonly string[]): Promise<string> {
    return this.etcdctlAt(this.target(), ...args);
  }

  /** Repeats the command until etcd accepts it. */
  async etcdctlAt(target: readonly string[], ...args: readonly string[]): Promise<string> {
    for (let left = 60; ; left -= 1) {
      const argv = [...target, "--command-timeout=10s", ...args];
      const { code, stdout, stderr } = await this.execute(join(etcdFolder(version), "etcdctl"), argv);
      if (code === 0) return stdout;
      if (left === 0) throw new Error(`etcdctl ${args.join(" ")}: ${stderr}`);
      await pause(500);
    }
  }

  /** All keys with their values, revisions and versions. */
  async content(): Promise<unknown> {
    return (JSON.parse(await this.etcdctl("get", "", "--prefix", "-w", "json")) as { kvs: unknown }).kvs;
  }

  /** A request to the v2 API. */
  v2(method: string, path: string): Promise<string> {
    const { ca, cert, key } = this.login();
    const options = { ca: readFileSync(ca), cert: readFileSync(cert), key: readFileSync(key), method, agent: false };
    return new Promise((resolve, reject) => {
      request(`https://127.0.0.1:${clientPort(0)}/v2/keys${path}`, options, (answer) => resolve(text(answer)))
        .on("error", reject)
        .end();
    });
  }

  /** Starts `plain-INDEX`, an etcd without TLS that quorate has not set up. @returns the flags that lead to it */
  async startPlainEtcd(index = 0): Promise<string[]> {
    const [name, client, peer] = [`plain-${index}`, `127.0.0.1:${clientPort(index)}`, `127.0.0.1:${peerPort(index)}`];
    const flags = [
      ...[`--name=${name}`, `--data-dir=${this.at(name)}`, `--initial-cluster=${name}=http://${peer}`],
      ...[`--listen-client-urls=http://${client}`, `--advertise-client-urls=http://${client}`],
      ...[`--listen-peer-urls=http://${peer}`, `--initial-advertise-peer-urls=http://${peer}`],
    ];
    spawn(join(etcdFolder(version), "etcd"), flags, { stdio: "ignore", env: {} });
    await this.etcdctlAt(["--endpoints", client], "endpoint", "health");
    return ["--endpoints", client];
  }

  /** Gives `plain-0` an empty data directory. */
  async emptyPlainEtcd(): Promise<void> {
    await this.kill("plain-0");
    this.remove("plain-0");
    await this.startPlainEtcd();
  }

  /** The process IDs of the members whose data is in this directory, by name. */
  running(): Map<string, number> {
    const found = pidsWhere((word) => word.startsWith(`--data-dir=${this.folder}/`)).map((pid) => {
      const name = argumentsOf(pid).find((word) => word.startsWith("--name="));
      return [name?.slice("--name=".length) ?? String(pid), pid] as const;
    });
    return new Map(found);
  }

  /** Ends these members with SIGKILL; without a name, all. */
  async kill(...names: readonly string[]): Promise<void> {
    const chosen = [...this.running()].filter(([name]) => names.length === 0 || names.includes(name));
    await endProcesses(chosen.map(([, pid]) => pid));
  }

  /** Ends all members, and leaves an empty directory. */
  async clear(): Promise<void> {
    await this.kill();
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 3 });
    mkdirSync(this.folder, { mode: 0o700 });
  }

  /** etcd's programs are stored as empty files, with the version in their paths. This puts the real ones there. */
  fillPrograms(): void {
    const files = readdirSync(this.folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
    const programs = files.map(({ parentPath, name }) => join(parentPath, name)).filter(isProgram);
    for (const path of programs.filter((one) => statSync(one).size === 0)) fillProgram(path);
  }

  /** Runs a program in this directory. A signal gives the code 255. */
  execute(program: string, argv: readonly string[], env: object = {}): Promise<Ended> {
    return new Promise((resolve) => {
      const options = { cwd: this.folder, env: { ...this.env, ...env }, maxBuffer: 64 << 20 };
      const child = execFile(program, argv, options, (error, stdout, stderr) =>
        resolve({ code: error === null ? 0 : (child.exitCode ?? 255), stdout, stderr }),
      );
      child.stdin?.end();
    });
  }
}

/** Replaces an empty file by the program of its name. */
export function fillProgram(path: string): void {
  const program = join(etcdFolder(/3\.\d+\.\d+/.exec(path)![0]), basename(path));
  const manifest = join(dirname(path), "manifest");
  rmSync(path);
  copyFileSync(program, path);
  if (!existsSync(manifest)) return;
  // The manifest of an installed program names its time.
  const time = new RegExp(`(\\S+) ${basename(path)}$`, "m").exec(readFileSync(manifest, "utf8"))![1];
  execFileSync("touch", [`--date=@${time}`, path]);
}
