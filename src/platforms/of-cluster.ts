/** The platform of a connection or a spec, and advice for it where there is no other evidence. Pure. */
import type { Advice } from "../base/errors/advised.ts";
import { catalogue } from "../base/errors/catalogue.ts";
import { QuorateError, type ErrorCode } from "../base/errors/errors.ts";
import { partsOf, type Spoken } from "../base/errors/instructions.ts";
import type { Instructions, Remedy, Topic } from "../base/errors/remedy.ts";
import { hasClusterFile, specBehind, type Connection } from "../cluster-file/connection.ts";
import type { MachineMember } from "../cluster-file/machines.ts";
import type { ContainerPlace, WorkloadMember } from "../cluster-file/workload.ts";
import { platformAt } from "./every-platform.ts";
import { instructionsFor, wayAt } from "./instructions.ts";
import { keeps, type Platform } from "./platform.ts";
import type { Origin, Site, SiteMember } from "./site.ts";
import { unsafeDataOf } from "../cluster-file/data-obstacle.ts";

/** Only members that were found are known. For all others, remedies keep the names that they are given. */
export const siteOfCluster = (cluster: Connection): Site => ({
  platform: cluster.platform,
  access: hasClusterFile(cluster) ? "cluster-file" : "connection",
  canRepair: cluster.canRepair,
  owner: cluster.workload?.owner,
  quorateWords: cluster.words ?? [],
  vaultWords: cluster.keyWords,
  kubectlWords: kubectlWordsOfFile(cluster),
  sudo: cluster.sudo,
  members: cluster.workload?.members.map(inContainer) ?? cluster.machines?.members.map(onMachine) ?? [],
  issuer: issuerOf(cluster),
});

export function kubectlWordsOfFile({ file, workload }: Connection): string[] | undefined {
  const place = workload?.members[0]?.place;
  if (file === undefined || place?.kind !== "pod") return undefined;
  const flags = { "--context": place.kubectl.context, "--kubeconfig": place.kubectl.kubeconfig };
  return Object.entries(flags).flatMap(([flag, value]) => (value === undefined ? [] : [flag, value]));
}

function inContainer(member: WorkloadMember): SiteMember {
  const { name, place, settings, peer, storage } = member;
  return {
    name,
    etcdName: name,
    peerUrls: settings["initial-advertise-peer-urls"]?.split(",") ?? peer.urls,
    dataDir: storage?.data,
    unsafeData: unsafeDataOf(member),
    settings,
    origin: originAt(place),
  };
}

const onMachine = ({ name, unit }: MachineMember): SiteMember => ({ name, etcdName: name, origin: { unit } });

/** Advice names containers and pods by it. */
export function originAt(place: ContainerPlace): Origin {
  if (place.kind === "pod")
    return { isFromRuntime: true, pod: place.pod, namespace: place.namespace, wrappers: ["kubectl"] };
  const { service, project, task, user, engine } = place;
  const container = task?.container ?? place.container;
  const wrappers = [service ? "compose" : "docker"];
  return { isFromRuntime: true, container, service, project, task, user, engine: engine.program, wrappers };
}

export function issuerOf(cluster: Connection): Site["issuer"] {
  const tls = specBehind(cluster)?.tls;
  if (tls === undefined) return undefined;
  const { ca, supplied } = tls;
  return {
    hasOwnCa: ca.kind === "own",
    canIssue: supplied === undefined && (ca.kind === "own" || ca.key !== undefined),
  };
}

export const platformOfCluster = (cluster: Connection): Platform => platformAt(siteOfCluster(cluster));

export const platformKeeps = (cluster: Connection, topic: Topic): boolean => keeps(platformOfCluster(cluster), topic);

export const adviceFor = (cluster: Connection, ...remedies: readonly Remedy[]): Instructions =>
  instructionsFor(remedies, siteOfCluster(cluster));

/** The steps by hand and the repetitions that a remedy comes to for this cluster. */
export const partsFor = (cluster: Connection, remedy: Remedy): Spoken[] =>
  partsOf(remedy, wayAt(siteOfCluster(cluster)));

/** The catalogue's advice for this cluster. */
export function usualAdvice(cluster: Connection, code: ErrorCode): Advice {
  const { next, remedies } = catalogue[code];
  return remedies === undefined ? { next } : adviceFor(cluster, ...remedies);
}

/** Gives an error's remedies the words for this cluster. Other values are returned as they are. */
export const withAdviceFor = (cluster: Connection, error: unknown): unknown =>
  error instanceof QuorateError ? error.putInWords((remedies) => adviceFor(cluster, ...remedies)) : error;

export const keptText = (cluster: Connection, topic: Topic): string =>
  `${platformOfCluster(cluster).name} keeps the ${topic} of this cluster`;

/** @throws QuorateError E_KUBEADM where the platform keeps this part of the cluster */
export function demandNotKept(cluster: Connection, topic: Topic): void {
  if (platformKeeps(cluster, topic))
    throw new QuorateError("E_KUBEADM", keptText(cluster, topic), adviceFor(cluster, { kind: "by-platform", topic }));
}
