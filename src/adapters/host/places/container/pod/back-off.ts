/** How long kubelet, with its default settings, may wait before it starts a container again. Pure. */
import type { ContainerStatus } from "./objects.js";

const firstMs = 10_000;
const longestMs = 300_000;
/** kubelet forgets the restarts before a run of this length. */
const resetMs = 600_000;
/** A repair waits this long in order to leave the image as the owner wrote it. */
const toleratedMs = 20_000;

/** The wait doubles with each restart, and counts from the exit. A container that runs is taken to exit now. */
export function hasLongBackOff(status: ContainerStatus | undefined, now: number): boolean {
  if (status === undefined) return false;
  const { running, terminated = status.lastState?.terminated } = status.state ?? {};
  const startedAt = Date.parse((running ?? terminated)?.startedAt ?? "");
  const exitedAt = running === undefined ? Date.parse(terminated?.finishedAt ?? "") || now : now;
  // A start that has failed is dated 1970.
  if (startedAt > 0 && exitedAt - startedAt > resetMs) return false;
  const waitMs = Math.min(longestMs, firstMs * 2 ** (status.restartCount - 1));
  return waitMs - Math.max(0, now - exitedAt) > toleratedMs;
}
