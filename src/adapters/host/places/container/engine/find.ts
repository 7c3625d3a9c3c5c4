/** Finds the containers of Docker and Podman that run etcd, also those that are stopped. */
import { hostname } from "node:os";
import { QuorateError } from "../../../../../base/errors/errors.ts";
import { usualHelperImage } from "../../../../../cluster-file/busybox-image.ts";
import type { ComposeProject } from "../../../../../cluster-file/compose-project.ts";
import { tidy } from "../../../../../cluster-file/spec.ts";
import type { SwarmTask } from "../../../../../cluster-file/swarm-task.ts";
import type { EngineAccess } from "../../../../../cluster-file/workload.ts";
import { fieldsOf } from "../../../observe/observe-sections.ts";
import type { FoundContainer, PassedOver } from "../container.ts";
import { missing, type Ended } from "../program.ts";
import { linesIn } from "../runtime.ts";
import { Engine } from "./engine.ts";
import { commandOf, inspectedIn, isHelper, isRunning, nameOf, type Inspected } from "./inspected.ts";
import { chooseMembers, showsEtcd } from "./choose-members.ts";
import { readServices, readTasks } from "./read-swarm.ts";
import { movedTo } from "./swarm-objects.ts";
import { readInside } from "./beside-member.ts";
import { groupOf, lastingMounts, lastingNameIn, taskOf } from "./tasks.ts";
import { partWithStart } from "../start-log.ts";

export interface EngineSearch {
  /** The newest first. */
  readonly containers: readonly FoundContainer[];
  readonly passedOver: readonly PassedOver[];
  /** Of engines that are installed, and could not be asked. */
  readonly failures: readonly QuorateError[];
  /** Ends the connections through which the containers read their files. */
  close(): Promise<void>;
}

/** `--container` takes no `--become`, which the usual advice names. */
function withoutBecome(error: unknown): never {
  if (!(error instanceof QuorateError) || error.code !== "E_SUDO_PASSWORD_NEEDED") throw error;
  throw error.changed(error.parts, {
    next: "log in as a user who may use the engine, such as root, or allow the user sudo without a password",
  });
}

/** @param names what the operator has named @throws QuorateError E_SSH_* */
export async function searchEngines(
  ssh: EngineAccess["ssh"],
  env: NodeJS.ProcessEnv,
  names: readonly string[] = [],
  helperImage: string = env["QUORATE_HELPER_IMAGE"] || usualHelperImage,
): Promise<EngineSearch> {
  const passedOver: PassedOver[] = [];
  const opened: Engine[] = [];
  const failures: QuorateError[] = [];
  const close = async (): Promise<void> => void (await Promise.all(opened.map((engine) => engine.close())));
  async function search(access: EngineAccess): Promise<FoundContainer[]> {
    const engine = new Engine(access, env);
    opened.push(engine);
    const listed = await engine.attempt("ps", "--all", "--quiet");
    if (listed.status === 0) {
      const chosen = chooseMembers(await inspectAll(engine, linesIn(listed.stdout.toString("utf8"))), names);
      passedOver.push(...chosen.passedOver);
      const found: FoundContainer[] = [];
      for (const { inspected, task, movedTo } of await withTasks(engine, chosen.members)) {
        if (movedTo === undefined) found.push(foundOf(engine, inspected, task, helperImage));
        else passedOver.push({ name: lastingNameIn(inspected), reason: `Swarm has moved it to the node ${movedTo}` });
      }
      return found;
    }
    if (listed.status === missing) return [];
    const failure = engine.failure("ps", listed.stderr);
    if (failure.code === "E_CONTAINER_DENIED" && access.ssh?.become === "none")
      return search({ ...access, ssh: { ...access.ssh, become: "sudo" } }).catch(withoutBecome);
    failures.push(failure);
    return [];
  }
  try {
    const ofDocker = await search({ program: "docker", ssh });
    // `docker` may be podman under another name.
    const containers = ofDocker.length > 0 ? ofDocker : await search({ program: "podman", ssh });
    return { containers, passedOver, failures, close };
  } catch (error) {
    await close();
    throw error;
  }
}

/** A container may be removed meanwhile, so a failure leaves the others. */
async function inspectAll(engine: Engine, ids: readonly string[]): Promise<Inspected[]> {
  if (ids.length === 0) return [];
  const { stdout } = await engine.attempt("inspect", "--type", "container", ...ids);
  return inspectedIn(stdout).filter((one) => !isHelper(one) && /^\w[\w.-]*$/.test(nameOf(one)));
}

interface WithTask {
  readonly inspected: Inspected;
  readonly task?: SwarmTask | undefined;
  /** The container that is left here says nothing about a member that runs on this other node. */
  readonly movedTo?: string | undefined;
}

async function withTasks(engine: Engine, members: readonly Inspected[]): Promise<WithTask[]> {
  const services = await readServices(engine, [...new Set(members.flatMap((one) => taskOf(one)?.service ?? []))]);
  async function complete(inspected: Inspected): Promise<WithTask> {
    const own = taskOf(inspected);
    const service = services.find(({ Spec }) => Spec.Name === own?.service);
    if (own?.slot === undefined || service === undefined) return { inspected, task: own };
    const task = { ...own, replicas: service.Spec.Mode?.Replicated?.Replicas };
    const tasks = isRunning(inspected) ? [] : ((await readTasks(engine, own.service)) ?? []);
    return {
      inspected,
      task,
      movedTo: movedTo(tasks, own.slot, inspected.Config.Labels?.["com.docker.swarm.node.id"]),
    };
  }
  return Promise.all(members.map(complete));
}

function foundOf(
  engine: Engine,
  inspected: Inspected,
  task: SwarmTask | undefined,
  helperImage: string,
): FoundContainer {
  const { Config, Mounts = [], State } = inspected;
  const container = nameOf(inspected);
  const shared = Mounts.filter(({ Type, RW }) => RW !== false && (Type === "volume" || Type === "bind"));
  const isLost = (path: string): boolean => lostWithTask(inspected).includes(path);
  return {
    place: {
      kind: "engine",
      engine: engine.access,
      container: lastingNameIn(inspected),
      ...(task && { task }),
      service: Config.Labels?.["com.docker.compose.service"],
      project: projectOf(inspected),
      user: Config.User || undefined,
    },
    group: groupOf(inspected),
    scope: engine.access.ssh?.host ?? hostname(),
    isOnlyNamed: !showsEtcd(inspected),
    isRunning: isRunning(inspected),
    hostname: Config.Hostname ?? container,
    image: Config.Image,
    command: commandOf(inspected),
    workingDirectory: Config.WorkingDir || "/",
    volumes: shared.map(({ Destination }) => Destination).filter((path) => !isLost(path)),
    otherMounts: otherMountsOf(inspected),
    readEnvironment: async () => fieldsOf(Config.Env ?? [], "="),
    readFile: async (path) => {
      const text = await copyOut(engine, container, path);
      // `cp` gives only the empty file on which Swarm mounts a secret or a config.
      return task !== undefined && text === "" ? readInside(engine, inspected, path, helperImage) : text;
    },
    hasFileOnMachine: (path) => engine.hasFile(path),
    readLogStart: () => readLogStart(engine, container, Date.parse(State.StartedAt ?? "")),
  };
}

/** The mount points whose content the next task of its service would not have. */
function lostWithTask(inspected: Inspected): string[] {
  if (taskOf(inspected) === undefined) return [];
  const lasting = lastingMounts(inspected).map(({ Target }) => tidy(Target));
  const all = ["/", ...(inspected.Mounts ?? []).map(({ Destination }) => Destination)];
  return all.filter((path) => !lasting.includes(tidy(path)));
}

/** Compose and `docker run` list a tmpfs in different places. */
function otherMountsOf(inspected: Inspected): NonNullable<FoundContainer["otherMounts"]> {
  const { Mounts = [], HostConfig } = inspected;
  const inMemory = Mounts.filter(({ Type }) => Type === "tmpfs").map(({ Destination }) => Destination);
  const paths = [...inMemory, ...Object.keys(HostConfig?.Tmpfs ?? {}), ...lostWithTask(inspected)];
  return [
    ...paths.map((inside) => ({ inside, isLostAt: "stop" as const })),
    ...Mounts.map(({ Destination }) => ({ inside: Destination })),
    { inside: "/", isLostAt: HostConfig?.AutoRemove === true ? "stop" : "removal" },
  ];
}

/** A log may have gigabytes. An entry script may take minutes, and in a crash loop it may not have come to etcd yet. */
function readLogStart(engine: Engine, container: string, startedAt: number): Promise<readonly string[]> {
  if (!(startedAt > 0)) return Promise.resolve([]);
  const at = (seconds: number): string => new Date(startedAt + seconds * 1_000).toISOString();
  async function read(...options: string[]): Promise<string[]> {
    const { stdout, stderr } = await engine.attempt("logs", ...options, container);
    return linesIn(`${stdout.toString("utf8")}\n${stderr}`);
  }
  return partWithStart([
    () => read(`--since=${at(-1)}`, `--until=${at(30)}`),
    () => read(`--since=${at(-1)}`, `--until=${at(600)}`),
    () => read("--tail=4000"),
  ]);
}

function projectOf({ Config }: Inspected): ComposeProject | undefined {
  const label = (part: string): string | undefined => Config.Labels?.[`com.docker.compose.project${part}`] || undefined;
  const name = label("");
  const directory = label(".working_dir");
  const files = label(".config_files")?.split(",");
  if (name === undefined || directory === undefined || !files?.every((file) => file.startsWith("/"))) return undefined;
  return { name, directory, files, envFiles: label(".environment_file")?.split(",") ?? [] };
}

/** The exit status of both programs for an option that they do not have. */
const usageFailure = 125;

/** `cp` needs no program in the container, and works while that is stopped. podman follows links by itself. */
async function copyOut(engine: Engine, container: string, path: string): Promise<string | undefined> {
  const copy = (...options: string[]): Promise<Ended> => engine.attempt("cp", ...options, `${container}:${path}`, "-");
  const ofDocker = engine.access.program === "docker" ? await copy("--follow-link") : undefined;
  // A podman with docker's name refuses that option.
  const { status, stdout } = ofDocker === undefined || ofDocker.status === usageFailure ? await copy() : ofDocker;
  if (status !== 0) return undefined;
  const { entries } = await import("tar");
  for await (const entry of entries(stdout)) return entry.text();
  return undefined;
}
