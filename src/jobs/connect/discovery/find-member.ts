/** Finds the member on a host that is in no cluster file, whatever runs it, and also when it is down. */
import type {
  ContainerFact,
  EtcdRunners,
  Host,
  HostQuestion,
  ProcessFact,
  Reachable,
} from "../../../adapters/host/host.ts";
import { again, byHand, namesText } from "../../../base/errors/advice.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import type { Flags } from "../../../engine/observe/flags.ts";
import { valueOf, type Chosen, type DiscoveredMember } from "./discovered-member.ts";
import type { DefinitionTexts } from "./definitions.ts";
import { manifestOn } from "./pods.ts";
import { choose } from "./choose-etcd.ts";
import { searchHost } from "./read-host.ts";
import type { Target } from "./target.ts";
import { boundUrls, urlsIn } from "../../../engine/observe/settings/urls.ts";
import { findRunners } from "./runners.ts";
import { isInside } from "./containers/in-unit.ts";
import { isProxy } from "../../../cluster-file/runs-etcd.ts";
import { definedStart } from "../../../engine/observe/settings/defined-start.ts";
import { definitionOfContainer } from "../../../engine/observe/settings/of-container.ts";

export interface FoundMember {
  readonly member: DiscoveredMember;
  /** Its service is the member's unit, if it has one. */
  readonly observed: Reachable;
  readonly definition?: DefinitionTexts;
}

/**
 * @param unit named by the operator
 * @throws QuorateError E_ADOPT_NONE, E_ADOPT_SEVERAL, E_NOT_ROOT, or the error of a host that cannot be reached
 */
export async function findMember(host: Host, target: Target, unit: string | undefined): Promise<FoundMember> {
  const runners = { ...(await findRunners(host)), namedUnit: unit };
  try {
    return await findAmong(runners, host, target);
  } catch (error) {
    if (runners.cut === undefined || !(error instanceof QuorateError) || error.code !== "E_ADOPT_NONE") throw error;
    const message = {
      subject: host.name,
      text: `a time limit has cut off the list of its ${namesText(runners.cut)}, so etcd was not found`,
    };
    const remedies = [byHand`see why systemd or the container engine is slow there`, again];
    throw new QuorateError("E_HOST_COMMAND", message, { where: host.name, remedies, cause: error });
  }
}

async function findAmong(runners: EtcdRunners, host: Host, target: Target): Promise<FoundMember> {
  const unit = runners.namedUnit;
  const names = (runners.engineUnits ?? []).filter((name) => (unit === undefined ? isOfMember(name) : name === unit));
  const searches = names.slice(0, mostUnits).map((name) => findInContainerUnit(host, target, name, runners));
  const inUnits = (await Promise.all(searches)).filter((found) => found !== undefined);
  const [only, another] = unit === undefined ? inUnits.filter((found) => !isShelved(found)) : inUnits;
  if (only !== undefined && another === undefined && (unit !== undefined || isAlone(only))) return only;
  if (only !== undefined && another !== undefined && membersIn(only.observed).length === 0)
    throw new QuorateError(
      "E_ADOPT_SEVERAL",
      `several units run etcd there (${unitsOf(inUnits).join(", ")}); name one with --unit`,
    );
  const usual = likeliestUnit([...new Set([...runners.units, ...unitsOf(inUnits)])]);
  // It stays with its first choice, since a member that keeps failing has a process only now and then.
  let first: Chosen["supervisor"] | undefined;
  return searchHost(host, target, {
    unit: unit ?? usual,
    runners,
    choose(all) {
      const observed = { ...all, processes: membersIn(all) };
      if (first !== undefined && observed.processes.length === 0) return { supervisor: first, process: undefined };
      const chosen = chooseAny(target.host, observed, runners.containers, unit, usual);
      first ??= chosen.supervisor;
      return chosen;
    },
    more: questionAbout,
  });
}

/** A host that has more is no operator's machine to guess on. */
const mostUnits = 16;

/** The processes of etcd, without proxies, and without scripts that are named etcd and only start it. */
export const membersIn = ({ processes = [] }: Reachable): ProcessFact[] =>
  processes.filter((process) => !isProxy(process.arguments) && !isScript(process));

const isScript = ({ arguments: [program = ""] }: ProcessFact): boolean => /(?:^|\/)(?:a|ba|da|k|z)?sh$/.test(program);

const unitsOf = (found: readonly FoundMember[]): string[] =>
  found.flatMap(({ member: { supervisor } }) => (supervisor.kind === "unit" ? [supervisor.name] : []));

/** Nothing else runs etcd on its host. */
const isAlone = ({ member, observed }: FoundMember): boolean =>
  membersIn(observed).every(({ pid }) => pid === member.process?.pid) &&
  (member.process !== undefined || manifestOn(observed) === undefined);

/** Its unit neither runs nor starts at boot. */
export const isShelved = ({ member: { supervisor }, observed }: FoundMember): boolean =>
  supervisor.kind === "unit" && !supervisor.fact.enabled && observed.service.state === "stopped";

/** @returns undefined unless there is such a unit, and it runs a container of etcd */
export async function findInContainerUnit(
  host: Host,
  target: Target,
  name: string,
  runners: EtcdRunners,
  mayLackRoot = false,
): Promise<FoundMember | undefined> {
  if (runners.engineUnits?.includes(name) !== true) return undefined;
  const found = await readUnit(host, target, name, runners, mayLackRoot);
  return found.member.container === undefined ? undefined : found;
}

/** Reads a unit as a member's, whatever it runs. */
export function readUnit(
  host: Host,
  target: Target,
  name: string,
  runners: EtcdRunners,
  mayLackRoot: boolean,
): Promise<FoundMember> {
  return searchHost(host, target, {
    unit: name,
    mayLackRoot,
    runners,
    choose: ({ units }) => {
      const fact = units?.[name];
      return { supervisor: fact === undefined ? { kind: "none" } : { kind: "unit", name, fact }, process: undefined };
    },
    more: questionAbout,
  });
}

/** Others, such as etcd-backup and etcd-defrag, only work on a member. */
export const isOfMember = (unit: string): boolean => !/backup|snapshot|defrag|compact|exporter|metrics|cert/.test(unit);

function likeliestUnit(units: readonly string[]): string {
  const [only, another] = units.filter(isOfMember);
  return only === undefined || another !== undefined ? "etcd" : only;
}

function chooseAny(
  host: string,
  observed: Reachable,
  containers: readonly ContainerFact[],
  unit: string | undefined,
  usual: string,
): Chosen {
  const { processes = [], units = {} } = observed;
  const manifest = manifestOn(observed);
  if (unit === undefined && processes.length > 1) {
    const places = processes.map((process) => process.unit ?? `pid ${process.pid}`).join(", ");
    throw new QuorateError("E_ADOPT_SEVERAL", `several etcd run there (${places}); name one with --unit`, {
      where: host,
    });
  }
  if (unit === undefined && processes.length === 0) {
    if (manifest !== undefined) return { supervisor: { kind: "static-pod", path: manifest }, process: undefined };
    // One that starts a script may also be a job on etcd's image.
    const fact = containers.find(startsEtcdDirectly) ?? containers[0];
    if (fact !== undefined && units[usual] === undefined)
      return { supervisor: { kind: "container", fact }, process: undefined };
  }
  const { supervisor, process } = choose(host, observed, unit, usual);
  if (supervisor.kind === "static-pod") return { supervisor, process };
  const fact = containers.find((one) => process !== undefined && isInside(one, process));
  return { supervisor: fact === undefined ? supervisor : { kind: "container", fact }, process };
}

const startsEtcdDirectly = (fact: ContainerFact): boolean =>
  definedStart(definitionOfContainer(fact), () => undefined).way === "direct";

export function questionAbout({ supervisor }: Chosen, flags: Flags): Partial<HostQuestion> {
  const urls = [...boundUrls(flags, "client"), ...boundUrls(flags, "peer")];
  const ports = [...urls, ...urlsIn(valueOf(flags, "listen-metrics-urls"))].map(({ port }) => port);
  return {
    ports: Object.keys(flags).length === 0 ? [] : [...new Set(ports)],
    ...(supervisor.kind === "unit" && {
      service: { kind: "systemd", unit: supervisor.name, unitPath: `/etc/systemd/system/${supervisor.name}.service` },
    }),
  };
}
