/**
 * The state of a pod's etcd, and the patches that stop and start it. Pure.
 *
 * A StatefulSet cannot stop one pod, and a pod that is deleted may move away from its volume's helper. But a pod's image
 * can be changed, which its StatefulSet neither sees nor undoes. With a name that no image can have, kubelet ends the
 * container and starts no other.
 */
import { jsonIn } from "../../../../../base/files/json.ts";
import { isRemovingHook, onlySleeps } from "../../../../../platforms/bitnami/stop-hook.ts";
import type { HostLine, StopEffect } from "../../../host.ts";
import { effectsOfProbe } from "../../liveness-probe.ts";
import type { ContainerState } from "../container.ts";
import { lastingMs } from "../runtime.ts";
import { backOffOf, quickestName, toleratedMs, type BackOff, type ImageName, type Restarts } from "./back-off.ts";
import type { ContainerStatus, Metadata, Pod, PodContainer } from "./objects.ts";
import { readyInSeconds } from "./readiness.ts";

const invalidImage = "STOPPED-BY-QUORATE";
const annotation = "quorate";

/** Admission may have put a mirror's name before it. */
export const isStoppedImage = (image: string): boolean => /stopped-by-quorate/i.test(image);

/**
 * In the order in which to try them: for admission that demands a known registry and a tag, and for one that demands a
 * valid name. kubelet tries to pull the last, which takes its time.
 */
export function stoppedImagesFor(image: string): string[] {
  const [, name = "", tag = ""] = /^(.*?)((?::[^/@]*)?(?:@.*)?)$/.exec(image) ?? [];
  return [invalidImage, `${name}-${invalidImage}${tag}`, `${name}:stopped-by-quorate@sha256:${"0".repeat(64)}`];
}

/** What quorate keeps in the pod's annotation, so that any later run can start it. */
interface Note {
  /** As its StatefulSet names it, and by its digest. */
  readonly image: string;
  readonly digest?: string | undefined;
  /** Which of the two it had when it was stopped. */
  readonly last?: string | undefined;
  /** kubelet's count of restarts when quorate last started it. */
  readonly restarts?: number | undefined;
  /** The same for each of the two names. */
  readonly byName?: Restarts | undefined;
}

function noteOf({ metadata }: Pod): Note | undefined {
  const note = jsonIn(metadata.annotations?.[annotation] ?? "") as Partial<Note> | null | undefined;
  return typeof note?.image === "string" ? { ...note, image: note.image } : undefined;
}

/** The image that the container is meant to have. */
export function imageOf(pod: Pod, { image }: PodContainer): string {
  const note = noteOf(pod);
  return note !== undefined && (isStoppedImage(image) || image === note.digest) ? note.image : image;
}

export const statusOf = ({ status }: Pod, { name }: PodContainer): ContainerStatus | undefined =>
  status?.containerStatuses?.find((one) => one.name === name);

export const whyUnscheduled = ({ status }: Pod): string | undefined =>
  status?.conditions?.find((one) => one.type === "PodScheduled" && one.status === "False")?.message;

export function stateOf(pod: Pod, container: PodContainer, now: number): ContainerState {
  const status = statusOf(pod, container);
  const { running } = status?.state ?? {};
  const startedAfter = noteOf(pod)?.restarts;
  const failures = Math.max(0, (status?.restartCount ?? 0) - (startedAfter ?? -1) - 1);
  const state = running === undefined ? stateWhileDown(pod, container, startedAfter) : "running";
  const hasLasted = now - Date.parse(running?.startedAt ?? "") > lastingMs;
  const written = imageOf(pod, container);
  const isCrashing = state === "failed" || (state === "running" && !hasLasted && failures > 0);
  const ofStart = effectsOfStart(pod, container, isCrashing, now);
  const isRenamed = container.image !== written && !isStoppedImage(container.image);
  return {
    state,
    invocation: `${pod.metadata.uid} ${status?.restartCount}`,
    restarts: hasLasted || state === "stopped" ? 0 : failures,
    notes: state === "stopped" ? [{ at: undefined, text: "a repair by quorate has stopped it" }] : notesOf(pod, status),
    whyUnscheduled: whyUnscheduled(pod),
    memoryLimitBytes: bytesIn(container.resources?.limits?.memory ?? ""),
    stopEffects: [...effectsOfHook(container), ...effectsOfProbe(container.livenessProbe), ...ofStart],
    ...(isRenamed && { renamedImage: { written, digest: container.image } }),
    readyInSeconds: readyInSeconds(container, status, now),
  };
}

function effectsOfStart(pod: Pod, container: PodContainer, isCrashing: boolean, now: number): StopEffect[] {
  const backOff = backOffIn(pod, container, now);
  const next = nextNameOf(pod, container, backOff);
  const canBeRenamed = lastNameOf(pod, container) === "image" && spellingsOf(pod, container).digest !== undefined;
  // One that crash-loops may reach a long back-off between the plan and its start.
  const renaming: StopEffect[] = canBeRenamed && (isCrashing || next === "digest") ? [{ kind: "back-off" }] : [];
  const waitMs = backOff.waitMs[next];
  return waitMs > toleratedMs ? [...renaming, { kind: "held-back", heldSeconds: Math.ceil(waitMs / 1000) }] : renaming;
}

export function effectsOfHook({ lifecycle }: PodContainer): StopEffect[] {
  const hook = lifecycle?.preStop;
  const command = hook?.exec?.command;
  if (hook === undefined || hook.sleep !== undefined || onlySleeps(command)) return [];
  return [{ kind: isRemovingHook(command) ? "removing-hook" : "hook" }];
}

function stateWhileDown(pod: Pod, container: PodContainer, startedAfter = -1): ContainerState["state"] {
  const status = statusOf(pod, container);
  const { waiting, terminated } = status?.state ?? {};
  // Until kubelet has seen the name, it may still start the container between two crashes.
  const isSeen = (pod.status?.observedGeneration ?? 0) >= (pod.metadata.generation ?? Infinity);
  const lacksImage = /InvalidImageName|ImagePull|ImageNeverPull/.test(waiting?.reason ?? "");
  if (isStoppedImage(container.image)) return isSeen || lacksImage ? "stopped" : "starting";
  if (/ImagePull|ImageNeverPull|ContainerConfig/.test(waiting?.reason ?? "")) return "failed";
  const hasRun = (terminated ?? status?.lastState?.terminated) !== undefined;
  return hasRun && (status?.restartCount ?? 0) > startedAfter ? "failed" : "starting";
}

function notesOf(pod: Pod, status: ContainerStatus | undefined): HostLine[] {
  const ended = status?.state?.terminated ?? status?.lastState?.terminated;
  const { reason, message } = status?.state?.waiting ?? {};
  const notes: HostLine[] = [];
  if (ended !== undefined) {
    const text = `the container has ended with exit code ${ended.exitCode}: ${ended.reason ?? "no reason"}`;
    notes.push({ at: Date.parse(ended.finishedAt ?? "") || undefined, text });
  }
  if (reason !== undefined) notes.push({ at: undefined, text: [reason, message].filter(Boolean).join(": ") });
  if (status === undefined) notes.push({ at: undefined, text: `the pod is ${pod.status?.phase ?? "Pending"}` });
  return notes;
}

/** A quantity of Kubernetes, such as 512Mi or 1G. */
function bytesIn(quantity: string): number | undefined {
  const [, number, unit = "", binary] = /^([\d.]+(?:e\d+)?)(?:([kKMGT])(i)?)?$/.exec(quantity) ?? [];
  const power = unit === "" ? 0 : "KMGT".indexOf(unit.toUpperCase()) + 1;
  return number === undefined ? undefined : Number(number) * (binary === undefined ? 1000 : 1024) ** power;
}

/** @returns undefined when it is stopped already */
export function stopPatch(pod: Pod, container: PodContainer, image: string = invalidImage): Patch | undefined {
  if (isStoppedImage(container.image)) return undefined;
  return patchOf(container, image, {
    ...spellingsOf(pod, container),
    last: container.image,
    byName: noteOf(pod)?.byName,
  });
}

/**
 * After crashes, kubelet waits up to five minutes before it starts the same image again. It tells images by their names,
 * so such a container gets the name of its own image with the shorter wait. That stays, since another change would restart it.
 * @returns undefined when it runs, or is about to
 */
export function startPatch(pod: Pod, container: PodContainer, now: number): Patch | undefined {
  const isStopped = isStoppedImage(container.image);
  if (!isStopped && stateOf(pod, container, now).state !== "failed") return undefined;
  return startPatchAs(pod, container, nextNameOf(pod, container, backOffIn(pod, container, now)), now);
}

/** For admission that refuses the other name. */
export const plainStartPatch = (pod: Pod, container: PodContainer, now: number): Patch =>
  startPatchAs(pod, container, "image", now);

function startPatchAs(pod: Pod, container: PodContainer, name: ImageName, now: number): Patch {
  const spellings = spellingsOf(pod, container);
  const { restarts } = backOffIn(pod, container, now);
  const byName = name === lastNameOf(pod, container) ? restarts : { ...restarts, changedAt: now };
  return patchOf(container, spellings[name] ?? spellings.image, { ...spellings, restarts: restarts.upTo, byName });
}

const backOffIn = (pod: Pod, container: PodContainer, now: number): BackOff =>
  backOffOf(statusOf(pod, container), lastNameOf(pod, container), noteOf(pod)?.byName, now);

const nextNameOf = (pod: Pod, container: PodContainer, backOff: BackOff): ImageName =>
  spellingsOf(pod, container).digest === undefined ? "image" : quickestName(backOff);

function lastNameOf(pod: Pod, container: PodContainer): ImageName {
  const last = isStoppedImage(container.image) ? noteOf(pod)?.last : container.image;
  return last === undefined || last === imageOf(pod, container) ? "image" : "digest";
}

function spellingsOf(pod: Pod, container: PodContainer): Pick<Note, "image" | "digest"> {
  const image = imageOf(pod, container);
  const note = noteOf(pod);
  if (note?.image === image && note.digest !== undefined) return { image, digest: note.digest };
  const id = statusOf(pod, container)?.imageID?.replace(/^docker-pullable:\/\//, "") ?? "";
  // A bare ID names an image of the node, which no registry knows.
  const isUsable = id.includes("@sha256:") || (id.startsWith("sha256:") && container.imagePullPolicy !== "Always");
  // An owner who has written the digest leaves no second name.
  return { image, digest: isUsable && id !== image ? id : undefined };
}

export interface Patch {
  readonly metadata: Pick<Metadata, "annotations">;
  readonly spec: { readonly containers: readonly [Pick<PodContainer, "name" | "image">] };
}

const patchOf = ({ name }: PodContainer, image: string, note: Note): Patch => ({
  metadata: { annotations: { [annotation]: JSON.stringify(note) } },
  spec: { containers: [{ name, image }] },
});
