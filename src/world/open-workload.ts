/** Opens members that run in containers or pods: the ways to their ports, their login, and their volumes. */
import type { Through } from "../adapters/etcd/cluster.ts";
import type { ClusterOptions } from "../adapters/etcd/grpc-cluster.ts";
import { readWalIdentity } from "../adapters/etcd/wal-identity.ts";
import type { Container } from "../adapters/host/places/container/container.ts";
import { ContainerHost } from "../adapters/host/places/container/container-host.ts";
import { openContainers } from "../adapters/host/places/container/open-containers.ts";
import type { Port } from "../adapters/host/ssh/tunnel.ts";
import { invariant } from "../base/errors/errors.ts";
import { within } from "../base/time/within.ts";
import { addressIn, isAnyAddress } from "../cluster-file/any-address.ts";
import type { Login } from "../cluster-file/login.ts";
import { memberOf } from "../cluster-file/workload-spec.ts";
import type { Workload } from "../cluster-file/workload.ts";
import { openFoundLogin } from "./found-trust.ts";
import { withoutStrangers } from "./strangers.ts";
import type { ClientTrust, Containers } from "./world.ts";
import { metricsListenersOf, underHostOf } from "../cluster-file/metrics-urls.ts";
import { podRouteTo } from "../adapters/host/places/container/listeners.ts";

export { searchEngines } from "../adapters/host/places/container/engine/find.ts";
export { searchPods } from "../adapters/host/places/container/pod/find.ts";

export interface OpenedWorkload {
  readonly options: ClusterOptions & { readonly through: Through };
  readonly authority: ClientTrust;
  readonly containers: Containers;
  close(): Promise<void>;
}

/** Milliseconds to wait for the ways to the client ports. Requests have shorter deadlines, which these would use up. */
const openingMs = 15_000;
/** A relay is a helper, whose image may have to be pulled. */
const relayOpeningMs = 120_000;

/** @throws QuorateError E_CONTAINER_DENIED when the ports may not be reached */
export async function openWorkload(workload: Workload, login: Login | undefined): Promise<OpenedWorkload> {
  const { options: ofLogin, authority } = await openFoundLogin(workload, login);
  const opened = openContainers(workload, workload.env());
  const close = async (): Promise<void> => void (await Promise.all([...opened.values()].map((one) => one.close())));
  const containers = containersOf(workload, opened);
  const opening = workload.members.map(({ name, client }) => containers.of(name).routeTo(client.port, true));
  const mayNeedRelay = workload.members.some(
    (one) => one.place.kind === "engine" || podRouteTo(one, one.client.port) === "relay",
  );
  const outcomes = await within(mayNeedRelay ? relayOpeningMs : openingMs, Promise.allSettled(opening), []);
  const reasons = outcomes.flatMap((outcome): unknown[] => (outcome.status === "rejected" ? [outcome.reason] : []));
  const denial = reasons.find((reason) => (reason as { code?: string }).code === "E_CONTAINER_DENIED");
  if (denial !== undefined) {
    await close();
    throw denial;
  }
  const options = { ...ofLogin, through: throughContainers(workload, containers) };
  const through = await withoutStrangers(workload.members, options).catch(async (error: unknown) => {
    await close();
    throw error;
  });
  const metricsRoutesOf = metricsInContainers(workload, containers);
  return { options: { ...options, through, metricsRoutesOf }, authority, containers, close };
}

function containersOf({ members, helperImage }: Workload, opened: ReturnType<typeof openContainers>): Containers {
  const of = (name: string): NonNullable<ReturnType<typeof opened.get>> => {
    const container = opened.get(name);
    invariant(container !== undefined, `not a member: ${name}`);
    return container;
  };
  return {
    of,
    openHost(name) {
      const member = members.find((one) => one.name === name);
      invariant(member?.storage !== undefined, `${name} has no volume`);
      const { state, unit: unitPath } = memberOf(member, member.storage).paths;
      const service = { kind: "container", unitPath } as const;
      const options = { state, service, helperImage, storage: member.storage, readIdentity: readWalIdentity };
      return new ContainerHost(member, of(name), options);
    },
  };
}

/** An address that only has a meaning among the containers must not be dialled on this machine. */
function throughContainers({ members }: Workload, containers: Containers): Through {
  const listeners = members.flatMap(({ name, client, peer }) =>
    [client, peer].flatMap(({ urls, port }) => urls.map((url) => ({ name, port, address: addressIn(url) }))),
  );
  const areAllPods = members.every(({ place }) => place.kind === "pod");
  const tasks = members.flatMap(({ name, place }) =>
    place.kind === "engine" && place.task ? [containers.of(name)] : [],
  );
  return async ({ host, port }, isLasting) => {
    const listener = listeners.find(({ address }) => address.host === host && address.port === port);
    if (listener !== undefined) return containers.of(listener.name).routeTo(listener.port, isLasting);
    const isOfThisMachine = isAnyAddress(host) || /^(?:localhost|127\..+|::1)$/.test(host);
    if (areAllPods || isOfThisMachine) throw new Error("it is the address of none of the containers that were found");
    return fromTasks(tasks, { host, port });
  };
}

/** A member of Swarm on another node has a name and an address only in the members' network. */
async function fromTasks(tasks: readonly Container[], address: Port): Promise<string | undefined> {
  for (const task of tasks) {
    try {
      return await task.routeFromInside?.(address);
    } catch (error) {
      // That this task does not run says nothing about the other member.
      if ((error as NodeJS.ErrnoException).code !== "ECONNREFUSED") throw error;
    }
  }
  if (tasks.length === 0) return undefined;
  const message = "there is no route into the network of Swarm, since none of the tasks that were found runs";
  throw Object.assign(new Error(message), { code: "ENETUNREACH" });
}

function metricsInContainers({ members }: Workload, containers: Containers): ClusterOptions["metricsRoutesOf"] {
  return (clientUrl) => {
    const member = members.find(({ client }) => client.urls.includes(clientUrl));
    if (member === undefined) return [];
    return metricsListenersOf(member.settings).map((listener) => ({
      url: underHostOf(clientUrl, listener),
      through: ({ port }) => containers.of(member.name).routeTo(port),
    }));
  };
}
