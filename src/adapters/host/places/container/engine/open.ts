/** The members' containers of Docker or Podman. */
import { QuorateError } from "../../../../../base/errors/errors.ts";
import { again, byHand } from "../../../../../base/errors/advice.ts";
import type { ContainerPlace, EngineAccess, EnginePlace } from "../../../../../cluster-file/workload.ts";
import type { HostLine } from "../../../host.ts";
import { openTunnel, type Port, type Tunnel } from "../../../ssh/tunnel.ts";
import type { ContainerState } from "../container.ts";
import type { Ended } from "../program.ts";
import { linesIn, maxAge, notRunning, SharedReading } from "../runtime.ts";
import type { HelperContainer, HelperRequest, OpenedContainer } from "../runtime.ts";
import { Engine } from "./engine.ts";
import { helperContainer } from "./beside-member.ts";
import { inspectPlaces } from "./inspect.ts";
import { hasHostNetwork, isRunning, nameOf, type Inspected } from "./inspected.ts";
import { machineOf, type EngineMachine } from "./machine.ts";
import { NetworkRelay } from "./network-relay.ts";
import { plainRunner } from "./plain-runner.ts";
import type { MemberContainers, Runner } from "./runner.ts";
import { SwarmRunner } from "./swarm-runner.ts";
import { containersOf, hasRun } from "./tasks.ts";
import { wayTo, type Listener, type Way } from "./way.ts";
import { isProhibited, prohibitionError } from "../../../ssh/prohibition.ts";

export interface EngineOptions {
  readonly listenersAt: (place: EnginePlace) => readonly Listener[];
  readonly helperImage: string;
}

export function openEngineContainers(
  places: readonly EnginePlace[],
  env: NodeJS.ProcessEnv,
  { listenersAt, helperImage }: EngineOptions,
): Map<ContainerPlace, OpenedContainer> {
  const opened = new Map<ContainerPlace, OpenedContainer>();
  for (const access of new Set<EngineAccess>(places.map(({ engine }) => engine))) {
    const engine = new Engine(access, env);
    const own = places.filter((place) => place.engine === access);
    const reading = new SharedReading(() => inspectPlaces(engine, own));
    const machine = new SharedReading(() => machineOf(engine, env));
    const shared = { engine, reading, machine, env, helperImage };
    for (const place of own) opened.set(place, new EngineContainer(place, listenersAt(place), shared));
  }
  return opened;
}

/** What the containers of one engine have in common. */
interface Shared {
  readonly engine: Engine;
  readonly reading: SharedReading<readonly Inspected[]>;
  readonly machine: SharedReading<EngineMachine>;
  readonly env: NodeJS.ProcessEnv;
  readonly helperImage: string;
}

class EngineContainer implements OpenedContainer {
  readonly #name: string;
  readonly #listeners: readonly Listener[];
  readonly #machine: Shared["machine"];
  readonly #engine: Engine;
  readonly #reading: SharedReading<readonly Inspected[]>;
  readonly #env: NodeJS.ProcessEnv;
  /** By HOST:PORT, since a container may get another address at each start. */
  readonly #tunnels = new Map<string, Tunnel>();
  readonly #relay: NetworkRelay;
  readonly #runner: Runner;
  readonly #isTask: boolean;
  #isClosed = false;

  constructor({ container: name, task }: EnginePlace, listeners: readonly Listener[], shared: Shared) {
    const { engine, reading, machine, env, helperImage } = shared;
    this.#runner = task === undefined ? plainRunner(engine, name) : new SwarmRunner(engine, task.service);
    this.#isTask = task !== undefined;
    this.#relay = new NetworkRelay(engine, name, helperImage);
    this.#listeners = listeners;
    this.#machine = machine;
    this.#name = name;
    this.#engine = engine;
    this.#reading = reading;
    this.#env = env;
  }

  async state(): Promise<ContainerState> {
    return this.#runner.stateOf(await this.#containers(maxAge.state));
  }

  /** A container has the log of all its runs, and a task only that of one. */
  async readLog(lines: number): Promise<readonly string[]> {
    const [present, ...others] = await this.#containers(maxAge.route);
    const read = ({ stdout, stderr }: Ended): string[] => linesIn(`${stdout.toString("utf8")}\n${stderr}`);
    let log = read(await this.#engine.run("logs", `--tail=${lines}`, nameOf(present)));
    for (const earlier of others.filter(hasRun)) {
      if (log.length >= lines) break;
      const ended = await this.#engine.attempt("logs", `--tail=${lines - log.length}`, nameOf(earlier));
      if (ended.status === 0) log = [...read(ended), ...log];
    }
    return log;
  }

  /** A container that runs again no longer says how it last ended, and in a crash loop it may do so at any time. */
  async readEvents(): Promise<readonly HostLine[]> {
    if ((await this.state()).restarts === 0) return [];
    const names = (await this.#containers(maxAge.route)).map(nameOf);
    const filters = [...names.map((name) => `--filter=container=${name}`), "--filter=event=oom"];
    const { stdout } = await this.#engine.run("events", "--since=2m", "--until=0s", ...filters);
    const hasAny = linesIn(stdout.toString("utf8")).length > 0;
    return hasAny ? [{ at: undefined, text: "the container was restarted after it had ended: OOMKilled" }] : [];
  }

  async stop(graceSeconds: number): Promise<void> {
    await this.#runner.stop(graceSeconds);
    this.#reading.forget();
  }

  async start(): Promise<void> {
    await this.#runner.start(await this.#containers(maxAge.state));
    this.#reading.forget();
  }

  async tryStop(): Promise<void> {
    await this.#runner.tryStop?.();
  }

  async tryRoute(port: number): Promise<void> {
    const { way, machine, inspected } = await this.#wayTo(port);
    // A container that does not run has no address yet, and may get one that needs the tunnel.
    if (machine.reach !== "ssh" || (way.from === "relay" && (isRunning(inspected) || this.#isTask))) return;
    const tunnel = openTunnel(machine.target.host, machine.target, [way], { environment: this.#env });
    if (await isProhibited(tunnel, way).finally(() => tunnel.close()))
      throw prohibitionError(machine.target.host, way, "run quorate on that host");
  }

  async routeTo(port: number): Promise<string> {
    const { way, machine, inspected } = await this.#wayTo(port);
    if (!isRunning(inspected)) throw notRunning(`the container ${this.#name}`);
    if (way.from === "relay") return this.#routeByRelay(inspected, way);
    const route = `${way.host.includes(":") ? `[${way.host}]` : way.host}:${way.port}`;
    if (machine.reach !== "ssh") return route;
    const ssh = machine.target;
    const tunnel = this.#tunnels.get(route) ?? openTunnel(ssh.host, ssh, [way], { environment: this.#env });
    this.#tunnels.set(route, tunnel);
    return tunnel.pathTo(way);
  }

  async routeFromInside({ host, port }: Port): Promise<string | undefined> {
    const inspected = await this.#inspect(maxAge.route);
    if (hasHostNetwork(inspected)) return undefined;
    if (!isRunning(inspected)) throw notRunning(`the container ${this.#name}`);
    return this.#routeByRelay(inspected, { from: "relay", host, port });
  }

  helper(request: HelperRequest): HelperContainer {
    return helperContainer(this.#engine, this.#name, () => this.#inspect(maxAge.route), request);
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    for (const tunnel of this.#tunnels.values()) tunnel.close();
    await this.#relay.close();
    await this.#engine.close();
  }

  async #wayTo(port: number): Promise<{ way: Way; machine: EngineMachine; inspected: Inspected }> {
    const [inspected, machine] = await Promise.all([this.#inspect(maxAge.route), this.#machine.get(Infinity)]);
    const listener = this.#listeners.find((one) => one.port === port) ?? { port };
    return { way: wayTo(inspected, listener, machine), machine, inspected };
  }

  async #routeByRelay(inspected: Inspected, way: Way): Promise<string> {
    if (this.#isClosed) throw new Error("the relay was closed");
    try {
      return await this.#relay.routeTo(inspected, way);
    } catch (error) {
      // No helper can join the network of a container that has just crashed.
      const now = await this.#inspect(maxAge.state);
      if (isRunning(now) && now.State.StartedAt === inspected.State.StartedAt) throw error;
      throw notRunning(`the container ${this.#name}`);
    }
  }

  async #inspect(maxAgeMs: number): Promise<Inspected> {
    return (await this.#containers(maxAgeMs))[0];
  }

  async #containers(maxAgeMs: number): Promise<MemberContainers> {
    const [present, ...earlier] = containersOf(this.#name, await this.#reading.get(maxAgeMs));
    if (present !== undefined) return [present, ...earlier];
    const bringBack = this.#isTask
      ? byHand`make Swarm start its task on this node again, or name the host that has it now`
      : byHand`create it again with its volumes`;
    throw new QuorateError("E_CONTAINER", `there is no container ${this.#name} any more`, {
      remedies: [bringBack, again],
    });
  }
}
