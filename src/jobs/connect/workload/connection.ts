/** The containers of one cluster → a connection. */
import { Secret } from "../../../adapters/pki/secret.ts";
import { clusterFolder } from "../../../base/files/user-state-folder.ts";
import type { Port } from "../../../base/tls/side.ts";
import { qualifiedHelperImage, usualHelperImage } from "../../../cluster-file/busybox-image.ts";
import type { Connection } from "../../../cluster-file/connection.ts";
import type { UserLogin } from "../../../cluster-file/login.ts";
import { isRepairable } from "../../../cluster-file/workload-spec.ts";
import type { FoundTrust, Workload, WorkloadRequest } from "../../../cluster-file/workload.ts";
import { readTrustBy } from "../discovery/read-trust.ts";
import { withOtherNames } from "../machines/other-names.ts";
import { containerName, taskAt, type ContainerCluster } from "./clusters.ts";
import { membersOf } from "./members.ts";
import type { ContainerStart } from "./read-start.ts";
import { projectOf, recordsKeyOf } from "./records-key.ts";

/** @throws QuorateError E_CONTAINER */
export async function connectionOf(
  cluster: ContainerCluster,
  request: WorkloadRequest,
  env: NodeJS.ProcessEnv,
): Promise<Connection & { readonly workload: Workload }> {
  const { name, starts } = cluster;
  const [first] = starts;
  const members = membersOf(starts);
  // Only a task that runs has its secrets.
  const readable = starts.find((start) => taskAt(start) !== undefined && start.found.isRunning) ?? first;
  const [clientTrust, peerTrust, user] = await Promise.all([
    readTrust(readable, "client"),
    readTrust(readable, "peer"),
    readUser(readable),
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
  if (place.task !== undefined) return "swarm";
  return group === undefined ? "docker" : "compose";
}

export function titleOf({ name, starts }: ContainerCluster): string {
  const { place, group, owner } = starts[0].found;
  if (place.kind === "pod") return `${owner === undefined ? "StatefulSet" : "the pods of"} ${place.namespace}/${name}`;
  if (group === name) return `${place.task === undefined ? "Compose project" : "Swarm stack"} ${name}`;
  const services = [...new Set(starts.flatMap((start) => taskAt(start)?.service ?? []))];
  if (place.task !== undefined) return `Swarm ${services.length === 1 ? "service" : "services"} ${services.join(", ")}`;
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

interface TlsStart extends Pick<ContainerStart, "settings" | "environment" | "description"> {
  readonly found: Pick<ContainerStart["found"], "readFile">;
}

/**
 * The certificates and the password with which a member's own container would ask etcd. They stay in memory.
 * @returns undefined for a listener without TLS
 */
export function readTrust(start: TlsStart, port: Port): Promise<FoundTrust | undefined> {
  const { settings, environment, description, found } = start;
  const { ETCDCTL_CACERT: ca, ETCDCTL_CERT: cert, ETCDCTL_KEY: key } = environment;
  const tls = { settings, workingDirectory: description?.workingDirectory, forClients: { ca, cert, key } };
  return readTrustBy((path) => found.readFile(path), tls, port);
}

/** From the variables of Bitnami's image, or else from etcdctl's. */
async function readUser({ environment, found }: ContainerStart): Promise<UserLogin | undefined> {
  const { ETCD_ROOT_PASSWORD, ETCD_ROOT_PASSWORD_FILE: file, ETCDCTL_USER = "", ETCDCTL_PASSWORD } = environment;
  const ofRoot = ETCD_ROOT_PASSWORD || (file && (await found.readFile(file))?.replace(/\n+$/, ""));
  if (ofRoot) return { name: "root", password: new Secret(ofRoot) };
  const [, name, attached] = /^([^:]+)(?::(.*))?$/s.exec(ETCDCTL_USER) ?? [];
  const password = ETCDCTL_PASSWORD || attached;
  return name !== undefined && password ? { name, password: new Secret(password) } : undefined;
}
