/** An operator in a lab: a folder with a cluster file, in which quorate's commands run. */
import assert from "node:assert/strict";
import { existsSync, mkdtempSync, readFileSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import type { ChildProcess } from "node:child_process";
import { join } from "node:path";
import { etcdFolder } from "../support/etcd-binaries.ts";
import type { Timed, ExecuteOptions } from "./execute.ts";
import { labFolder, project } from "./folders.ts";
import type { Lab } from "./lab.ts";
import { crashingQuorate } from "../support/crashing.ts";
import { said } from "../support/ended.ts";
import { plainOutput } from "../support/plain-output.ts";
import { acceptingWeakRoles } from "../support/weak-roles.ts";

export interface OperatorOptions {
  /** Exact etcd version; one whose binaries the tests have. */
  readonly version?: string;
  /** Login name on every host. */
  readonly user?: string;
  /** Hosts that the cluster file names as members; by default, all hosts of the lab. */
  readonly members?: readonly string[];
  /** A folder of archives to take etcd from; by default, only the binaries of `version`. */
  readonly archives?: string;
  /** `ssh.become` of the cluster file. */
  readonly become?: "none" | "sudo" | "sudo-password";
  /** `ssh.jump` of the cluster file. */
  readonly jump?: string;
  /** Additional lines of the cluster file. */
  readonly more?: string;
  /** Folder to share with another operator; by default, a new one. */
  readonly folder?: string;
  /** The script of the command line; by default, that of this checkout. */
  readonly main?: string;
}

/** The variables for etcdctl, by operator and cluster file. Any command of any operator may change them. */
const exported = new Map<string, string>();
const inBackground = new Set<ChildProcess>();

export class Operator {
  readonly file: string;
  readonly lab: Lab;
  readonly folder: string;
  readonly etcd: string;
  private readonly command: readonly string[];

  private constructor(lab: Lab, folder: string, etcd: string, command: readonly string[]) {
    this.lab = lab;
    this.folder = folder;
    this.etcd = etcd;
    this.command = command;
    this.file = join(folder, "cluster.yaml");
  }

  /** Create an operator, with a cluster file in a folder. */
  static async of(lab: Lab, options: OperatorOptions = {}): Promise<Operator> {
    const version = options.version ?? "3.5.30";
    const operator = new Operator(
      lab,
      options.folder ?? mkdtempSync(join(lab.folder, "cluster-")),
      etcdFolder(version),
      [process.execPath, options.main ?? join(project, "dist", "cli", "main.js")],
    );
    const lines = [
      "name: lab",
      `etcd: { version: ${version} }`,
      "members:",
      ...(options.members ?? lab.hosts.map(({ name }) => name)).map((name) => `  ${name}: ${lab.host(name).address}`),
      `ssh: ${sshOf(options)}`,
      `release: { sources: [given], from: ${options.archives ?? operator.etcd} }`,
      acceptingWeakRoles(options.more ?? ""),
    ];
    await writeFile(operator.file, `${lines.join("\n")}\n`);
    return operator;
  }

  /** Environment of every quorate command. All labs share one cache of binaries. */
  readonly env: Readonly<Record<string, string>> = { QUORATE_CACHE: join(labFolder, "quorate-cache"), ...plainOutput };

  /** Run `quorate ARGS`. An upgrade with two rolls takes two minutes on a busy machine. */
  quorate(args: readonly string[], options: ExecuteOptions = {}): Promise<Timed> {
    return this.#run([...this.command, ...args], options);
  }

  /** Run `quorate ARGS`. @returns all that it printed @throws when it has another exit code */
  async exits(code: number, args: readonly string[], options: ExecuteOptions = {}): Promise<string> {
    const ended = await this.quorate(args, options);
    assert.equal(ended.code, code, said(ended));
    return said(ended);
  }

  /** Run `quorate ARGS`, which is killed at the n-th boundary of its steps and then has the exit code 255. */
  killedAt(boundary: number, ...args: readonly string[]): Promise<Timed> {
    return this.#run([process.execPath, ...crashingQuorate(boundary), ...args]);
  }

  #run(argv: readonly string[], options: ExecuteOptions = {}): Promise<Timed> {
    const usual = { cwd: this.folder, timeout: 300_000 };
    const ended = this.lab.run(argv, { ...usual, ...options, env: { ...this.env, ...options.env } });
    return ended.finally(() => exported.clear());
  }

  /** Start `quorate ARGS` without waiting for its end. */
  start(args: readonly string[], env: Readonly<Record<string, string>> = {}): ChildProcess {
    const child = this.lab.start([...this.command, ...args], { cwd: this.folder, env: { ...this.env, ...env } });
    exported.clear();
    inBackground.add(child.once("exit", () => inBackground.delete(child)));
    return child;
  }

  /** Run `quorate ARGS --json`, which must succeed. @returns the answer */
  async json<T>(args: readonly string[]): Promise<T> {
    const ended = await this.quorate([...args, "--json"]);
    if (ended.code !== 0)
      throw new Error(`quorate ${args.join(" ")} ended with ${ended.code}\n${ended.stdout}${ended.stderr}`);
    return JSON.parse(ended.stdout) as T;
  }

  /**
   * Run etcdctl with the variables that `quorate export etcdctl` prints.
   * @param overrides variables to replace, because etcdctl accepts no flag whose variable is also set
   */
  async etcdctl(args: readonly string[], overrides: Readonly<Record<string, string>> = {}): Promise<Timed> {
    const run = await this.exportedEtcdctl(overrides);
    return await run(args);
  }

  /** For calls during a command: the variables are exported only once. */
  async exportedEtcdctl(overrides: Readonly<Record<string, string>> = {}) {
    const more = Object.entries(overrides).map(([name, value]) => `export ${name}='${value}'\n`);
    const script = `${await this.#etcdctlVariables()}\n${more.join("")}exec "$0" "$@"`;
    return (args: readonly string[], input = "") =>
      this.lab.run(["sh", "-c", script, join(this.etcd, "etcdctl"), ...args], { cwd: this.folder, input });
  }

  async #etcdctlVariables(): Promise<string> {
    const key = `${this.folder}\n${existsSync(this.file) ? readFileSync(this.file, "utf8") : ""}`;
    const known = exported.get(key);
    if (known !== undefined) return known;
    const ended = await this.quorate(["export", "etcdctl"]);
    assert.equal(ended.code, 0, said(ended));
    if (inBackground.size === 0) exported.set(key, ended.stdout);
    return ended.stdout;
  }
}

const sshOf = ({ user = "root", become, jump }: OperatorOptions): string =>
  `{ ${[`user: ${user}`, become && `become: ${become}`, jump && `jump: ${jump}`].filter(Boolean).join(", ")} }`;

/** The line that quorate prints for a healthy member, in the format of `etcdctl endpoint health`. */
export const healthLine = (address: string): RegExp =>
  new RegExp(
    `^https://${address.replaceAll(".", "\\.")}:2379 is healthy: successfully committed proposal: took = [\\d.]+(µs|ms|s)$`,
    "m",
  );
