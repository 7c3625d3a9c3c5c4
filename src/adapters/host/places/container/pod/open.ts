/** The members' pods. Their StatefulSet and their claims are never changed. */
import { QuorateError } from "../../../../../base/errors/errors.js";
import type { ContainerPlace, PodPlace } from "../../../../../cluster-file/workload.js";
import type { HostLine } from "../../../host.js";
import type { ContainerState, SetState } from "../container.js";
import { linesIn, maxAge, notRunning, SharedReading } from "../runtime.js";
import type { HelperContainer, HelperRequest, OpenedContainer } from "../runtime.js";
import { Forward } from "./forward.js";
import { helperPod, type MemberPod } from "./volume-pod.js";
import { Kubectl } from "./kubectl.js";
import type { KubernetesEvent, Pod, StatefulSet } from "./objects.js";
import { startPatch, stateOf, statusOf, stopPatch } from "./pod-state.js";

interface Readings {
  readonly pods: SharedReading<readonly Pod[]>;
  readonly warnings: SharedReading<readonly KubernetesEvent[]>;
}

/** @param places of one namespace */
export function openPods(places: readonly PodPlace[], env: NodeJS.ProcessEnv): Map<ContainerPlace, OpenedContainer> {
  const [first] = places;
  if (first === undefined) return new Map();
  const kubectl = new Kubectl(first.kubectl, first.namespace, env);
  const readings: Readings = {
    pods: new SharedReading(() => kubectl.get(...places.map(({ pod }) => `pod/${pod}`))),
    warnings: new SharedReading(() => kubectl.get("events", "--field-selector=type=Warning")),
  };
  return new Map(places.map((place) => [place, new PodContainer(place, kubectl, readings)]));
}

class PodContainer implements OpenedContainer {
  readonly #place: PodPlace;
  readonly #kubectl: Kubectl;
  readonly #readings: Readings;
  readonly #forwards = new Map<string, Forward>();
  #isClosed = false;

  constructor(place: PodPlace, kubectl: Kubectl, readings: Readings) {
    this.#place = place;
    this.#kubectl = kubectl;
    this.#readings = readings;
  }

  async state(): Promise<ContainerState> {
    const { pod, container } = await this.#read(maxAge.state);
    return stateOf(pod, container, Date.now());
  }

  /** Between two crashes, the last run is the current one too. */
  async readLog(lines: number): Promise<readonly string[]> {
    const { pod, container } = await this.#read(maxAge.route);
    const { state, lastState } = statusOf(pod, container) ?? {};
    const args = ["logs", pod.metadata.name, `--container=${container.name}`, `--tail=${lines}`];
    const hasEarlier = state?.waiting === undefined && lastState?.terminated !== undefined;
    const [earlier, current] = await Promise.all([
      hasEarlier ? this.#kubectl.run([...args, "--previous"]).catch(() => "") : "",
      this.#kubectl.run(args),
    ]);
    return linesIn(earlier === current ? current : `${earlier}\n${current}`).slice(-lines);
  }

  async readEvents(): Promise<readonly HostLine[]> {
    const { pod } = await this.#read(maxAge.route);
    const claims = (pod.spec.volumes ?? []).flatMap(({ persistentVolumeClaim: claim }) => claim?.claimName ?? []);
    const names = [pod.metadata.name, ...claims];
    return (await this.#readings.warnings.get(maxAge.route))
      .filter(({ involvedObject }) => names.includes(involvedObject.name))
      .map(({ reason, message, lastTimestamp, eventTime }) => ({
        at: Date.parse(lastTimestamp ?? eventTime ?? "") || undefined,
        text: `${reason}: ${message}`,
      }));
  }

  async readSet(): Promise<SetState | undefined> {
    const { pod, namespace } = this.#place;
    const name = /^(.+)-\d+$/.exec(pod)?.[1];
    if (name === undefined) return undefined;
    const [[set], warnings] = await Promise.all([
      this.#kubectl.get<StatefulSet>(`statefulset/${name}`),
      this.#readings.warnings.get(maxAge.route).catch(() => []),
    ]);
    if (set === undefined) return undefined;
    const refusal = warnings
      .filter(({ involvedObject }) => involvedObject.kind === "StatefulSet" && involvedObject.name === name)
      .toSorted((a, b) => (a.lastTimestamp ?? "").localeCompare(b.lastTimestamp ?? ""))
      .findLast(({ reason }) => reason === "FailedCreate")?.message;
    return { name, namespace, replicas: set.spec.replicas ?? 1, firstOrdinal: set.spec.ordinals?.start ?? 0, refusal };
  }

  /** kubelet takes the grace period from the pod. */
  async stop(): Promise<void> {
    const { pod, container } = await this.#read(maxAge.state);
    await this.#patch(stopPatch(pod, container));
  }

  async start(): Promise<void> {
    const { pod, container } = await this.#read(maxAge.state);
    await this.#patch(startPatch(pod, container, Date.now()));
  }

  /** A brief connection often ends with a reset, for which kubectl ends all others. So those have another forward. */
  async routeTo(port: number, isLasting = false): Promise<string> {
    const key = `${port} ${isLasting ? "lasting" : "brief"}`;
    const forward = this.#forwards.get(key) ?? new Forward(this.#kubectl, this.#place.pod, port);
    this.#forwards.set(key, forward);
    if (forward.isOpen) return forward.address();
    const found = await this.#find(maxAge.route);
    if (this.#isClosed || found === undefined || statusOf(found.pod, found.container)?.state?.running === undefined)
      throw notRunning(`the pod ${this.#place.pod}`);
    return forward.address();
  }

  helper(request: HelperRequest): HelperContainer {
    return helperPod(this.#kubectl, this.#place.pod, () => this.#read(maxAge.route), request);
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    for (const forward of this.#forwards.values()) forward.close();
  }

  async #patch(patch: object | undefined): Promise<void> {
    if (patch === undefined) return;
    await this.#kubectl.run(["patch", `pod/${this.#place.pod}`, `--patch=${JSON.stringify(patch)}`]);
    this.#readings.pods.forget();
  }

  async #find(maxAgeMs: number): Promise<MemberPod | undefined> {
    const pod = (await this.#readings.pods.get(maxAgeMs)).find(({ metadata }) => metadata.name === this.#place.pod);
    const container = pod?.spec.containers.find(({ name }) => name === this.#place.container);
    return pod && container && { pod, container };
  }

  async #read(maxAgeMs: number): Promise<MemberPod> {
    const found = await this.#find(maxAgeMs);
    if (found !== undefined) return found;
    throw new QuorateError("E_CONTAINER", `there is no pod ${this.#place.pod}`, {
      next: "`kubectl describe` on its StatefulSet shows why; with OrderedReady, it waits for the pods before it",
    });
  }
}
