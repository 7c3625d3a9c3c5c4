/** Runs the built command in a separate process, as an operator does. */
import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { readFile, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { demandDescribed } from "./output.ts";
import { crashingQuorate } from "../support/crashing.ts";
import { said, type Ended } from "../support/ended.ts";
import { freePorts } from "../support/free-ports.ts";
import { plainOutput } from "../support/plain-output.ts";
import { acceptingWeakRoles } from "../support/weak-roles.ts";
import { execute } from "../lab/execute.ts";
import { endProcessesIn } from "../support/processes.ts";

const built = fileURLToPath(new URL("../../dist/cli/main.js", import.meta.url));

/** Longer than any test, whose own limit comes first. */
const commandLimitMs = 3_600_000;

/** Runs quorate in a folder with a cluster file whose members are processes on this machine. */
export class LocalOperator {
  readonly folder = mkdtempSync(join(tmpdir(), "quorate-cli-"));

  readonly main: string;
  readonly env = { ...process.env, QUORATE_CACHE: join(tmpdir(), "quorate-test-cache"), ...plainOutput };
  /** Each command so far, with all that it printed. */
  readonly transcript: string[] = [];
  #exported: { readonly text: string; readonly stdout: string } | undefined;

  /** @param main the script of the command; by default that of this checkout */
  constructor(main = built) {
    this.main = main;
  }

  async quorate(...args: readonly string[]): Promise<Ended> {
    const ended = await this.#node([this.main, ...args]);
    this.transcript.push(`$ quorate ${args.join(" ")}\n${said(ended)}`);
    if (args.includes("--json")) demandDescribed(args, ended.stdout);
    return ended;
  }

  /** Runs `quorate ARGS`, which must succeed. */
  async must(...args: readonly string[]): Promise<Ended> {
    const ended = await this.quorate(...args);
    assert.equal(ended.code, 0, `quorate ${args.join(" ")}: ${said(ended)}`);
    return ended;
  }

  /** Runs `quorate ARGS`, which must end with this code. @returns what it printed, on one line */
  async ends(code: number, ...args: readonly string[]): Promise<string> {
    const ended = await this.quorate(...args);
    assert.equal(ended.code, code, `quorate ${args.join(" ")}: ${said(ended)}`);
    // etcd's hash of a password begins so, and no command may print one.
    assert.doesNotMatch(said(ended), /\$2a\$/);
    return said(ended).replaceAll(/\s+/g, " ");
  }

  /** Runs `quorate ARGS`, which must end with this code and print this text, wherever its lines break. */
  async prints(code: number, text: string, ...args: readonly string[]): Promise<Ended> {
    const ended = await this.quorate(...args);
    assert.equal(ended.code, code, `quorate ${args.join(" ")}: ${said(ended)}`);
    assert.ok(said(ended).replaceAll(/\s+/g, " ").includes(text), `"${text}" is not in: ${said(ended)}`);
    return ended;
  }

  /** What `quorate export etcdctl` prints. It runs once for each text of the cluster file, since it takes a second. */
  async etcdctlVariables(): Promise<string> {
    const text = await readFile(this.at("cluster.yaml"), "utf8");
    if (this.#exported?.text !== text) this.#exported = { text, stdout: (await this.must("export", "etcdctl")).stdout };
    return this.#exported.stdout;
  }

  at(...path: readonly string[]): string {
    return join(this.folder, ...path);
  }

  /** Runs `quorate ARGS`, which ends with SIGKILL at the n-th boundary of its steps; the code is 255 then. */
  killedAt(boundary: number, ...args: readonly string[]): Promise<Ended> {
    return this.#node([...crashingQuorate(boundary), ...args]);
  }

  #node(argv: readonly string[]): Promise<Ended> {
    return execute([process.execPath, ...argv], { cwd: this.folder, env: this.env, timeout: commandLimitMs });
  }

  /** Runs `quorate ARGS` in a pseudo-terminal, and types this text. @returns everything that was displayed */
  async atTerminal(args: readonly string[], typed: string): Promise<string> {
    const command = [process.execPath, this.main, ...args].map((word) => `'${word}'`).join(" ");
    const options = { cwd: this.folder, env: this.env, input: typed, timeout: commandLimitMs };
    return (await execute(["script", "--quiet", "--command", command, "/dev/null"], options)).stdout;
  }

  /** The output of `quorate ARGS --json`; the exit code is ignored. */
  async json<T>(...args: readonly string[]): Promise<T> {
    const ended = await this.quorate(...args, "--json");
    return JSON.parse(ended.stdout) as T;
  }

  /** Writes a cluster file for three members. It reserves ports, because other tests may use those of `init`. */
  async init(version = "3.5.30"): Promise<Ended> {
    const ended = await this.quorate("init", "--hosts", "local", "--name", "trial", "--etcd", version);
    const file = join(this.folder, "cluster.yaml");
    const ports = await freePorts(6);
    const members = [0, 1, 2].map(
      (index) => `  etcd-${index}: { client: { port: ${ports[index]} }, peer: { port: ${ports[index + 3]} } }\n`,
    );
    const written = acceptingWeakRoles(await readFile(file, "utf8"));
    const text = written.replace(/^members:\n(?: .*\n)+/m, `members:\n${members.join("")}`);
    await writeFile(file, `${text}\nrelease: { sources: [given], from: ${etcdFolder(version)} }\n`);
    return ended;
  }

  /** Kills the members, and removes the folder. */
  async leave(): Promise<void> {
    await endProcessesIn(this.folder);
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 5 });
  }
}

export const healthLines =
  /^https:\/\/127\.0\.0\.1:\d+ is healthy: successfully committed proposal: took = [\d.]+(µs|ms|s)$/gm;
