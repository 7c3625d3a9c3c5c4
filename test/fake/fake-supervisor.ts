/** systemd or quorate's own supervisor, with the features that one unit needs. */
import { dirname } from "node:path";
import type { Reachable, ServiceFact } from "../../src/adapters/host/host.ts";
import { Secret } from "../../src/base/errors/secret.ts";
import type { ServiceSpec } from "../../src/cluster-file/spec.ts";
import { commandLineIn, dropInsOf, withDropIns } from "./fake-drop-ins.ts";
import type { FakeFiles } from "./fake-files.ts";
import { launch, LaunchFailure, type FakeProcess, type Join } from "./fake-process.ts";

export interface FakeUnit {
  readonly kind: ServiceSpec["kind"];
  readonly name: string;
  readonly path: string;
  readonly user: string;
  readonly group: string;
}

export class FakeSupervisor {
  readonly unit: FakeUnit;
  readonly #files: () => FakeFiles;
  readonly #now: () => number;
  readonly #addresses: () => readonly string[];
  #enabled = false;
  /** The unit that systemd has loaded. */
  #loaded: string | undefined;
  #pids = 100;
  #failed = false;
  #restarts = 0;
  /** Whether the conditions of the last start held. */
  #wasStarted = false;
  #log: readonly string[] = [];
  process: FakeProcess | undefined;
  /** When set, etcd prints these lines and exits at each start. */
  sabotage: readonly string[] | undefined;
  /** Called for each started process, which the cluster can refuse. @throws LaunchFailure */
  admit: (process: FakeProcess) => void = () => undefined;
  /** Called for a process that joins a cluster. */
  join: Join = () => {
    throw new LaunchFailure("cannot fetch cluster info from peer urls: no member answers");
  };

  constructor(
    unit: FakeUnit,
    machine: {
      readonly files: () => FakeFiles;
      readonly now: () => number;
      readonly addresses: () => readonly string[];
    },
  ) {
    this.unit = unit;
    this.#files = machine.files;
    this.#now = machine.now;
    this.#addresses = machine.addresses;
  }

  /** The unit with its drop-ins applied. */
  #text(): string | undefined {
    const text = this.#files().text(this.unit.path);
    return text === undefined ? undefined : withDropIns(text, dropInsOf(this.#files(), this.unit.path));
  }

  #mustExist(name: string): string {
    const text = name === this.unit.name ? this.#text() : undefined;
    if (text === undefined) throw new Error(`Unit ${name}.service not found.`);
    return text;
  }

  reload(): void {
    this.#loaded = this.#text();
  }

  enable(name: string): void {
    this.#mustExist(name);
    this.#enabled = true;
  }

  disable(): void {
    this.#enabled = false;
  }

  start(name: string): void {
    if (this.process !== undefined) return;
    const text = this.#mustExist(name);
    // A run script is read at each start, a unit only at a reload.
    this.#loaded = this.unit.kind === "process" ? text : (this.#loaded ?? text);
    this.#restarts = 0;
    this.#launch();
  }

  /** Otherwise systemd skips the start, which is not a failure. As from 254 on, a restart checks only the commands. */
  #mayStart(isAutomatic: boolean): boolean {
    return (isAutomatic || this.#conditionsHold()) && this.#commandsAgree();
  }

  #hasLog(folder: string): boolean {
    const files = this.#files();
    return files.isFolder(folder) && files.names(folder).some((name) => name.endsWith(".wal"));
  }

  /** Knows the two commands that quorate writes for ExecCondition=. */
  #commandsAgree(): boolean {
    return [...(this.#loaded ?? "").matchAll(/^ExecCondition=\+(.*)$/gm)].every(([, line]) => {
      const [program, , , , bootstrapFile = "", logFolder = ""] = commandLineIn(`ExecStart=${line}`);
      return program !== "/bin/false" && (this.#files().text(bootstrapFile) !== undefined || this.#hasLog(logFolder));
    });
  }

  /** At least one condition with a "|" must hold. */
  #conditionsHold(): boolean {
    const files = this.#files();
    if (/^(ConditionPathExists=!\/|exit 1)$/m.test(this.#loaded ?? "")) return false;
    const conditions = [...(this.#loaded ?? "").matchAll(/^Condition(\w+)=\|(.+)$/gm)];
    const holds = ([, kind, path = ""]: RegExpMatchArray): boolean => {
      if (kind === "PathExistsGlob") return this.#hasLog(dirname(path));
      if (kind === "DirectoryNotEmpty") return files.isFolder(path) && files.names(path).length > 0;
      return files.text(path) !== undefined;
    };
    return conditions.length === 0 || conditions.some(holds);
  }

  /** Runs the unit's ExecStartPost after the process has started to serve. */
  ready(): void {
    const path = /^ExecStartPost=-\+\/bin\/rm -f (\S+)$/m.exec(this.#loaded ?? "")?.[1];
    if (path !== undefined) this.#files().remove(path);
  }

  #launch(isAutomatic = false): void {
    const { user, group } = this.unit;
    this.#wasStarted = this.#mayStart(isAutomatic);
    if (!this.#wasStarted) return;
    this.#pids += 1;
    try {
      if (this.sabotage !== undefined) throw new LaunchFailure(...this.sabotage);
      const started = launch({
        files: this.#files(),
        text: this.#loaded ?? "",
        // A unit that quorate did not write may have no user; then the machine's default is used.
        user: /^User=(.*)$/m.exec(this.#loaded ?? "")?.[1] ?? user,
        group,
        pid: this.#pids,
        now: this.#now(),
        addresses: this.#addresses(),
        join: this.join,
      });
      this.admit(started);
      this.process = { ...started, arguments: commandLineIn(this.#loaded ?? "") };
      this.#failed = false;
      this.#log = [];
    } catch (error) {
      if (!(error instanceof LaunchFailure)) throw error;
      this.process = undefined;
      this.#failed = true;
      this.#log = error.log;
    }
  }

  stop(): void {
    this.process = undefined;
    this.#failed = false;
  }

  /** The process crashes. systemd restarts it; a plain process stays failed. */
  crash(...log: readonly string[]): void {
    if (this.process === undefined) return;
    this.process = undefined;
    if (this.unit.kind === "systemd" && this.sabotage === undefined) {
      this.#restarts += 1;
      this.#launch(true);
    } else {
      this.#failed = true;
      this.#log = log;
    }
  }

  /** The process exits with code 0, after which it is restarted only with `Restart=always`. */
  exit(...log: readonly string[]): void {
    this.process = undefined;
    this.#failed = false;
    this.#log = log;
    if (/^Restart=always$/m.test(this.#loaded ?? "")) this.#launch(true);
  }

  /** The machine loses power. */
  die(): void {
    this.process = undefined;
    this.#failed = false;
    this.#loaded = undefined;
    this.#wasStarted = false;
  }

  boot(): void {
    if (this.unit.kind === "systemd" && this.#enabled && this.#text() !== undefined) this.start(this.unit.name);
  }

  ownStart(): Pick<Reachable, "ownStart"> {
    if (this.unit.kind !== "systemd") return {};
    const dropIns = dropInsOf(this.#files(), this.unit.path).map(({ path, text }) => ({
      path,
      text: new Secret(text),
    }));
    const words = this.process?.config === undefined ? undefined : this.process.arguments;
    const running = words && { arguments: words.map((word) => new Secret(word)), environment: {} };
    return { ownStart: { dropIns, environmentFiles: {}, ...(running && { running }) } };
  }

  look(ready: boolean): ServiceFact {
    const installed = this.#text() !== undefined;
    const { process } = this;
    const wasStopped = this.unit.kind === "systemd" && this.#wasStarted && process === undefined && !this.#failed;
    return {
      installed,
      ...(wasStopped && { wasStopped }),
      ...(this.unit.kind === "systemd" && { invocation: String(this.#pids) }),
      enabled: this.unit.kind === "process" ? installed : this.#enabled && installed,
      needsReload: this.unit.kind === "systemd" && this.#loaded !== undefined && this.#loaded !== this.#text(),
      state:
        process === undefined
          ? this.#failed
            ? "failed"
            : "stopped"
          : ready || !(this.#loaded ?? "").includes("Type=notify")
            ? "running"
            : "starting",
      pid: process?.pid,
      config: process?.config,
      executable: process?.executable,
      restarts: this.#restarts,
      logTail: this.#log,
    };
  }
}
