/** The containers of one cluster → a connection. */
import { clusterFolder } from "../../../base/files/user-state-folder.js";
import type { Connection } from "../../../cluster-file/connection.js";
import { qualifiedHelperImage, usualHelperImage } from "../../../cluster-file/busybox-image.js";
import { isRepairable } from "../../../cluster-file/workload-spec.js";
import type { Workload, WorkloadRequest } from "../../../cluster-file/workload.js";
import { containerName, type ContainerCluster } from "./clusters.js";
import { membersOf } from "./members.js";
import { readTrust, readUser } from "./read-login.js";
import type { ContainerStart } from "./read-start.js";
import { projectOf, recordsKeyOf } from "./records-key.js";
import { withOtherNames } from "../machines/other-names.js";

/** @throws QuorateError E_CONTAINER */
export async function connectionOf(
  cluster: ContainerCluster,
  request: WorkloadRequest,
  env: NodeJS.ProcessEnv,
): Promise<Connection & { readonly workload: Workload }> {
  const { name, starts } = cluster;
  const [first] = starts;
  const members = membersOf(starts);
  const [clientTrust, peerTrust, user] = await Promise.all([
    readTrust(first, "client"),
    readTrust(first, "peer"),
    readUser(first),
  ]);
  const key = await recordsKeyOf(cluster, env);
  const usualImage = first.found.place.kind === "pod" ? qualifiedHelperImage : usualHelperImage;
  const helperImage = request.helperImage ?? (env["QUORATE_HELPER_IMAGE"] || usualImage);
  const listeners = members.map(({ client, clientFiles }) => ({ clientUrl: client.urls[0], clientFiles }));
  const workload: Workload = {
    title: titleOf(cluster),
    key,
    project: projectOf(cluster),
    members,
    owner: first.found.owner,
    restoresAtStart: starts.some(restoresAtStart) ? bitnamiRecovery : undefined,
    helperImage,
    clientTrust: withOtherNames(clientTrust, listeners),
    peerTrust,
    env: () => env,
  };
  return {
    name,
    members: members.map((member) => ({ name: member.name, client: { url: member.client.urls[0] } })),
    platform: platformOf(first),
    login: user && { user },
    records: clusterFolder(env, key),
    words: [...selectionOf(cluster), ...flagsOf(request)],
    workload,
    canRepair: isRepairable(workload) || undefined,
  };
}

const bitnamiRecovery = "ETCD_DISASTER_RECOVERY";

const restoresAtStart = ({ environment }: ContainerStart): boolean =>
  /^(?:1|yes|true)$/i.test(environment[bitnamiRecovery] ?? "");

function platformOf({ found: { place, owner, group }, isBitnami }: ContainerStart): string {
  if (owner !== undefined) return "controller";
  if (place.kind === "pod") return isBitnami ? "bitnami-chart" : "statefulset";
  if (isBitnami) return "bitnami-container";
  return group === undefined ? "docker" : "compose";
}

export function titleOf({ name, starts }: ContainerCluster): string {
  const { place, group, owner } = starts[0].found;
  if (place.kind === "pod") return `${owner === undefined ? "StatefulSet" : "the pods of"} ${place.namespace}/${name}`;
  if (group === name) return `Compose project ${name}`;
  return `${starts.length === 1 ? "container" : "containers"} ${starts.map(containerName).join(", ")}`;
}

/** The flag that chooses this cluster and no other. */
export function selectionOf({ name, starts }: ContainerCluster): string[] {
  const { place, scope } = starts[0].found;
  if (place.kind === "pod") return ["--kube", `${place.namespace}/${name}`];
  const onePerMachine = starts.filter((one) => starts.find(({ found }) => found.scope === one.found.scope) === one);
  return onePerMachine.flatMap((start) => {
    const ssh = start.found.place.kind === "engine" ? start.found.place.engine.ssh : undefined;
    const own = start.found.scope === scope ? name : containerName(start);
    if (ssh === undefined) return ["--container", own];
    const host = ssh.host.includes(":") ? `[${ssh.host}]` : ssh.host;
    const target = `${ssh.user === undefined ? "" : `${ssh.user}@`}${host}${ssh.port === undefined ? "" : `:${ssh.port}`}`;
    return ["--container", `${target}/${own}`];
  });
}

function flagsOf({ context, kubeconfig, helperImage }: WorkloadRequest): string[] {
  const flags = { "--context": context, "--kubeconfig": kubeconfig, "--helper-image": helperImage };
  return Object.entries(flags).flatMap(([flag, value]) => (value === undefined ? [] : [flag, value]));
}
