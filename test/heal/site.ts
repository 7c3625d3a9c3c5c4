/** The real monitor, with its real loops, on a fake world and on fake timers. Only the backups are made up. */
import { cpSync, existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { vi } from "vitest";
import { loadSpec } from "../../src/cluster-file/load.ts";
import type { Spec } from "../../src/cluster-file/spec.ts";
import { parseJournal } from "../../src/engine/apply/journal.ts";
import type { Monitor } from "../../src/serve/monitor/monitor.ts";
import * as vaults from "../../src/serve/monitor/observe/backups.ts";
import { openMonitor } from "../../src/serve/monitor/open-monitor.ts";
import type { MonitorSettings } from "../../src/serve/monitor/settings.ts";
import type { BackupRow, ClusterState, IncidentEntry } from "../../src/serve/monitor/state.ts";
import type { World } from "../../src/world/world.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld, type FakeSession } from "../fake/fake-world.ts";
import { disturbed, Faults } from "./disturbed.ts";

export const graceMs = 40_000;

const head = "name: one\ntls: off\netcd: { version: 3.5.30 }\n";
const members = "members: { a: 10.64.3.7, b: 10.64.3.8, c: 10.64.3.9 }\n";
export const fileWith = (heal = "mode: on"): string =>
  `${head}${members}heal: { ${heal}, grace: 40s, spares: { d: 10.64.3.10, e: 10.64.3.11 } }\n`;

export class Site {
  faults = new Faults();
  /** false: the real reading of the vaults, of which a fake world has none. */
  hasBackup = true;
  readonly lines: string[] = [];
  #monitors: Monitor[] = [];
  #sessions = new Set<FakeSession>();
  #runsBefore: readonly string[] = [];
  readonly folder: string;
  readonly world: FakeWorld;

  private constructor(folder: string, world: FakeWorld) {
    this.folder = folder;
    this.world = world;
  }

  /** A cluster of a, b and c, and the machines of its spares. Timers are fake until `close`. */
  static async create(text = fileWith()): Promise<Site> {
    // serve syncs its state, which takes long on a disk.
    const folder = mkdtempSync(join(existsSync("/dev/shm") ? "/dev/shm" : tmpdir(), "quorate-heal-"));
    writeFileSync(join(folder, "cluster.yaml"), text);
    const spec = await loadSpec(join(folder, "cluster.yaml"));
    const site = new Site(folder, new FakeWorld(spec));
    site.world.add({ ...spec, members: spec.heal?.spares ?? [] });
    const { report, error } = await attempt(site.world);
    if (report?.outcome !== "done") throw new Error("the cluster was not created", { cause: error });
    site.#fakeTime();
    site.#fakeBackups();
    await site.forgetRuns();
    return site;
  }

  #fakeTime(): void {
    const { clock } = this.world;
    const start = clock.now();
    vi.useFakeTimers({ now: start, toFake: ["setTimeout", "clearTimeout", "Date", "hrtime", "performance"] });
    const zero = performance.now();
    clock.elapsed = () => performance.now() - zero;
    clock.now = () => start + clock.elapsed();
    clock.sleep = (milliseconds, signal) =>
      new Promise((resolve) => {
        if (signal?.aborted === true) resolve();
        const wake = (): void => {
          signal?.removeEventListener("abort", wake);
          resolve();
        };
        setTimeout(wake, milliseconds);
        signal?.addEventListener("abort", wake);
      });
  }

  #fakeBackups(): void {
    const real = vaults.observeVaults;
    vi.spyOn(vaults, "observeVaults").mockImplementation(async (...given) => {
      if (!this.hasBackup) return real(...given);
      const latest: BackupRow = { name: "b", at: Date.now(), bytes: 1, revision: "1", vaults: [], proof: "proven" };
      return { state: { overdue: false, latest, latestProven: latest, list: [latest], vaults: [] } };
    });
  }

  /** The system clock of this machine is set. */
  jumpClock(milliseconds: number): void {
    vi.setSystemTime(Date.now() + milliseconds);
    this.world.clockJump += milliseconds;
  }

  /** Nobody reaches its host any more, so another member leads. */
  isolate(name: string): void {
    const { etcd, machines } = this.world;
    const own = this.world.machine(name).supervisor.process!;
    const other = machines.map(({ supervisor }) => supervisor.process).find((one) => one !== undefined && one !== own);
    if (etcd.of(own).leader === own) etcd.of(own).leader = other;
    this.faults.isolate(name, true);
  }

  readonly open = async (spec: Spec): Promise<World> => {
    const session = this.world.session(undefined, spec);
    this.#sessions.add(session);
    const close = (): Promise<void> => session.close().finally(() => this.#sessions.delete(session));
    return disturbed({ ...session, close }, this.world, this.faults);
  };

  get openWorlds(): number {
    return this.#sessions.size;
  }

  /** Starts a further `quorate serve`, and waits for its first observation. */
  async serve(stateDir = ".serve", settings: MonitorSettings = {}): Promise<Monitor> {
    const monitor = await openMonitor({
      cwd: this.folder,
      open: this.open,
      env: process.env,
      stateDir: join(this.folder, stateDir),
      settings,
      log: ({ message }) => void this.lines.push(`${Math.round(this.world.clock.elapsed() / 1_000)} ${message}`),
    });
    this.#monitors.push(monitor);
    await this.until(() => monitor.list()[0]?.observed.api.at !== undefined);
    return monitor;
  }

  get monitor(): Monitor {
    return this.#monitors[0]!;
  }

  get state(): ClusterState {
    return this.monitor.list()[0]!;
  }

  /** Of all monitors, oldest first. */
  get entries(): IncidentEntry[] {
    const incidents = this.#monitors.flatMap((monitor) => monitor.list()[0]?.incidents?.toReversed() ?? []);
    return incidents.flatMap(({ entries }) => entries);
  }

  /** Such as "waiting grace". */
  get decisions(): string[] {
    return this.entries.filter(({ kind }) => kind !== "noticed").map(({ kind, reason }) => `${kind} ${reason.id}`);
  }

  async pass(milliseconds: number): Promise<void> {
    this.world.etcd.settle();
    await vi.advanceTimersByTimeAsync(milliseconds);
    this.world.etcd.settle();
  }

  async until(holds: () => boolean, mostMs = 30 * graceMs): Promise<void> {
    for (let passed = 0; !holds(); passed += 500) {
      if (passed > mostMs) throw new Error(`it did not happen:\n${this.lines.join("\n")}`);
      await this.pass(500);
    }
  }

  decided = (decision: string, times = 1): Promise<void> =>
    this.until(() => this.decisions.filter((one) => one === decision).length >= times);

  /** Lets time pass until `work` has ended. */
  async during<T>(work: Promise<T>): Promise<T> {
    let hasEnded = false;
    void Promise.allSettled([work]).then(() => (hasEnded = true));
    await this.until(() => hasEnded, Infinity);
    return work;
  }

  /** As the fake etcd has them: a learner in brackets. */
  get listed(): string[] {
    const { etcd, machines } = this.world;
    etcd.settle();
    const process = machines.map(({ supervisor }) => supervisor.process).find((one) => one && etcd.serves(one));
    return (process === undefined ? [] : etcd.listing(process))
      .map(({ peerUrls, isLearner }) => {
        const name = machines.find(({ member }) => peerUrls.includes(member.peer.url))?.name;
        return isLearner ? `(${name})` : `${name}`;
      })
      .sort();
  }

  async forgetRuns(): Promise<void> {
    this.#runsBefore = await this.world.operator.ledger.runs();
  }

  /** The commands of the runs that have applied a plan. */
  async changes(): Promise<string[]> {
    const { ledger } = this.world.operator;
    const runs = (await ledger.runs()).filter((run) => !this.#runsBefore.includes(run));
    const firsts = await Promise.all(runs.map(async (run) => parseJournal(await ledger.read(run))[0]));
    return firsts.flatMap((first) => (first?.type === "run-started" ? first.command : []));
  }

  /** As kill -9. @returns a function that starts it again, with the files as they are at this instant */
  kill(): () => Promise<Monitor> {
    for (const session of this.#sessions) session.kill();
    const copy = `${this.folder}-killed`;
    cpSync(this.folder, copy, { recursive: true, filter: (path) => existsSync(path) && !path.endsWith(".tmp") });
    const { faults } = this;
    const stopped = this.#closeMonitors();
    return async () => {
      await this.during(stopped);
      rmSync(this.folder, { recursive: true });
      cpSync(copy, this.folder, { recursive: true });
      rmSync(copy, { recursive: true });
      faults.lease = undefined;
      return this.serve();
    };
  }

  #closeMonitors(): Promise<unknown> {
    return Promise.all(this.#monitors.splice(0).map((monitor) => monitor.close()));
  }

  async stop(): Promise<void> {
    await this.during(this.#closeMonitors());
    this.faults.lease = undefined;
  }

  async close(): Promise<void> {
    await this.stop();
    vi.useRealTimers();
    vi.restoreAllMocks();
    rmSync(this.folder, { recursive: true });
  }
}
