/** A cluster that is judged, wherever its members run: its operator's folder, and the commands that are run in it. */
import { execFile, spawn, type ChildProcess } from "node:child_process";
import { appendFileSync, existsSync } from "node:fs";
import { join } from "node:path";
import type { Ended } from "../support/ended.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { plainOutput } from "../support/plain-output.ts";
import { nameOf, type Layout } from "./case.ts";

export abstract class Subject {
  readonly members: readonly number[];
  /** The verb and the exit code of each call of quorate, with the code of a refusal. */
  readonly calls: string[] = [];
  /** The keys that a member has acknowledged after a disturbance. */
  readonly acknowledgedLater: string[] = [];
  /** The members whose data is on a disk of its own. */
  readonly disks = new Map<number, "mounted" | "missing">();
  /** A command that still runs then is killed. */
  protected readonly commandLimitMs: number = 120_000;
  readonly folder: string;
  readonly main: string;
  readonly layout: Layout;

  /** @param main the script of the build that is judged */
  constructor(folder: string, main: string, layout: Layout) {
    this.folder = folder;
    this.main = main;
    this.layout = layout;
    this.members = Array.from({ length: layout.size }, (_, member) => member);
  }

  /** The fields of the cluster file that say where the members run. */
  abstract placement(): object;
  /** As the cluster file has it. */
  abstract clientUrl(member: number): string;
  abstract peerUrl(member: number): string;
  abstract listensAt(member: number): string;
  /** On the member's host. */
  abstract dataDirOf(member: number): string;
  /** Where this process finds a path of the member's host, without the host's own mounts. */
  abstract fromHere(member: number, path: string): string;
  /** Runs a script of sh on the member's host. */
  abstract onHost(member: number, script: string): Promise<unknown>;
  abstract hasPower(member: number): boolean;
  abstract runs(member: number): Promise<boolean>;
  abstract kill(members: readonly number[]): Promise<void>;
  abstract start(members: readonly number[]): unknown;

  /** The words before a command, with which it runs in the cluster's network. */
  protected entrance(): readonly string[] {
    return [];
  }

  protected environment(): NodeJS.ProcessEnv {
    const own = { TMPDIR: this.at("tmp"), XDG_STATE_HOME: this.at("state"), QUORATE_CACHE: this.at("cache") };
    return { PATH: process.env["PATH"], HOME: process.env["HOME"], QUORATE_FIND: "off", ...plainOutput, ...own };
  }

  at(...path: readonly string[]): string {
    return join(this.folder, ...path);
  }

  urlOf(address: string, port: number): string {
    return `${this.layout.isSecured === true ? "https" : "http"}://${address}:${port}`;
  }

  /** Its entry in `initial-cluster`. */
  peerOf(member: number): string {
    return `${nameOf(member)}=${this.peerUrl(member)}`;
  }

  /** On the member's host. */
  diskOf(member: number): string {
    return `${this.dataDirOf(member)}-disk`;
  }

  /** The files that the member's etcd sees. */
  dataOf(member: number, ...path: readonly string[]): string {
    const directory = this.disks.get(member) === "mounted" ? this.diskOf(member) : this.dataDirOf(member);
    return join(this.fromHere(member, directory), ...path);
  }

  note(text: string): void {
    appendFileSync(this.at("transcript.txt"), `[${new Date().toISOString().slice(11, 23)}] ${text}\n`);
  }

  /** etcd 3.4 has no etcdutl; its etcdctl does that work. */
  program(name: "etcd" | "etcdctl" | "etcdutl"): string {
    const folder = etcdFolder(this.layout.version);
    return existsSync(join(folder, name)) ? join(folder, name) : join(folder, "etcdctl");
  }

  run(program: string, args: readonly string[], input = ""): Promise<Ended> {
    const [first = program, ...rest] = [...this.entrance(), program, ...args];
    const limits = { maxBuffer: 64 << 20, timeout: this.commandLimitMs, killSignal: "SIGKILL" } as const;
    const options = { cwd: this.folder, env: this.environment(), ...limits };
    return new Promise((resolve) => {
      const child = execFile(first, rest, options, (error, stdout, stderr) =>
        resolve({ code: error === null ? 0 : (child.exitCode ?? 255), stdout, stderr }),
      );
      child.stdin?.on("error", () => undefined).end(input);
    });
  }

  async must(program: string, args: readonly string[], input = ""): Promise<void> {
    const { code, stdout, stderr } = await this.run(program, args, input);
    if (code !== 0) throw new Error(`${program} ${args.join(" ")} ended with ${code}: ${stdout}${stderr}`);
  }

  async quorate(...args: readonly string[]): Promise<Ended> {
    const ended = await this.run(process.execPath, [this.main, ...args]);
    this.note(`$ quorate ${args.join(" ")}\nexit ${ended.code}\n${ended.stdout}${ended.stderr}`);
    const code = ended.code === 1 ? /.*\b(E_[A-Z_]+)/s.exec(`${ended.stdout}${ended.stderr}`)?.[1] : undefined;
    // A command that is not understood would break no rule.
    if (code === "E_USAGE" && !`${ended.stdout}${ended.stderr}`.includes("belong to different clusters"))
      throw new Error(`quorate ${args.join(" ")} is not understood`);
    this.calls.push([args[0], ended.code, ...(code === undefined ? [] : [code])].join(" "));
    return ended;
  }

  serve(): ChildProcess {
    const [first, ...rest] = [...this.entrance(), process.execPath, this.main, "serve"];
    return spawn(first, rest, { cwd: this.folder, env: this.environment() });
  }
}

export async function whileStopped(
  site: Subject,
  members: readonly number[],
  starts: boolean,
  work: () => unknown,
): Promise<void> {
  await site.kill(members);
  await work();
  if (starts) await site.start(members);
}
