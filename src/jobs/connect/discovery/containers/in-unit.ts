/** The container of etcd that a unit runs, whether it exists at present or not. Pure. */
import type { ContainerFact, EtcdRunners, ProcessFact, Reachable } from "../../../../adapters/host/host.ts";
import { isProxy, runsEtcd } from "../../../../cluster-file/runs-etcd.ts";
import { unknown, type Command } from "../../../../engine/observe/flags.ts";
import type { DiscoveredMember, Supervisor, UnitContainer } from "../discovered-member.ts";
import { sectionOf } from "../stopped-unit.ts";
import { isSet, mountsOf, optionOf, publishedBy, valuesOf, variablesOf, wordsOf } from "./run-command.ts";
import { engineCommandsOf, type UnitCommand } from "./unit-commands.ts";
import type { Mount } from "../../../../engine/observe/settings/mounts.ts";

type Texts = Readonly<Record<string, string>>;
type Observed = Pick<Reachable, "processes" | "service">;

/** What the container's next start gets. */
export interface ContainerStart extends Command {
  readonly image?: string | undefined;
  readonly workingDirectory?: string | undefined;
  readonly mounts: readonly Mount[];
  /** An option or a file of variables could not be read. */
  readonly isPartial?: boolean;
}

export interface InUnit {
  readonly container: UnitContainer;
  readonly start: ContainerStart;
  /** etcd, inside of it. */
  readonly process: ProcessFact | undefined;
  /** The unit's script, and the engine's files of variables. */
  readonly sources: readonly string[];
}

/** @returns undefined when the unit runs no such container, or the files that show it are not among `texts` yet */
export function containerInUnit(
  supervisor: Supervisor,
  texts: Texts,
  found: EtcdRunners,
  observed: Observed,
): InUnit | undefined {
  if (supervisor.kind !== "unit") return undefined;
  const section = sectionOf(supervisor, texts);
  const commands = (...keys: string[]): UnitCommand[] =>
    keys.flatMap((key) => engineCommandsOf(section, key, { ...texts, ...found.scripts }));
  const own = commands("ExecStart");
  // The podman of another user has containers and volumes of its own.
  const isRootless = supervisor.fact.user !== "root" && own[0]?.program === "podman";
  const runners = isRootless ? { units: [], containers: [] } : found;
  const before = commands("ExecStartPre");
  const launches = [...before.filter((command) => isFollowed(command, own)), ...own];
  const starts = launches.filter(({ verb }) => verb === "start");
  const isStarted = (command: UnitCommand): boolean =>
    command.verb === "create" && starts.some(({ operands }) => operands[0] === optionOf(command, "name"));
  const making = [...before.filter(isStarted), ...launches].filter((one) => one.verb === "run" || isStarted(one));
  const existing = starts.flatMap((command) => startedBy(command, runners, observed) ?? []);
  // A script may run a container for a chore, and then etcd outside of it.
  const isBelieved =
    found.namedUnit === supervisor.name &&
    making.length === 1 &&
    making[0]?.script === undefined &&
    existing.length === 0;
  const makers = making
    .filter((command) => showsEtcd(command, texts) || (isBelieved && !isProxy(wordsOf(command))))
    .map((command) => madeBy(command, texts, runners, observed));
  // Of several, only the shell knows which one runs.
  const [only, another] = makers.length > 0 ? makers : existing;
  if (only === undefined || another !== undefined) return undefined;
  const { fact, ...inUnit } = only;
  const isRemovedAtStop =
    inUnit.container.isRemovedAtStop || commands("ExecStop", "ExecStopPost").some(({ verb }) => verb === "rm");
  const isAttached = own.some(printsLog);
  // The journal outlives a container, and has podman's lines under its unit.
  const isInJournal = isAttached || (isRemovedAtStop && fact?.logsToJournal === true);
  const log = isInJournal || fact === undefined ? {} : { logId: fact.id };
  return { ...inUnit, container: { ...inUnit.container, isRemovedAtStop, ...log } };
}

/** Whether the command starts a container, for whose end the unit's main process then waits. */
function isFollowed(command: UnitCommand, own: readonly UnitCommand[]): boolean {
  if (command.verb !== "run" && command.verb !== "start") return false;
  const name = command.verb === "run" ? optionOf(command, "name") : command.operands[0];
  return (
    name !== undefined && own.some(({ verb, operands }) => /^(?:logs|wait|attach)$/.test(verb) && operands[0] === name)
  );
}

function printsLog(command: UnitCommand): boolean {
  if (command.verb === "run") return !isSet(command, "detach");
  return command.verb === "logs" || command.verb === "attach" || isSet(command, "attach-all");
}

function showsEtcd(command: UnitCommand, texts: Texts): boolean {
  const environment = variablesOf(command, command.environment, (path) => texts[path]);
  return runsEtcd(command.operands[0] ?? "", wordsOf(command), environment);
}

/** Whether one of the unit's commands makes, starts or ends this container, in whatever way. */
export function controlsContainer(supervisor: Supervisor, texts: Texts, name: string): boolean {
  if (supervisor.kind !== "unit") return false;
  const section = sectionOf(supervisor, texts);
  return ["ExecStartPre", "ExecStart", "ExecStartPost", "ExecStop", "ExecStopPost"]
    .flatMap((key) => engineCommandsOf(section, key, texts))
    .some((command) => {
      const { verb, operands, options } = command;
      if (verb === "run" || verb === "create") return optionOf(command, "name") === name;
      // The switches of these commands are not known, so the name may have been taken for a value.
      return /^(?:start|restart|stop|kill|rm)$/.test(verb) && [...operands, ...options.flat()].includes(name);
    });
}

type WithFact = InUnit & { readonly fact: ContainerFact | undefined };

function startedBy(command: UnitCommand, { containers }: EtcdRunners, observed: Observed): WithFact | undefined {
  const [named = ""] = command.operands;
  const fact = containers.find(({ name, id }) => name === named || (named.length >= 12 && id.startsWith(named)));
  if (fact === undefined) return undefined;
  const { name, image = "", isRemovedAtStop = false, published = {}, ownNetwork } = fact;
  return {
    container: { program: command.program, name, image, isRemovedAtStop, published, ...(ownNetwork && { ownNetwork }) },
    start: fact,
    process: observed.processes?.find((process) => isInside(fact, process)),
    sources: command.script === undefined ? [] : [command.script],
    fact,
  };
}

function madeBy(command: UnitCommand, texts: Texts, runners: EtcdRunners, observed: Observed): WithFact {
  const [image = ""] = command.operands;
  const words = wordsOf(command);
  const files = valuesOf(command, "env-file");
  const environment = variablesOf(command, command.environment, (path) => texts[path]);
  const named = optionOf(command, "name");
  const ofName = runners.containers.find(({ name }) => named !== undefined && name === named);
  const others = runners.containers.filter(({ name }) => named !== undefined && name !== named);
  const process =
    ofName === undefined
      ? processLike({ arguments: words, environment }, observed, others)
      : observed.processes?.find((one) => isInside(ofName, one));
  const fact = ofName ?? runners.containers.find((one) => process !== undefined && isInside(one, process));
  const running = fact?.pid === undefined ? undefined : fact;
  const hasOwnNetwork = optionOf(command, "network") !== "host";
  return {
    container: {
      program: command.program,
      name: named ?? fact?.name,
      image: image.includes(unknown) ? (fact?.image ?? "") : image,
      isRemovedAtStop: isSet(command, "rm"),
      published: running?.published ?? publishedBy(command),
      ...(hasOwnNetwork && { ownNetwork: { address: running?.ownNetwork?.address } }),
    },
    start: {
      arguments: words,
      environment,
      image,
      workingDirectory: optionOf(command, "workdir") ?? fact?.workingDirectory,
      mounts: hostMountsOf(command, runners, running),
      isPartial: command.lacksOptions || files.some((path) => texts[path] === undefined),
    },
    process,
    sources: [...(command.script === undefined ? [] : [command.script]), ...files],
    fact,
  };
}

/** @param running it keeps the directories that it was made with, also after an edit of the unit */
function hostMountsOf(
  command: UnitCommand,
  { volumes = [] }: EtcdRunners,
  running: ContainerFact | undefined,
): ContainerStart["mounts"] {
  const ofEngine = volumes.filter(({ program }) => program === command.program);
  return mountsOf(command).map(({ inside, source }) => {
    const inUse = running?.mounts.find((mount) => mount.inside === inside)?.onHost;
    if (source === undefined) return { inside, onHost: undefined };
    if (source.startsWith("/")) return { inside, onHost: inUse ?? source };
    // `docker` may be podman under another name.
    const known = ofEngine.length === 0 && command.program === "docker" ? volumes : ofEngine;
    return { inside, onHost: known.find(({ name }) => name === source)?.path };
  });
}

export const isInside = ({ id, pid }: ContainerFact, process: ProcessFact): boolean =>
  process.pid === pid || process.controlGroup.includes(id);

/**
 * For a container without a name, and for a user who may not ask the engine: the only etcd in a container that was
 * started in this way, while the unit runs.
 */
function processLike(
  { arguments: words, environment }: Command,
  { processes = [], service }: Observed,
  others: readonly ContainerFact[],
): ProcessFact | undefined {
  if (service.state !== "running" && service.state !== "starting") return undefined;
  const flagsIn = (all: readonly string[]): string => all.filter((word) => word.startsWith("-")).join(" ");
  const [only, another] = processes.filter(
    (process) =>
      process.contained === true &&
      !process.controlGroup.includes("kubepods") &&
      (process.executable !== "" || /docker|libpod/.test(process.controlGroup)) &&
      !others.some((other) => isInside(other, process)) &&
      flagsIn(words).endsWith(flagsIn(process.arguments)) &&
      (process.executable === "" || process.environment["ETCD_NAME"] === environment["ETCD_NAME"]),
  );
  return another === undefined ? only : undefined;
}

/** Whether a container that the search of the engines has found is this member, which its unit owns. */
export const isRunByUnit = ({ container }: DiscoveredMember, containerName: string): boolean =>
  container?.name === containerName;
