/**
 * The state of a pod's etcd, and the patches that stop and start it. Pure.
 *
 * A StatefulSet cannot stop one pod, and a pod that is deleted may move away from its volume's helper. But a pod's image
 * can be changed, which its StatefulSet neither sees nor undoes. With a name that no image can have, kubelet ends the
 * container and starts no other.
 */
import { jsonIn } from "../../../../../base/files/json.js";
import type { HostLine } from "../../../host.js";
import type { ContainerState } from "../container.js";
import { lastingMs } from "../runtime.js";
import type { ContainerStatus, Pod, PodContainer } from "./objects.js";

const stoppedImage = "STOPPED-BY-QUORATE";
const annotation = "quorate";

/** What quorate keeps in the pod's annotation, so that any later run can start it. */
interface Note {
  /** As its StatefulSet names it, and by its digest. */
  readonly image: string;
  readonly digest?: string | undefined;
  /** Which of the two it had when it was stopped. */
  readonly last?: string | undefined;
  /** kubelet's count of restarts when quorate last started it. */
  readonly restarts?: number | undefined;
}

function noteOf({ metadata }: Pod): Note | undefined {
  const note = jsonIn(metadata.annotations?.[annotation] ?? "") as Partial<Note> | null | undefined;
  return typeof note?.image === "string" ? { ...note, image: note.image } : undefined;
}

/** The image that the container is meant to have. */
export function imageOf(pod: Pod, { image }: PodContainer): string {
  const note = noteOf(pod);
  return note !== undefined && (image === stoppedImage || image === note.digest) ? note.image : image;
}

export const statusOf = ({ status }: Pod, { name }: PodContainer): ContainerStatus | undefined =>
  status?.containerStatuses?.find((one) => one.name === name);

export function stateOf(pod: Pod, container: PodContainer, now: number): ContainerState {
  const status = statusOf(pod, container);
  const { running } = status?.state ?? {};
  const startedAfter = noteOf(pod)?.restarts;
  const failures = Math.max(0, (status?.restartCount ?? 0) - (startedAfter ?? -1) - 1);
  const state = running === undefined ? stateWhileDown(pod, container, startedAfter) : "running";
  const hasLasted = now - Date.parse(running?.startedAt ?? "") > lastingMs;
  return {
    state,
    invocation: `${pod.metadata.uid} ${status?.restartCount}`,
    restarts: hasLasted || state === "stopped" ? 0 : failures,
    notes: state === "stopped" ? [{ at: undefined, text: "a repair by quorate has stopped it" }] : notesOf(pod, status),
    memoryLimitBytes: bytesIn(container.resources?.limits?.memory ?? ""),
    ...(container.lifecycle?.preStop !== undefined && { stopEffects: [{ kind: "hook" }] }),
  };
}

function stateWhileDown(pod: Pod, container: PodContainer, startedAfter = -1): ContainerState["state"] {
  const status = statusOf(pod, container);
  const { waiting, terminated } = status?.state ?? {};
  // Until kubelet has seen the name, it may still start the container between two crashes.
  const isSeen = (pod.status?.observedGeneration ?? 0) >= (pod.metadata.generation ?? Infinity);
  if (container.image === stoppedImage)
    return isSeen || waiting?.reason === "InvalidImageName" ? "stopped" : "starting";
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
export function stopPatch(pod: Pod, container: PodContainer): object | undefined {
  if (container.image === stoppedImage) return undefined;
  return patchOf(container, stoppedImage, { ...spellingsOf(pod, container), last: container.image });
}

/**
 * After crashes, kubelet waits up to five minutes before it starts the same image again. It tells images by their names,
 * so such a container gets the other name of its own image.
 * @returns undefined when it runs, or is about to
 */
export function startPatch(pod: Pod, container: PodContainer, now: number): object | undefined {
  const isStopped = container.image === stoppedImage;
  if (!isStopped && stateOf(pod, container, now).state !== "failed") return undefined;
  const { image, digest } = spellingsOf(pod, container);
  const last = isStopped ? noteOf(pod)?.last : container.image;
  const restarts = statusOf(pod, container)?.restartCount ?? 0;
  const next = restarts > 0 && last === image ? (digest ?? image) : image;
  return patchOf(container, next, { image, digest, restarts });
}

function spellingsOf(pod: Pod, container: PodContainer): Pick<Note, "image" | "digest"> {
  const image = imageOf(pod, container);
  const note = noteOf(pod);
  if (note?.image === image && note.digest !== undefined) return { image, digest: note.digest };
  const id = statusOf(pod, container)?.imageID?.replace(/^docker-pullable:\/\//, "") ?? "";
  // A bare ID names an image of the node, which no registry knows.
  const isUsable = id.includes("@sha256:") || (id.startsWith("sha256:") && container.imagePullPolicy !== "Always");
  return { image, digest: isUsable ? id : undefined };
}

const patchOf = ({ name }: PodContainer, image: string, note: Note): object => ({
  metadata: { annotations: { [annotation]: JSON.stringify(note) } },
  spec: { containers: [{ name, image }] },
});
