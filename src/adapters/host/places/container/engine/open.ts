/** The members' containers of Docker or Podman. Their settings are never changed. */
import { QuorateError } from "../../../../../base/errors/errors.js";
import { again, byHand } from "../../../../../base/errors/advice.js";
import type { ContainerPlace, EngineAccess, EnginePlace } from "../../../../../cluster-file/workload.js";
import type { HostLine } from "../../../host.js";
import { openTunnel, type Tunnel } from "../../../ssh/tunnel.js";
import type { ContainerState } from "../container.js";
import { helperCommand, helperName } from "../volume-shell.js";
import { linesIn, maxAge, notRunning, SharedReading } from "../runtime.js";
import type { HelperContainer, HelperRequest, OpenedContainer } from "../runtime.js";
import { Engine } from "./engine.js";
import { helperWays } from "./tool-images.js";
import {
  addressOf,
  inspectedIn,
  isHelper,
  isRunning,
  labelOptions,
  nameOf,
  stateOf,
  type Inspected,
  outerAddressOf,
  type Listener,
} from "./inspected.js";
import { machineOf, type EngineMachine } from "./machine.js";
import { isProhibited, prohibitionError } from "../../../ssh/prohibition.js";

export function openEngineContainers(
  places: readonly EnginePlace[],
  env: NodeJS.ProcessEnv,
  listenersOf: (place: EnginePlace) => readonly Listener[],
): Map<ContainerPlace, OpenedContainer> {
  const opened = new Map<ContainerPlace, OpenedContainer>();
  for (const access of new Set<EngineAccess>(places.map(({ engine }) => engine))) {
    const engine = new Engine(access, env);
    const own = places.filter((place) => place.engine === access);
    const names = own.map(({ container }) => container);
    const reading = new SharedReading(() => inspect(engine, names));
    const machine = new SharedReading(() => machineOf(engine, env));
    for (const place of own)
      opened.set(place, new EngineContainer(place.container, listenersOf(place), { engine, reading, machine, env }));
  }
  return opened;
}

/** `inspect` fails when one of them is gone, and still prints the others. */
async function inspect(engine: Engine, names: readonly string[]): Promise<readonly Inspected[]> {
  const { status, stdout, stderr } = await engine.attempt("inspect", "--type", "container", ...names);
  if (status !== 0 && !/no such (?:container|object)/i.test(stderr)) throw engine.failure("inspect", stderr);
  return inspectedIn(stdout);
}

/** To signal another user's process, and to enter its namespaces. `--privileged` fails where the engine lacks any right. */
const privileges = [
  "--pid=host",
  ...["SYS_ADMIN", "SYS_PTRACE", "NET_ADMIN"].map((capability) => `--cap-add=${capability}`),
  "--security-opt=apparmor=unconfined",
];

/** What the containers of one engine have in common. */
interface Shared {
  readonly engine: Engine;
  readonly reading: SharedReading<readonly Inspected[]>;
  readonly machine: SharedReading<EngineMachine>;
  readonly env: NodeJS.ProcessEnv;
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
  #isMeantToRun = false;

  constructor(name: string, listeners: readonly Listener[], { engine, reading, machine, env }: Shared) {
    this.#listeners = listeners;
    this.#machine = machine;
    this.#name = name;
    this.#engine = engine;
    this.#reading = reading;
    this.#env = env;
  }

  async state(): Promise<ContainerState> {
    return stateOf(await this.#inspect(maxAge.state), Date.now(), this.#isMeantToRun);
  }

  async readLog(lines: number): Promise<readonly string[]> {
    const { stdout, stderr } = await this.#engine.run("logs", `--tail=${lines}`, this.#name);
    return linesIn(`${stdout.toString("utf8")}\n${stderr}`);
  }

  /** A container that runs again no longer says how it last ended, and in a crash loop it may do so at any time. */
  async readEvents(): Promise<readonly HostLine[]> {
    if ((await this.state()).restarts === 0) return [];
    const filters = [`--filter=container=${this.#name}`, "--filter=event=oom"];
    const { stdout } = await this.#engine.run("events", "--since=2m", "--until=0s", ...filters);
    const hasAny = linesIn(stdout.toString("utf8")).length > 0;
    return hasAny ? [{ at: undefined, text: "the container was restarted after it had ended: OOMKilled" }] : [];
  }

  async stop(graceSeconds: number): Promise<void> {
    this.#isMeantToRun = false;
    await this.#engine.run("stop", "-t", String(Math.ceil(graceSeconds)), this.#name);
    this.#reading.forget();
  }

  async start(): Promise<void> {
    // One that waits for its next restart ignores `start`, for up to a minute.
    const isWaiting = (await this.#inspect(maxAge.state)).State.Status === "restarting";
    await this.#engine.run(isWaiting ? "restart" : "start", this.#name);
    this.#reading.forget();
    this.#isMeantToRun = true;
  }

  async tryRoute(port: number): Promise<void> {
    const [inspected, machine] = await Promise.all([this.#inspect(maxAge.route), this.#machine.get(Infinity)]);
    if (machine.reach !== "ssh") return;
    const address = addressOf(inspected, this.#listeners.find((one) => one.port === port) ?? { port });
    const tunnel = openTunnel(machine.target.host, machine.target, [address], { environment: this.#env });
    if (await isProhibited(tunnel, address).finally(() => tunnel.close()))
      throw prohibitionError(machine.target.host, address, "run quorate on that host");
  }

  async routeTo(port: number): Promise<string> {
    const [inspected, machine] = await Promise.all([this.#inspect(maxAge.route), this.#machine.get(Infinity)]);
    if (!isRunning(inspected)) throw notRunning(`the container ${this.#name}`);
    const listener = this.#listeners.find((one) => one.port === port) ?? { port };
    const address =
      machine.reach === "tcp" ? outerAddressOf(inspected, listener, machine.host) : addressOf(inspected, listener);
    if (address === undefined)
      throw new Error(`the container ${this.#name} is on another machine, which does not publish its port ${port}`);
    const route = `${address.host.includes(":") ? `[${address.host}]` : address.host}:${address.port}`;
    if (machine.reach !== "ssh") return route;
    const ssh = machine.target;
    const tunnel = this.#tunnels.get(route) ?? openTunnel(ssh.host, ssh, [address], { environment: this.#env });
    this.#tunnels.set(route, tunnel);
    return tunnel.pathTo(address);
  }

  helper(request: HelperRequest): HelperContainer {
    const name = helperName(this.#name, request);
    return {
      id: JSON.stringify([this.#engine.access, name]),
      start: (user) => this.#startHelper(name, request, user),
      openShell: () => this.#engine.openShellIn(name),
      openRootShell: () => this.#engine.openShellIn(name, "0:0"),
      remove: async () => void (await this.#engine.run("rm", "--force", name)),
    };
  }

  async close(): Promise<void> {
    for (const tunnel of this.#tunnels.values()) tunnel.close();
    await this.#engine.close();
  }

  async #startHelper(name: string, request: HelperRequest, given: string | undefined): Promise<void> {
    const { image, privileged } = request;
    const inspected = await this.#inspect(maxAge.route);
    const { User: ofMember = "", Image: ownImage } = inspected.Config;
    // The helper's image does not know the names of the member's users.
    const user = given ?? (/^\d+(?::\d+)?$/.test(ofMember) ? ofMember : "0");
    const [entrypoint = "", ...args] = helperCommand(request);
    const options = ["--detach", "--rm", "--network=none", "--label=quorate=helper", `--name=${name}`];
    if (privileged !== undefined) options.push(...privileges);
    options.push(...labelOptions(inspected, privileged !== undefined));
    const sharing = [`--volumes-from=${this.#name}`, `--user=${user}`, `--entrypoint=${entrypoint}`];
    const complaints: string[] = [];
    for (const way of helperWays(image, ownImage)) {
      const words = [...options, ...sharing, ...way.options, "--", way.image, ...args];
      const { status, stderr } = await this.#engine.attempt("run", ...words);
      if (status === 0) return;
      const [existing] = await inspect(this.#engine, [name]);
      if (existing !== undefined && isHelper(existing) && isRunning(existing)) return;
      complaints.push(stderr);
    }
    const failure = this.#engine.failure("run", complaints[0] ?? "");
    throw failure.changed(`the helper for ${this.#name} could not be started`, {
      next: `if ${image} cannot be pulled there, name an image with BusyBox with --helper-image`,
    });
  }

  async #inspect(maxAgeMs: number): Promise<Inspected> {
    const inspected = (await this.#reading.get(maxAgeMs)).find((one) => nameOf(one) === this.#name);
    if (inspected !== undefined) return inspected;
    throw new QuorateError("E_CONTAINER", `there is no container ${this.#name} any more`, {
      remedies: [byHand`create it again with its volumes`, again],
    });
  }
}
