/** Finds the pods that run etcd, also those that a StatefulSet still has to create. */
import { QuorateError } from "../../../../../base/errors/errors.ts";
import { jsonIn } from "../../../../../base/files/json.ts";
import type { KubectlAccess } from "../../../../../cluster-file/workload.ts";
import type { FoundContainer, PassedOver } from "../container.ts";
import { linesIn } from "../runtime.ts";
import { Kubectl } from "./kubectl.ts";
import type { Metadata, Pod, PodContainer, PodSpec, StatefulSet } from "./objects.ts";
import { environmentOf, expanded, KeyStore, mountedFile } from "./pod-content.ts";
import { imageOf, statusOf } from "./pod-state.ts";
import { podsOfSet } from "./stateful-set.ts";
import { isProxy, runsEtcd, whyNoMember } from "../../../../../cluster-file/runs-etcd.ts";
import { partWithStart } from "../start-log.ts";

export interface PodSearch {
  readonly access: KubectlAccess;
  /** undefined: that of the context, and then those with a StatefulSet of etcd. */
  readonly namespace: string | undefined;
  /** The StatefulSet or pod that the operator has named. It counts, whatever its image and its command are. */
  readonly name?: string | undefined;
  readonly onPassedOver?: (passed: PassedOver) => void;
  readonly env: NodeJS.ProcessEnv;
  readonly warn: (line: string) => void;
}

/** @throws QuorateError E_CONTAINER, E_CONTAINER_DENIED, E_NO_CONTAINER */
export async function searchPods(search: PodSearch): Promise<FoundContainer[]> {
  const kubectl = new Kubectl(search.access, search.namespace, search.env);
  const server = await serverOf(kubectl);
  const here = await podsIn(kubectl, server, search);
  if (here.found.length > 0 || search.namespace !== undefined) return unlessScaledToZero([here]);
  const sets = await kubectl.get<StatefulSet>("statefulsets", "--all-namespaces");
  const namespaces = [...new Set(sets.filter(isOfEtcd).map(({ metadata }) => metadata.namespace))];
  const lists = namespaces.map((namespace) =>
    podsIn(new Kubectl(search.access, namespace, search.env), server, search),
  );
  return unlessScaledToZero(await Promise.all(lists));
}

interface InNamespace {
  readonly found: readonly FoundContainer[];
  readonly sets: readonly StatefulSet[];
}

const isOfEtcd = ({ metadata, spec }: StatefulSet): boolean =>
  etcdIn({ metadata, spec: spec.template.spec }) !== undefined;

function unlessScaledToZero(namespaces: readonly InNamespace[]): FoundContainer[] {
  const found = namespaces.flatMap((one) => one.found);
  const idle = namespaces.flatMap(({ sets }) => sets).find((set) => isOfEtcd(set) && set.spec.replicas === 0);
  if (found.length > 0 || idle === undefined) return found;
  const { name, namespace = "default" } = idle.metadata;
  throw new QuorateError("E_NO_CONTAINER", `the StatefulSet ${namespace}/${name} runs etcd, and is scaled to 0`, {
    next: `run \`kubectl -n ${namespace} scale statefulset/${name} --replicas=NUMBER\` with the number of its members`,
  });
}

/** Without a context, kubectl would dial a port of this machine. In a pod it needs none. */
async function serverOf(kubectl: Kubectl): Promise<string> {
  try {
    const config = jsonIn(await kubectl.run(["config", "view", "--minify", "--output=json"]));
    return (config as { clusters?: { cluster?: { server?: string } }[] } | null)?.clusters?.[0]?.cluster?.server ?? "";
  } catch (error) {
    const inPod = kubectl.env["KUBERNETES_SERVICE_HOST"];
    if (inPod !== undefined && kubectl.access.context === undefined) return inPod;
    if (!(error instanceof QuorateError) || error.details.found === undefined) throw error;
    throw error.changed("kubectl has no cluster to ask", { next: "name one with --kubeconfig and --context" });
  }
}

async function podsIn(kubectl: Kubectl, server: string, search: PodSearch): Promise<InNamespace> {
  const [pods, sets] = await Promise.all([kubectl.get<Pod>("pods"), kubectl.get<StatefulSet>("statefulsets")]);
  const exists = ({ metadata }: Pod): boolean => pods.some((pod) => pod.metadata.name === metadata.name);
  const all = [...pods, ...sets.flatMap(podsOfSet).filter((pod) => !exists(pod))];
  const store = new KeyStore(kubectl, search.warn);
  const called = all.filter(
    (pod) => search.name !== undefined && [pod.metadata.name, groupOf(pod)].includes(search.name),
  );
  const believed = called.some(etcdIn) ? [] : called.map(groupOf);
  const found = all.flatMap((pod) => {
    const container = etcdIn(pod) ?? (believed.includes(groupOf(pod)) ? likeliestIn(pod) : undefined);
    const controller = controllerOf(pod.metadata);
    if (container === undefined || controller?.kind === "Job") {
      search.onPassedOver?.({ name: groupOf(pod), reason: container === undefined ? whyNoneIn(pod) : "it is a Job" });
      return [];
    }
    const set = sets.find(({ metadata }) => controller?.kind === "StatefulSet" && metadata.name === controller.name);
    return [foundOf({ pod, container, set, kubectl, store, server })];
  });
  return { found: await Promise.all(found), sets };
}

const controllerOf = ({ ownerReferences = [] }: Metadata): { kind: string; name: string } | undefined =>
  ownerReferences.find(({ controller }) => controller === true) ?? ownerReferences[0];

const wordsOf = ({ command = [], args = [] }: PodContainer): string[] => [...command, ...args];

const etcdIn = (pod: Pod): PodContainer | undefined =>
  pod.spec.containers.find((container) => runsEtcd(imageOf(pod, container), wordsOf(container)));

/** Each static pod is owned by its own node. */
function groupOf({ metadata }: Pod): string {
  const controller = controllerOf(metadata);
  return (controller?.kind === "Node" ? metadata.labels?.["component"] : controller?.name) ?? metadata.name;
}

/** A sidecar usually has no volume for data, and comes after the main container. */
function likeliestIn({ spec }: Pod): PodContainer | undefined {
  const candidates = spec.containers.filter((one) => !isProxy(wordsOf(one)));
  const withData = candidates.find((one) => lastingMounts(spec, one).length > 0);
  return candidates.find(({ name }) => name === "etcd") ?? withData ?? candidates[0];
}

function whyNoneIn(pod: Pod): string {
  const container = likeliestIn(pod) ?? pod.spec.containers[0];
  return container === undefined ? "it has no container" : whyNoMember(imageOf(pod, container), wordsOf(container));
}

interface Candidate {
  readonly pod: Pod;
  readonly container: PodContainer;
  readonly set: StatefulSet | undefined;
  readonly kubectl: Kubectl;
  readonly store: KeyStore;
  readonly server: string;
}

async function foundOf({ pod, container, set, kubectl, store, server }: Candidate): Promise<FoundContainer> {
  const { name, namespace = "default" } = pod.metadata;
  const controller = controllerOf(pod.metadata);
  const owner = set === undefined ? (controller ?? { kind: "Pod", name }) : controllerOf(set.metadata);
  let environment: Promise<Readonly<Record<string, string>>> | undefined;
  const readEnvironment: FoundContainer["readEnvironment"] = () =>
    (environment ??= environmentOf(pod, container, store));
  const words = wordsOf(container);
  const variables = words.some((word) => word.includes("$(")) ? await readEnvironment() : {};
  const readLog = (...options: string[]): Promise<string[]> =>
    kubectl
      .run(["logs", name, `--container=${container.name}`, "--limit-bytes=262144", ...options])
      // A container that has not run, or not twice, has no such log.
      .then(linesIn, () => []);
  return {
    place: { kind: "pod", kubectl: kubectl.access, namespace, pod: name, container: container.name },
    group: groupOf(pod),
    isOnlyNamed: container !== etcdIn(pod),
    scope: `${server} ${namespace}`,
    owner: owner && `${owner.kind}/${owner.name}`,
    isRunning: statusOf(pod, container)?.state?.running !== undefined,
    hostname: pod.spec.hostname ?? name,
    image: imageOf(pod, container),
    command: words.map((word) => expanded(word, variables)),
    hasImageEntry: container.command === undefined,
    hasOutsideVariables: hasOutsideVariables(container),
    workingDirectory: container.workingDir,
    volumes: lastingMounts(pod.spec, container),
    otherMounts: otherMountsOf(pod.spec, container),
    readEnvironment,
    readFile: (path) => mountedFile(path, pod, container, store),
    readLogStart: () => partWithStart([() => readLog(), () => readLog("--previous")]),
  };
}

const hasOutsideVariables = ({ envFrom = [], env = [] }: PodContainer): boolean =>
  envFrom.length > 0 ||
  env.some(
    ({ name, valueFrom }) => !/PASSWORD|TOKEN/.test(name) && (valueFrom?.configMapKeyRef ?? valueFrom?.secretKeyRef),
  );

/** kubelet gives each start of a container a new file system. */
function otherMountsOf(
  { volumes = [] }: PodSpec,
  { volumeMounts = [] }: PodContainer,
): NonNullable<FoundContainer["otherMounts"]> {
  const ofPod = volumes.filter(({ emptyDir, ephemeral }) => emptyDir ?? ephemeral).map(({ name }) => name);
  const mounts = volumeMounts.map(({ name, mountPath: inside }) => ({
    inside,
    isLostAt: ofPod.includes(name) ? ("removal" as const) : undefined,
  }));
  return [...mounts, { inside: "/", isLostAt: "stop" }];
}

/** Another pod cannot mount an emptyDir. */
function lastingMounts({ volumes = [] }: PodSpec, { volumeMounts = [] }: PodContainer): string[] {
  const lasting = volumes.filter(({ persistentVolumeClaim, hostPath }) => persistentVolumeClaim ?? hostPath);
  return volumeMounts
    .filter(({ name, readOnly, subPathExpr }) => !readOnly && !subPathExpr && lasting.some((one) => one.name === name))
    .map(({ mountPath }) => mountPath);
}
