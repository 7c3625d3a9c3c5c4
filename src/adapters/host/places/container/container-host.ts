/** A member's container as a host: its runtime starts and stops it, and a helper has its files. */
import { posix } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { QuorateError } from "../../../../base/errors/errors.ts";
import { again, byHand } from "../../../../base/errors/advice.ts";
import type { ContainerStorage, WorkloadMember } from "../../../../cluster-file/workload.ts";
import type { Host, HostAction, HostObservation, HostQuestion, LockHolder, Reachable } from "../../host.ts";
import { ShellHost, type ShellHostOptions } from "../../shell-host.ts";
import { ownersConfig } from "../in-place.ts";
import { CallOrder } from "./call-order.ts";
import type { ContainerState } from "./container.ts";
import { FaultShell, isOfFault } from "./fault-shell.ts";
import { guardedHelper, type GuardedContainer } from "./guarded-volume.ts";
import { isLongRead, readSparse } from "./read-sparse.ts";
import { HelperShell } from "./volume-shell.ts";
import type { OpenedContainer } from "./runtime.ts";

export interface ContainerHostOptions extends ShellHostOptions {
  readonly helperImage: string;
  readonly storage: ContainerStorage;
}

const logLines = { failure: 40, requested: 200, streams: 5_000 } as const;

/** A pod may take as long as its own grace period and its hooks. */
const stopTimeoutMs = 180_000;
/** After repeated crashes, kubelet holds a container back for up to five minutes. */
const startTimeoutMs = 300_000;

type RuntimeAction = Extract<HostAction, { do: "start" | "stop" | "try-stop" }>;

const isForRuntime = (action: HostAction): action is RuntimeAction => ["start", "stop", "try-stop"].includes(action.do);

const movesData = (action: HostAction): boolean => action.do === "exchange-data" || action.do === "move-aside";

const needsRoot = (action: HostAction): boolean => action.do === "own-data" || action.do === "try-own-data";

const inPlaceOfFile = (path: string): HostAction[] => [
  { do: "remove", path },
  { do: "make-directory", path, mode: "0700", owner: "0", group: "0" },
];

export class ContainerHost implements Host {
  readonly name: string;
  readonly #member: WorkloadMember;
  readonly #container: OpenedContainer;
  readonly #storage: ContainerStorage;
  readonly #options: ShellHostOptions;
  readonly #guard: GuardedContainer;
  readonly #helper: HelperShell;
  readonly #files: ShellHost;
  readonly #faults: FaultShell;
  readonly #order = new CallOrder();

  constructor(member: WorkloadMember, container: OpenedContainer, options: ContainerHostOptions) {
    const { helperImage: image, storage } = options;
    this.name = member.name;
    this.#member = member;
    this.#container = container;
    this.#storage = storage;
    this.#options = options;
    this.#guard = guardedHelper(member.name, container, { image, volumes: storage.volumes });
    this.#helper = new HelperShell(this.#guard, storage.data);
    this.#files = new ShellHost(member.name, () => this.#helper.shell(), options);
    this.#faults = new FaultShell(member, container, { image, volumes: storage.volumes }, options);
  }

  get roundTrips(): number {
    return this.#files.roundTrips;
  }

  async observe(question: HostQuestion): Promise<HostObservation> {
    try {
      await this.#order.afterAlone();
      await this.#helper.ready();
      if (question.only?.length === 0) return await this.#files.observe(question);
      const [files, state] = await Promise.all([this.#files.observe(question), this.#container.state()]);
      return files.reach === "reachable" ? await this.#withContainer(files, state, question) : files;
    } catch (error) {
      if (error instanceof QuorateError) return { reach: "unreachable", error };
      throw error;
    }
  }

  act(actions: readonly HostAction[], progress?: (bytesSent: number) => void): Promise<void> {
    // They have a shell of their own, and must not wait for a stop that takes minutes.
    if (actions.length > 0 && actions.every(isOfFault)) return this.#faults.act(actions);
    if (actions.length > 0 && actions.every(needsRoot)) return this.#order.alone(() => this.#actAsRoot(actions));
    const call = (): Promise<void> => this.#act(actions, progress);
    // A call that first asks the runtime would be overtaken by later ones.
    const needsRuntime = actions.some((action) => isForRuntime(action) || movesData(action));
    return needsRuntime ? this.#order.alone(call) : this.#order.inShell(call);
  }

  async #act(actions: readonly HostAction[], progress?: (bytesSent: number) => void): Promise<void> {
    await this.#helper.ready();
    const [first] = actions;
    const readsPod = actions.length === 1 && isLongRead(first) && this.#member.place.kind === "pod";
    if (readsPod && (await readSparse(this.#helper.shell(), first))) return;
    let onFiles: HostAction[] = [];
    for (const action of actions) {
      if (!isForRuntime(action)) {
        onFiles.push(action);
        continue;
      }
      await this.#actOnFiles(onFiles, progress);
      onFiles = [];
      this.#files.mayChange();
      if (action.do === "try-stop") await this.#container.tryStop?.();
      else await (action.do === "start" ? this.#start() : this.#stop(action.graceSeconds));
    }
    await this.#actOnFiles(onFiles, progress);
  }

  #actAsRoot(actions: readonly HostAction[]): Promise<void> {
    this.#files.mayChange();
    return this.#helper.asRoot((shell) => new ShellHost(this.name, () => shell, this.#options).act(actions));
  }

  /** Its owner or a controller may have started the member since it was stopped. */
  async #actOnFiles(actions: readonly HostAction[], progress?: (bytesSent: number) => void): Promise<void> {
    if (actions.some(movesData) && (await this.#container.state()).state !== "stopped")
      throw new QuorateError("E_CHANGED", `${this.name} was started again, so its data is not moved`, {
        where: this.name,
        remedies: [byHand`pause what has started it`, again],
      });
    await this.#files.act(actions, progress);
  }

  async lock(holder: LockHolder, steal?: boolean): Promise<LockHolder | undefined> {
    await this.#helper.ready();
    this.#helper.noteLock();
    return this.#files.lock(holder, steal);
  }

  unlock(): Promise<void> {
    return this.#files.unlock();
  }

  async close(): Promise<void> {
    await Promise.all([this.#helper.close(), this.#faults.close()]);
  }

  /** Waits until its process has begun. If it has not by then, the step that follows reports that. */
  async #start(): Promise<void> {
    await this.#files.act((await this.#hookNotes()).map((path) => ({ do: "remove", path })));
    await this.#container.start();
    const until = performance.now() + startTimeoutMs;
    while ((await this.#container.state()).state === "starting" && performance.now() < until) await pause(400);
  }

  async #stop(graceSeconds: number): Promise<void> {
    await this.#files.act((await this.#hookNotes()).flatMap(inPlaceOfFile));
    await this.#container.stop(graceSeconds);
    const until = performance.now() + stopTimeoutMs;
    while ((await this.#container.state()).state !== "stopped") {
      if (performance.now() > until)
        throw new QuorateError("E_CONTAINER", `${this.name} still runs, although it was stopped`, { where: this.name });
      await pause(400);
    }
  }

  /**
   * A hook that removes the member sends the answer to this file, and by that the next start deletes the data. With a
   * directory in its place, the hook's shell does not run the removal.
   */
  async #hookNotes(): Promise<string[]> {
    const { stopEffects = [] } = await this.#container.state();
    if (!stopEffects.some(({ kind }) => kind === "removing-hook")) return [];
    return [posix.join(this.#storage.data, "..", "member_removal.log")];
  }

  async #withContainer(files: Reachable, now: ContainerState, question: HostQuestion): Promise<Reachable> {
    const { state, invocation, restarts } = now;
    const isUp = state === "running" || state === "starting";
    const isFailing = state === "failed" || restarts > 0;
    const wanted = question.log === true ? logLines.requested : Number(isFailing) * logLines.failure;
    const logTail = wanted === 0 ? [] : await this.#readLog(wanted);
    const streams = question.streams === true && isUp ? await this.#readLog(logLines.streams) : undefined;
    const pid = state === "running" ? 1 : undefined;
    return {
      ...files,
      service: { ...files.service, state, invocation, restarts, pid, config: isUp ? ownersConfig : undefined, logTail },
      ...(streams && { streamLog: streams.filter((line) => line.includes("TCP streaming connection")).slice(-200) }),
      stopEffects: [...(now.stopEffects ?? []), ...this.#guard.lastEffects()],
      definition: definitionOf(this.#member),
    };
  }

  /** A container that has not begun has none. */
  #readLog(lines: number): Promise<readonly string[]> {
    return this.#container.readLog(lines).catch(() => []);
  }
}

/** A helper has the member's volumes at the same paths, but not its working directory. */
function definitionOf({ version, settings, storage }: WorkloadMember): NonNullable<Reachable["definition"]> {
  const data = storage && { "data-dir": storage.data };
  const wal = storage?.walDir === undefined ? undefined : { "wal-dir": storage.walDir };
  return { settings: { ...settings, ...data, ...wal }, version };
}
