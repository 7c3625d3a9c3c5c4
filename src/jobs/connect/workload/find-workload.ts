/** Finds the members of a cluster in pods, or in containers of Docker or Podman. Changes nothing. */
import type { FoundContainer, PassedOver } from "../../../adapters/host/host.ts";
import { adviceWord } from "../../../base/errors/advice.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import type { Connection } from "../../../cluster-file/connection.ts";
import { lastingNameOf } from "../../../cluster-file/swarm-task.ts";
import type { EngineAccess, WorkloadRequest } from "../../../cluster-file/workload.ts";
import { targetOf } from "../discovery/target.ts";
import { clustersOf, containerName, undecidedProjects, type ContainerCluster } from "./clusters.ts";
import { connectionOf, selectionOf, titleOf } from "./connection.ts";
import { readStart, type ContainerStart } from "./read-start.ts";
import { searchEngines, searchPods } from "../../../world/open-workload.ts";
import { areListedTogether, withOthers } from "../machines/with-others.ts";
import { passedOverText } from "./passed-over.ts";

export interface SearchOptions {
  /** For kubectl, docker and ssh. */
  readonly env: NodeJS.ProcessEnv;
  readonly warn?: ((line: string) => void) | undefined;
  /** The operator's credentials win over those in the containers. etcd may need them to list its members. */
  readonly login?: Connection["login"];
}

const withLogin = <C extends Connection>(found: C, { login }: SearchOptions): C =>
  login === undefined ? found : { ...found, login: { ...login, user: login.user ?? found.login?.user } };

/** @throws QuorateError E_USAGE, E_NO_CONTAINER, E_CONTAINER, E_CONTAINER_DENIED, E_SSH_* */
export async function findWorkload(request: WorkloadRequest, options: SearchOptions): Promise<Connection> {
  const { kube, container = [], context, kubeconfig } = request;
  if (kube !== undefined && container.length > 0)
    throw new QuorateError("E_USAGE", "--kube and --container exclude each other: each names a cluster", {
      next: "leave one of them out",
    });
  if (kube !== undefined) return withOthers(withLogin(await findPods(kube, request, options), options));
  if ((context ?? kubeconfig) !== undefined || container.length === 0)
    throw new QuorateError("E_USAGE", "--context and --kubeconfig are for --kube", { next: "add --kube" });
  const choices = container.flatMap((text) => text.split(",")).map(choiceOf);
  return withOthers(withLogin(await findContainers(choices, request, options), options));
}

export interface ContainersHere {
  /** Each has the `words` that choose it, and `workload.title`. */
  readonly connections: readonly Connection[];
  readonly passedOver: readonly PassedOver[];
  /** Of engines that are installed, and could not be asked. */
  readonly failures: readonly QuorateError[];
}

/** Every cluster in the containers of this machine, also those that are stopped. */
export async function containersHere({ env }: SearchOptions): Promise<ContainersHere> {
  const { containers, passedOver, failures } = await searchEngines(undefined, env);
  const clusters = await clustersInEngines(await startsOf(containers), { env });
  return {
    connections: await Promise.all(clusters.map((cluster) => connectionOf(cluster, {}, env))),
    passedOver,
    failures,
  };
}

/** @param names only the projects with one of these names are asked; by default all are */
async function clustersInEngines(
  starts: readonly ContainerStart[],
  options: SearchOptions,
  names?: readonly string[],
): Promise<ContainerCluster[]> {
  let clusters = clustersOf(starts);
  for (const project of undecidedProjects(clusters)) {
    const isWanted = names?.some((name) => isCalled(project, name)) ?? true;
    if (!isWanted) continue;
    if (!(await areListedTogether(withLogin(await connectionOf(project, {}, options.env), options)))) continue;
    clusters = [...clusters.filter((part) => !project.starts.includes(part.starts[0])), project];
  }
  return clusters;
}

const startsOf = (containers: readonly FoundContainer[]): Promise<ContainerStart[]> =>
  Promise.all(containers.map(readStart));

const dnsName = "[a-z\\d](?:[a-z\\d.-]*[a-z\\d])?";

async function findPods(text: string, request: WorkloadRequest, { env, warn }: SearchOptions): Promise<Connection> {
  const [whole, namespace, name] = new RegExp(`^(?:(${dnsName})(?:/(${dnsName}))?)?$`).exec(text) ?? [];
  if (whole === undefined)
    throw new QuorateError("E_USAGE", "--kube names no namespace", {
      expected: "NAMESPACE or NAMESPACE/NAME",
      found: JSON.stringify(text.slice(0, 200)),
    });
  const access = { context: request.context, kubeconfig: request.kubeconfig };
  const passedOver: PassedOver[] = [];
  const onPassedOver = (passed: PassedOver): void => void passedOver.push(passed);
  const pods = await searchPods({ access, namespace, name, onPassedOver, env, warn: warn ?? (() => undefined) });
  // Only the chosen cluster's Secrets are read.
  const all = clustersOf(pods.map(unread));
  const named = all.filter((cluster) => name === undefined || isCalled(cluster, name));
  const where = namespace === undefined ? "this Kubernetes cluster" : `the namespace ${namespace}`;
  const chosen = onlyOne(named, all, name === undefined ? where : `${where} under the name ${name}`, {
    passedOver,
    flag: `--kube ${namespace ?? "NAMESPACE"}/NAME`,
  });
  const [cluster] = clustersOf(await startsOf(chosen.starts.map(({ found }) => found)));
  return connectionOf(cluster ?? chosen, request, env);
}

const unread = (found: FoundContainer): ContainerStart => ({
  found,
  settings: {},
  hasAllSettings: false,
  isBitnami: false,
  environment: {},
});

/** The name of a task's container stands for its service, also after Swarm has replaced it. */
const isCalled = ({ starts }: ContainerCluster, name: string): boolean =>
  starts.some((start) => start.found.group === name || [name, lastingNameOf(name)].includes(containerName(start)));

interface Choice {
  readonly host: string | undefined;
  readonly name: string;
}

function choiceOf(text: string): Choice {
  const [, host, name] = /^(?:([^/]+)\/)?(\w[\w.-]*)$/.exec(text) ?? [];
  if (name !== undefined) return { host, name };
  throw new QuorateError("E_USAGE", "--container names no container", {
    expected: "NAME or HOST/NAME",
    found: JSON.stringify(text.slice(0, 200)),
  });
}

const sshTo = (host: string | undefined): EngineAccess["ssh"] =>
  host === undefined
    ? undefined
    : { ...targetOf(host), kind: "ssh", identity: undefined, jump: undefined, become: "none", ports: "tunnel" };

async function findContainers(
  choices: readonly Choice[],
  request: WorkloadRequest,
  { env, login }: SearchOptions,
): Promise<Connection> {
  const targets = [...new Set(choices.map(({ host }) => host))].map((host) => ({ host, ssh: sshTo(host) }));
  const namesOn = (host: string | undefined): string[] =>
    choices.filter((one) => one.host === host).map(({ name }) => name);
  const searching = targets.map(async ({ host, ssh }) => ({
    host,
    ...(await searchEngines(ssh, env, namesOn(host), request.helperImage)),
  }));
  try {
    const searches = await Promise.all(searching);
    const all = await clustersInEngines(
      await startsOf(searches.flatMap(({ containers }) => containers)),
      { env, login },
      choices.map(({ name }) => name),
    );
    const named = choices.map(({ host, name }) => {
      const { containers = [], passedOver = [], failures = [] } = searches.find((search) => search.host === host) ?? {};
      const there = all.filter(({ starts }) => starts.some(({ found }) => containers.includes(found)));
      const called = there.filter((cluster) => isCalled(cluster, name));
      if (called.length === 0 && failures[0] !== undefined) throw failures[0];
      return onlyOne(called, there, `the containers of ${host ?? "this machine"} under the name ${name}`, {
        passedOver,
        flag: "--container",
      });
    });
    return await connectionOf(onlyOne([...new Set(named)], all, "the containers that are named"), request, env);
  } finally {
    await Promise.allSettled(searching.map(async (search) => (await search).close()));
  }
}

/** @param all offered when none has the name @throws QuorateError E_NO_CONTAINER */
function onlyOne(
  named: readonly ContainerCluster[],
  all: readonly ContainerCluster[],
  where: string,
  rest?: { readonly passedOver: readonly PassedOver[]; readonly flag: string },
): ContainerCluster {
  const [first, second] = named;
  if (first !== undefined && second === undefined) return first;
  const offered = (first === undefined ? all : named).map(
    (cluster) => `\`${selectionOf(cluster).map(adviceWord).join(" ")}\` for ${titleOf(cluster)}`,
  );
  const message = first === undefined ? `no etcd was found in ${where}` : `${named.length} clusters are in ${where}`;
  const found = first === undefined ? passedOverText(rest?.passedOver ?? []) : undefined;
  const naming = found && `if one of them is a member of etcd, name it with ${rest?.flag}`;
  throw new QuorateError("E_NO_CONTAINER", message, {
    found,
    next: offered.length === 0 ? naming : `choose with ${offered.join(", or ")}`,
  });
}
