/** Finds the members on the machine on which quorate runs, also those that are down. Changes nothing. */
import type { EtcdRunners, Host, ProcessFact, Reachable } from "../../../adapters/host/host.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import type { Chosen } from "../discovery/discovered-member.ts";
import { isStaticPod, manifestOn, etcdDataIn, usualRancherData, type RancherData } from "../discovery/pods.ts";
import { choose } from "../discovery/choose-etcd.ts";
import { observeFirst, searchHost } from "../discovery/read-host.ts";
import type { Target } from "../discovery/target.ts";
import {
  isOfMember,
  questionAbout,
  type FoundMember,
  findInContainerUnit,
  isShelved,
  membersIn,
} from "../discovery/find-member.ts";
import { findRunners } from "../discovery/runners.ts";
import { isProxy } from "../../../cluster-file/runs-etcd.ts";

/** What runs a member. k3s has etcd inside its own process. */
export type Runner = "unit" | "process" | "kubeadm" | "rke2" | "k3s";

export interface FoundHere extends FoundMember {
  /** The value of `--here` that chooses it: the unit, the process ID, or the platform. */
  readonly id: string;
  readonly runner: Runner;
}

/** A host that runs more is no operator's machine to guess on. */
const mostCandidates = 16;

/** Containers are left out, unless a unit runs them. @throws QuorateError when the machine cannot be observed */
export async function findAllHere(
  host: Host,
  target: Target,
  rancher: RancherData = usualRancherData,
): Promise<FoundHere[]> {
  const [observed, runners] = await Promise.all([
    observeFirst(host, { unit: "etcd", mayLackRoot: true }, [etcdDataIn(rancher.k3s)]),
    findRunners(host),
  ]);
  const processes = membersIn(observed).filter((process) => !isInContainer(process));
  const ids = [
    ...platformsIn(observed, rancher),
    ...processes.flatMap(({ unit }) => unit ?? []),
    ...[...runners.units, ...(runners.engineUnits ?? [])].filter(isOfMember),
  ];
  const supervised = withoutAliases(await findEach(host, target, [...new Set(ids)], runners)).filter(isMember);
  const loose = processes.filter(({ pid }) => !supervised.some(({ member }) => member.process?.pid === pid));
  const pids = loose.map(({ pid }) => String(pid));
  const all = [...supervised, ...(await findEach(host, target, pids, runners))];
  const inUse = all.filter((one) => !isLeftOver(one));
  return inUse.length === 0 ? all : inUse;
}

async function findEach(
  host: Host,
  target: Target,
  ids: readonly string[],
  runners: EtcdRunners,
): Promise<FoundHere[]> {
  const searches = ids.slice(0, mostCandidates).map((id) => findHere(host, target, id, runners).catch(unlessGone));
  return (await Promise.all(searches)).flat();
}

/** A process may end during the search, and a unit with several has them listed one by one. */
function unlessGone(error: unknown): never[] {
  if (error instanceof QuorateError && ["E_ADOPT_NONE", "E_ADOPT_SEVERAL"].includes(error.code)) return [];
  throw error;
}

/**
 * @param id as in `FoundHere`
 * @param runners where the machine was asked for them already
 * @throws QuorateError E_ADOPT_NONE, E_ADOPT_SEVERAL
 */
export async function findHere(host: Host, target: Target, id: string, runners?: EtcdRunners): Promise<FoundHere> {
  const runner = runnerOf(id);
  if (runner === "unit") {
    const known = runners ?? { ...(await findRunners(host)), namedUnit: id };
    const inContainer = await findInContainerUnit(host, target, id, known, true);
    if (inContainer !== undefined) return { ...inContainer, id, runner };
  }
  const found = await searchHost(host, target, {
    unit: runner === "unit" || runner === "k3s" ? id : "etcd",
    mayLackRoot: true,
    choose: (observed) => chosenIn(observed, target, id),
    more: questionAbout,
  });
  return { ...found, id, runner };
}

function runnerOf(id: string): Runner {
  if (id === "kubeadm" || id === "rke2" || id === "k3s") return id;
  return /^\d+$/.test(id) ? "process" : "unit";
}

function chosenIn(observed: Reachable, { host }: Target, id: string): Chosen {
  const { processes = [], units = {} } = observed;
  const runner = runnerOf(id);
  const none = (what: string): QuorateError => new QuorateError("E_ADOPT_NONE", `this machine has no ${what}`);
  if (runner === "process") {
    const process = processes.find(({ pid }) => pid === Number(id));
    if (process === undefined) throw none(`etcd with the process ID ${id}`);
    // The unit around it is that of a shell or a script, and does not have its log.
    return { supervisor: { kind: "none" }, process: { ...process, unit: undefined } };
  }
  if (runner === "unit") {
    if (units[id] === undefined) throw none(`unit ${id}`);
    const own = processes.map((process) => (isInContainer(process) ? process : { ...process, contained: false }));
    return choose(host, { ...observed, processes: own }, id, id);
  }
  if (runner === "k3s") {
    const fact = units[id];
    return { supervisor: fact === undefined ? { kind: "none" } : { kind: "unit", name: id, fact }, process: undefined };
  }
  const pods = processes.filter(isStaticPod);
  if (pods.length === 0 && manifestOn(observed) === undefined) throw none(`static pod of etcd that this user can see`);
  return choose(host, { ...observed, processes: pods }, undefined, "etcd");
}

function platformsIn(observed: Reachable, { k3s, rke2 }: RancherData): string[] {
  const manifest = manifestOn(observed);
  const [pod] = (observed.processes ?? []).filter(isStaticPod);
  const paths = [manifest ?? "", ...(pod?.arguments ?? [])];
  const ofPod = paths.some((path) => path.includes(`${rke2}/`)) ? "rke2" : "kubeadm";
  return [
    ...((manifest ?? pod) === undefined ? [] : [ofPod]),
    ...(observed.stats[etcdDataIn(k3s)] === undefined ? [] : ["k3s"]),
  ];
}

/** Without root, the root directory of another user's process cannot be seen, and so its control group must tell. */
const isInContainer = ({ contained, executable, controlGroup }: ProcessFact): boolean =>
  contained === true && (executable !== "" || /kubepods|docker|containerd|libpod|crio|lxc|machine/.test(controlGroup));

/** Any unit may have a process of etcd, such as that of a terminal, and any unit may have "etcd" in its name. */
function isMember(found: FoundHere): boolean {
  const { runner, id, member } = found;
  if (runner !== "unit") return true;
  if (member.supervisor.kind !== "unit") return false;
  // Somebody else has started a container of that name.
  if (member.container !== undefined) return member.process === undefined || !isShelved(found);
  if (member.process !== undefined && isProxy(member.process.arguments)) return false;
  return member.written !== undefined || (member.process !== undefined && id.includes("etcd"));
}

/** Debian's unit has a second name. */
function withoutAliases(found: readonly FoundHere[]): FoundHere[] {
  const keyOf = ({ id, member: { supervisor } }: FoundHere): string =>
    supervisor.kind === "unit" && !id.includes("@") ? supervisor.fact.path : id;
  return found.filter((one, index) => found.findIndex((other) => keyOf(other) === keyOf(one)) === index);
}

/** The unit of a package that was installed for its programs. */
const isLeftOver = (found: FoundHere): boolean =>
  found.runner === "unit" && found.member.process === undefined && isShelved(found);
