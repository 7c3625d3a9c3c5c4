/** The members' pods. Only `editSet` changes their StatefulSet. A pod that it holds back is created. */
import { QuorateError } from "../../../../../base/errors/errors.ts";
import type { ContainerPlace, PodPlace, Workload } from "../../../../../cluster-file/workload.ts";
import type { HostLine, StopEffect } from "../../../host.ts";
import type { ContainerState, SetEditor, SetState } from "../container.ts";
import { linesIn, maxAge, notRunning, SharedReading } from "../runtime.ts";
import type { HelperContainer, HelperRequest, OpenedContainer } from "../runtime.ts";
import { demandForwarding, Forward } from "./forward.ts";
import { KeptName, type ServiceReader } from "./kept-name.ts";
import { helperPod, type MemberPod } from "./volume-pod.ts";
import { Kubectl } from "./kubectl.ts";
import type { KubernetesEvent, Pod, ServiceObject, StatefulSet } from "./objects.ts";
import { PodLabels, type HelperLabel } from "./pod-label.ts";
import { effectsOfHook, stateOf, statusOf } from "./pod-state.ts";
import { PodSwitch } from "./pod-switch.ts";
import { hasRollout, waitingPod } from "./stateful-set.ts";
import { podRouteTo } from "../listeners.ts";
import { Relay, relayRequest } from "../relay.ts";

interface Readings {
  readonly pods: SharedReading<readonly Pod[]>;
  readonly set: SharedReading<StatefulSet | undefined>;
  readonly warnings: SharedReading<readonly KubernetesEvent[]>;
  readonly labels: PodLabels;
  readonly service: ServiceReader;
  readonly places: readonly [PodPlace, ...PodPlace[]];
  readonly members: Workload["members"];
  readonly relay: Relay | undefined;
}

/**
 * @param places of one namespace
 * @param workload says where they listen; without it, every port is forwarded
 */
export function openPods(
  places: readonly PodPlace[],
  env: NodeJS.ProcessEnv,
  workload?: Pick<Workload, "members" | "helperImage">,
): Map<ContainerPlace, OpenedContainer> {
  const [first, ...others] = places;
  if (first === undefined) return new Map();
  const kubectl = new Kubectl(first.kubectl, first.namespace, env);
  const readings: Readings = {
    pods: new SharedReading(() => kubectl.get(...places.map(({ pod }) => `pod/${pod}`))),
    set: new SharedReading(() => setOf(kubectl, first.pod)),
    warnings: new SharedReading(() => kubectl.get("events", "--field-selector=type=Warning")),
    labels: new PodLabels(kubectl),
    service: serviceReader(kubectl),
    places: [first, ...others],
    members: workload?.members ?? [],
    relay:
      workload &&
      new Relay(helperPod(kubectl, first.pod, () => runningMember(readings), relayRequest(workload.helperImage))),
  };
  return new Map(places.map((place) => [place, new PodContainer(place, kubectl, readings)]));
}

/** A pod on a dead node still reports a running container, so a ready one comes first. */
async function runningMember({ pods, places: [first] }: Readings): Promise<MemberPod> {
  const running = (await pods.get(maxAge.route)).flatMap((pod) => {
    const container = pod.spec.containers.find(({ name }) => name === first.container);
    return container !== undefined && statusOf(pod, container)?.state?.running !== undefined
      ? [{ pod, container }]
      : [];
  });
  const isReady = ({ pod }: MemberPod): boolean =>
    pod.status?.conditions?.some(({ type, status }) => type === "Ready" && status === "True") === true;
  const member = running.find(isReady) ?? running[0];
  if (member === undefined) throw notRunning(`the pod ${first.pod}`);
  return member;
}

/** Milliseconds for which a reading of the StatefulSet or its Service serves. No repair changes them. */
const setAgeMs = 20_000;

async function setOf(kubectl: Kubectl, pod: string): Promise<StatefulSet | undefined> {
  const name = /^(.+)-\d+$/.exec(pod)?.[1];
  return name === undefined ? undefined : (await kubectl.get<StatefulSet>(`statefulset/${name}`))[0];
}

function serviceReader(kubectl: Kubectl): ServiceReader {
  const readings = new Map<string, SharedReading<ServiceObject[]>>();
  return async (name) => {
    const reading = readings.get(name) ?? new SharedReading(() => kubectl.get<ServiceObject>(`service/${name}`));
    readings.set(name, reading);
    return (await reading.get(setAgeMs))[0];
  };
}

/** It counts as failed and not as stopped, since its StatefulSet may start it at any time. */
const waitingState = ({ container }: MemberPod): ContainerState => ({
  state: "failed",
  isHeldBack: true,
  invocation: "no pod",
  restarts: 0,
  notes: [{ at: undefined, text: "it has no pod: with OrderedReady, its StatefulSet waits for the pods before it" }],
  memoryLimitBytes: undefined,
  stopEffects: effectsOfHook(container),
});

class PodContainer implements OpenedContainer {
  readonly #place: PodPlace;
  readonly #kubectl: Kubectl;
  readonly #readings: Readings;
  readonly #switch: PodSwitch;
  readonly #name: KeptName;
  readonly #forwards = new Map<string, Forward>();
  #isClosed = false;

  constructor(place: PodPlace, kubectl: Kubectl, readings: Readings) {
    this.#place = place;
    this.#kubectl = kubectl;
    this.#readings = readings;
    this.#switch = new PodSwitch(kubectl);
    this.#name = new KeptName(kubectl, readings.service);
  }

  async state(): Promise<ContainerState> {
    const [member, set] = await Promise.all([this.#read(maxAge.state), this.#readings.set.get(setAgeMs)]);
    const state = member.isWaiting === true ? waitingState(member) : stateOf(member.pod, member.container, Date.now());
    if (set === undefined || !hasRollout(set, await this.#readings.pods.get(maxAge.route))) return state;
    const rollout = { kind: "rollout", set: set.metadata.name, namespace: this.#place.namespace } as const;
    return { ...state, stopEffects: [...(state.stopEffects ?? []), rollout] };
  }

  /** Between two crashes, the last run is the current one too. */
  async readLog(lines: number): Promise<readonly string[]> {
    const { pod, container, isWaiting } = await this.#read(maxAge.route);
    if (isWaiting === true) return [];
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
    const { namespace } = this.#place;
    const [set, warnings] = await Promise.all([
      this.#readings.set.get(maxAge.route),
      this.#readings.warnings.get(maxAge.route).catch(() => []),
    ]);
    if (set === undefined) return undefined;
    const { name } = set.metadata;
    const refusal = warnings
      .filter(({ involvedObject }) => involvedObject.kind === "StatefulSet" && involvedObject.name === name)
      .toSorted((a, b) => (a.lastTimestamp ?? "").localeCompare(b.lastTimestamp ?? ""))
      .findLast(({ reason }) => reason === "FailedCreate")?.message;
    return { name, namespace, replicas: set.spec.replicas ?? 1, firstOrdinal: set.spec.ordinals?.start ?? 0, refusal };
  }

  async editSet(): Promise<SetEditor | undefined> {
    const set = await this.#readings.set.get(maxAge.route);
    const { StatefulSetEditor } = await import("./edit-set.ts");
    return set && new StatefulSetEditor(this.#kubectl, set.metadata.name, this.#readings.places);
  }

  /** kubelet takes the grace period from the pod. */
  async stop(): Promise<void> {
    const member = await this.#read(maxAge.state);
    await this.#name.keep(member);
    await this.#switch.stop(member);
    this.#readings.pods.forget();
  }

  async start(): Promise<void> {
    const member = await this.#read(maxAge.state);
    // In this order, a run that is killed in between leaves no name behind.
    await this.#name.release(member);
    await this.#switch.start(member);
    this.#readings.pods.forget();
  }

  async tryStop(): Promise<void> {
    const member = await this.#read(maxAge.route);
    await Promise.all([this.#switch.try(member), this.#name.try(member)]);
  }

  tryRoute(): Promise<void> {
    return demandForwarding(this.#kubectl, this.#place.pod);
  }

  /** A brief connection often ends with a reset, for which kubectl ends all others. So those have another forward. */
  async routeTo(port: number, isLasting = false): Promise<string> {
    const { members, relay } = this.#readings;
    const member = members.find(({ place }) => place === this.#place);
    const route = member === undefined ? "forward" : podRouteTo(member, port);
    if (route === "none") throw new Error(`a port-forward does not reach port ${port} at the pod's own address`);
    const key = `${port} ${isLasting ? "lasting" : "brief"}`;
    const forward = this.#forwards.get(key) ?? new Forward(this.#kubectl, this.#place.pod, port);
    this.#forwards.set(key, forward);
    if (forward.isOpen) return forward.address();
    const found = await this.#find(maxAge.route);
    if (this.#isClosed || found === undefined || statusOf(found.pod, found.container)?.state?.running === undefined)
      throw notRunning(`the pod ${this.#place.pod}`);
    const address = found.pod.status?.podIP;
    if (route === "relay" && relay && address !== undefined) return relay.routeTo(address, port);
    // A forward from before the container's last start may lead into a sandbox that is gone.
    return forward.address([isLasting, found.pod.metadata.uid, statusOf(found.pod, found.container)?.restartCount]);
  }

  helper(request: HelperRequest): HelperContainer {
    // A start has the label that was judged right before it. A later one asks again, since a reboot changes levels.
    let label: HelperLabel | undefined;
    const read = async (): Promise<MemberPod> => ({
      ...(await this.#read(maxAge.route)),
      level: label?.kind === "known" ? label.level : undefined,
    });
    const effects = async (): Promise<StopEffect[]> => {
      label = await this.#readings.labels.of(await this.#read(maxAge.route), request);
      if (label.kind === "unknown") return [{ kind: "relabel" }];
      return label.kind === "known" && label.isDrawn === true ? [{ kind: "drawn-level" }] : [];
    };
    return { ...helperPod(this.#kubectl, this.#place.pod, read, request), effects };
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    for (const forward of this.#forwards.values()) forward.close();
    if (this.#place === this.#readings.places[0]) await this.#readings.relay?.close();
  }

  async #find(maxAgeMs: number): Promise<MemberPod | undefined> {
    const pod = (await this.#readings.pods.get(maxAgeMs)).find(({ metadata }) => metadata.name === this.#place.pod);
    const container = pod?.spec.containers.find(({ name }) => name === this.#place.container);
    return pod && container && { pod, container };
  }

  /** Only the status of another pod shows the user that the image names. */
  async #findWaiting(maxAgeMs: number): Promise<MemberPod | undefined> {
    const [set, present] = await Promise.all([this.#readings.set.get(setAgeMs), this.#readings.pods.get(maxAgeMs)]);
    const pod = set && waitingPod(set, present, this.#place.pod);
    const container = pod?.spec.containers.find(({ name }) => name === this.#place.container);
    if (pod === undefined || container === undefined) return undefined;
    const user = present.map((other) => statusOf(other, container)?.user).find((one) => one !== undefined);
    const containerStatuses = [{ name: container.name, restartCount: 0, ...(user && { user }) }];
    return { pod: { ...pod, status: { containerStatuses } }, container, isWaiting: true };
  }

  async #read(maxAgeMs: number): Promise<MemberPod> {
    const found = (await this.#find(maxAgeMs)) ?? (await this.#findWaiting(maxAgeMs));
    if (found !== undefined) return found;
    throw new QuorateError("E_CONTAINER", `there is no pod ${this.#place.pod}`, {
      next: "`kubectl describe` on its StatefulSet shows why",
    });
  }
}
