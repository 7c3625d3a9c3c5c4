/**
 * Stops and starts a member through its service, since Swarm replaces a container that ends. The stop is a constraint
 * that no node meets. Scaling to 0 would delete the containers, by which a second run finds the member.
 */
import { jsonIn } from "../../../../../base/files/json.ts";
import { stoppingConstraint } from "../../../../../cluster-file/swarm-task.ts";
import type { ContainerState } from "../container.ts";
import { lastingMs, linesIn, SharedReading } from "../runtime.ts";
import type { Engine } from "./engine.ts";
import { isRunning, nameOf, stateOf } from "./inspected.ts";
import { readServices, readTasks } from "./read-swarm.ts";
import type { MemberContainers, Runner } from "./runner.ts";
import { hasComeToRest, isHeld, stopRefusal, workerRefusal } from "./swarm-objects.ts";
import type { ServiceObject, SwarmInfo, SwarmNode } from "./swarm-objects.ts";
import { failuresIn, hasRun } from "./tasks.ts";

/** Milliseconds for which the reading of a service serves a member that does not run. */
const restAgeMs = 200;

type Rest = "free" | "stopping" | "stopped";

const heldNote = `its service has the constraint ${stoppingConstraint}, so Swarm starts no task`;

export class SwarmRunner implements Runner {
  readonly #engine: Engine;
  readonly #service: string;
  readonly #rest = new SharedReading(() => this.#readRest());
  /** The containers that had ended before this run's start. They say nothing about that start. */
  #earlier: ReadonlySet<string> | undefined;

  constructor(engine: Engine, service: string) {
    this.#engine = engine;
    this.#service = service;
  }

  async stateOf(containers: MemberContainers): Promise<ContainerState> {
    const [present] = containers;
    const now = Date.now();
    const own = containers.filter((one) => this.#earlier?.has(nameOf(one)) !== true);
    const state = { ...stateOf(present, now, true), stopEffects: [], restarts: failuresIn(own) };
    if (isRunning(present))
      return now - Date.parse(present.State.StartedAt ?? "") > lastingMs ? { ...state, restarts: 0 } : state;
    const rest = await this.#rest.get(restAgeMs);
    if (rest === "stopped")
      return { ...state, state: "stopped", restarts: 0, notes: [...state.notes, { at: undefined, text: heldNote }] };
    const isAwaited = rest === "free" && this.#earlier !== undefined && !own.some(hasRun);
    return isAwaited ? { ...state, state: "starting" } : state;
  }

  /** Swarm takes the grace period from the service. */
  async stop(): Promise<void> {
    await this.tryStop();
    if (!isHeld((await this.#readService()).Spec.TaskTemplate))
      await this.#update("--constraint-add", stoppingConstraint);
  }

  async start(containers: MemberContainers): Promise<void> {
    const wasHeld = isHeld((await this.#readService()).Spec.TaskTemplate);
    if (!wasHeld && isRunning(containers[0])) return;
    // Swarm may have given up on a service whose tasks fail.
    await (wasHeld ? this.#update("--constraint-rm", stoppingConstraint) : this.#update("--force"));
    this.#earlier = new Set(containers.filter((one) => hasRun(one) && !isRunning(one)).map(nameOf));
    // A rollback would return to the definition before the last update, which must not be the stopped one.
    if (wasHeld) await this.#update();
  }

  async tryStop(): Promise<void> {
    const info = await this.#read<SwarmInfo>("info", "--format={{json .Swarm}}");
    if (!info.ControlAvailable) throw workerRefusal(this.#service, info);
    const [service, nodes] = await Promise.all([this.#readService(), this.#readNodes()]);
    const refusal = stopRefusal(service, info, nodes);
    if (refusal !== undefined) throw refusal;
  }

  /** The manager refuses an update if it has noted the progress of another one since the program read the service. */
  async #update(...flags: readonly string[]): Promise<void> {
    const args = ["service", "update", "--detach", "--no-resolve-image", ...flags, this.#service];
    for (let attempt = 1; ; attempt++) {
      const { status, stderr } = await this.#engine.attempt(...args);
      this.#rest.forget();
      if (status === 0) return;
      if (attempt === 5 || !stderr.includes("update out of sequence"))
        throw this.#engine.failure("service update", stderr);
    }
  }

  /** A worker cannot ask, and nothing then shows that the member stays stopped. */
  async #readRest(): Promise<Rest> {
    const [service] = await readServices(this.#engine, [this.#service]);
    if (service === undefined || !isHeld(service.Spec.TaskTemplate)) return "free";
    const tasks = await readTasks(this.#engine, this.#service);
    return tasks !== undefined && hasComeToRest(tasks) ? "stopped" : "stopping";
  }

  #readService(): Promise<ServiceObject> {
    return this.#read("service", "inspect", "--format={{json .}}", this.#service);
  }

  async #readNodes(): Promise<SwarmNode[]> {
    const { stdout } = await this.#engine.run("node", "ls", "--quiet");
    return this.#read("node", "inspect", ...linesIn(stdout.toString("utf8")));
  }

  async #read<T>(...args: readonly string[]): Promise<T> {
    const value = jsonIn((await this.#engine.run(...args)).stdout.toString("utf8"));
    if (typeof value !== "object" || value === null) throw this.#engine.failure(args[0] ?? "", "it printed no JSON");
    return value as T;
  }
}
