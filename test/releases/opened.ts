/** Gives a test a stage that a release has stored, with its members running, and today's command line in this process. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { chmodSync, closeSync, mkdirSync, openSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, vi } from "vitest";
import { memberNamed } from "../../src/cluster-file/spec.ts";
import { loadSpec, openWorld } from "../../src/index.ts";
import { quorate } from "../cli/memory-terminal.ts";
import { demandDescribed } from "../cli/output.ts";
import { said, type Ended } from "../support/ended.ts";
import { startServe } from "../web/served.ts";
import { archiveOf, stagesOf, unpack, type Part } from "./archive.ts";
import { checkout, type Release } from "./releases.ts";
import { shiftedDate, shiftedShell } from "./shifted-date.ts";
import { servePort, Workspace } from "./workspace.ts";

export interface Opening {
  /** The members stay down. */
  readonly withoutEtcd?: boolean;
  /** The cluster file that has the members. */
  readonly file?: string;
  /** For a stage that goes to the lab's hosts, whose clock cannot be set. */
  readonly hasRealClock?: boolean;
}

/** The clock begins at the time of storing, since CRLs, sessions and pauses end. All is undone with the test. */
export async function open<Facts = object>(release: Release, part: Part, name: string, opening: Opening = {}) {
  const stage = stagesOf(release, part)[name];
  if (stage === undefined) throw new Error(`${release.name} has stored no stage ${name} of ${part}`);
  const opened = new Opened(release, part, stage.facts as Facts);
  const lock = await takeLock(`${opened.folder}.lock`);
  onTestFinished(async () => {
    vi.unstubAllGlobals();
    vi.unstubAllEnvs();
    await opened.kill();
    rmSync(opened.folder, { recursive: true, force: true, maxRetries: 3 });
    closeSync(lock);
  });
  await opened.clear();
  unpack(archiveOf(release, part), name, opened.folder);
  if (opening.withoutEtcd !== true && part !== "interface") opened.fillPrograms();
  if (opening.hasRealClock !== true) opened.setClock(stage.at);
  if (opening.withoutEtcd !== true) await opened.boot(stage.running, opening.file);
  return opened;
}

/** Another run on this machine may want the same directory. @returns a descriptor; closing it releases the lock */
async function takeLock(path: string): Promise<number> {
  const descriptor = openSync(path, "a");
  const [code] = await once(spawn("flock", ["3"], { stdio: ["ignore", "ignore", "inherit", descriptor] }), "exit");
  if (code !== 0) throw new Error(`flock could not lock ${path}`);
  return descriptor;
}

export class Opened<Facts = object> extends Workspace {
  readonly facts: Facts;
  #shiftSeconds = 0;
  #cwd = this.folder;

  constructor(release: Release, part: Part, facts: Facts) {
    super(release, part);
    this.facts = facts;
  }

  /** Sets quorate's clock, and that of its hosts, since it compares them. */
  setClock(time: string): void {
    this.#shiftSeconds = Math.ceil((Date.parse(time) - Date.now()) / 1000);
    vi.stubGlobal("Date", shiftedDate(this.#shiftSeconds));
    this.write("clock/sh", shiftedShell(this.#shiftSeconds));
    chmodSync(this.at("clock/sh"), 0o755);
    this.env["PATH"] = `${this.at("clock")}:${this.env["PATH"]}`;
    for (const [name, value] of Object.entries(this.env)) vi.stubEnv(name, value);
  }

  /** Starts members by the release's own scripts, as after a reboot, and waits until they answer. */
  async boot(names: readonly string[], file = "cluster.yaml"): Promise<void> {
    const plain = names.filter((name) => name.startsWith("plain-"));
    for (const name of plain) await this.startPlainEtcd(Number(name.at(-1)));
    const members = names.filter((name) => !plain.includes(name));
    if (members.length === 0) return;
    const spec = await loadSpec(this.at(file));
    const world = await openWorld(spec);
    for (const name of members) await world.host(name).act([{ do: "start", unit: memberNamed(spec, name).unit }]);
    await world.close();
    if (members.length < spec.members.length) return;
    const records = spec.stateDir.slice(this.folder.length + 1);
    await this.etcdctlAt(this.target(members.length, records), "get", "any");
  }

  /** Later commands run in this directory of the workspace, as another operator's would. */
  enter(path: string): void {
    this.#cwd = this.at(path);
    mkdirSync(this.#cwd, { recursive: true });
  }

  async quorate(...args: readonly string[]): Promise<Ended> {
    const { code, out, err } = await quorate(args, { cwd: this.#cwd, env: this.env, width: 10_000 });
    if (args.includes("--json")) demandDescribed(args, out);
    return { code, stdout: out, stderr: err };
  }

  /** The command must end with this code. @returns all that it has printed, on one line */
  async ends(code: number, ...args: readonly string[]): Promise<string> {
    const ended = await this.quorate(...args);
    expect(ended.code, said(ended)).toBe(code);
    // etcd's hash of a password begins so, and no command may print one.
    expect(said(ended)).not.toContain("$2a$");
    return `${ended.stdout} ${ended.stderr}`.replaceAll(/\s+/g, " ").trim();
  }

  must(...args: readonly string[]): Promise<string> {
    return this.ends(0, ...args);
  }

  /** The output of `quorate ARGS --json`; the exit code is ignored. */
  async json<T>(...args: readonly string[]): Promise<T> {
    return JSON.parse((await this.quorate(...args, "--json")).stdout) as T;
  }

  /** A stored file. */
  parsed<T>(path: string): Readonly<T> {
    return JSON.parse(this.read(path)) as T;
  }

  /** What the release has printed for these words and `--json`. */
  printed<T>(call: string): Readonly<T> {
    return JSON.parse(this.parsed<Record<string, Ended>>("printed.json")[call]!.stdout) as T;
  }

  /** Runs today's `quorate serve` during the work. */
  async whileServing(work: (url: string) => Promise<void>): Promise<void> {
    const build = { main: join(checkout, "dist/cli/main.js"), folder: this.folder, env: this.env as never };
    const serving = startServe(build, ["--listen", String(servePort)], {
      NODE_OPTIONS: `--import="${join(import.meta.dirname, "shifted-date.ts")}"`,
      SHIFT_SECONDS: String(this.#shiftSeconds),
    });
    try {
      await serving.printed(`http://127.0.0.1:${servePort}`);
      await work(`http://127.0.0.1:${servePort}`);
    } finally {
      await serving.end("SIGTERM");
    }
  }
}
