/**
 * How long kubelet, with its default settings, may wait before it starts a container again. It keeps one back-off for
 * each name of the container's image, and the pod's status has only the sum of the restarts. Pure.
 */
import type { ContainerStatus } from "./objects.ts";

const firstMs = 10_000;
const longestMs = 300_000;
/** kubelet forgets the restarts under a name that it has not started for this long. */
const resetMs = 600_000;
/** A repair waits this long in order to leave the image as the owner wrote it. */
export const toleratedMs = 20_000;

/** The image as its owner wrote it, or by its digest. */
export type ImageName = "image" | "digest";

/** The restarts under each name, as quorate noted them at its last start. */
export interface Restarts extends Readonly<Record<ImageName, number>> {
  /** The pod's count at that time. Later restarts were under the name that it got then. */
  readonly upTo: number;
  /** When it last changed from one name to the other, in milliseconds since the epoch. */
  readonly changedAt?: number | undefined;
}

export interface BackOff {
  readonly restarts: Restarts;
  /** For a start under each name, from now. */
  readonly waitMs: Readonly<Record<ImageName, number>>;
}

/**
 * The wait doubles with each restart, and counts from the exit. A container that runs is taken to exit now.
 * @param last the name under which it ran last
 */
export function backOffOf(
  status: ContainerStatus | undefined,
  last: ImageName,
  noted: Restarts | undefined,
  now: number,
): BackOff {
  const { running, terminated = status?.lastState?.terminated } = status?.state ?? {};
  const startedAt = Date.parse((running ?? terminated)?.startedAt ?? "");
  const exitedAt = running === undefined ? Date.parse(terminated?.finishedAt ?? "") || now : now;
  // A start that has failed is dated 1970.
  const hasLasted = startedAt > 0 && exitedAt - startedAt > resetMs;
  const upTo = status?.restartCount ?? 0;
  function restartsAs(name: ImageName): number {
    if (hasLasted) return 0;
    if (name === last) return (noted?.[name] ?? 0) + Math.max(0, upTo - (noted?.upTo ?? 0));
    return exitedAt - (noted?.changedAt ?? exitedAt) > resetMs ? 0 : (noted?.[name] ?? 0);
  }
  const restarts = { image: restartsAs("image"), digest: restartsAs("digest"), upTo, changedAt: noted?.changedAt };
  const waitAfter = (count: number): number =>
    count === 0 ? 0 : Math.max(0, Math.min(longestMs, firstMs * 2 ** (count - 1)) - Math.max(0, now - exitedAt));
  return { restarts, waitMs: { image: waitAfter(restarts.image), digest: waitAfter(restarts.digest) } };
}

/** The owner's name, unless that means a long wait and the digest a shorter one. */
export const quickestName = ({ waitMs }: BackOff): ImageName =>
  waitMs.image > toleratedMs && waitMs.digest < waitMs.image ? "digest" : "image";
