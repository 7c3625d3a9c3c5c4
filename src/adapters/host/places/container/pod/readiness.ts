/** When kubelet will call a pod ready. Until then, a Service leads no client to it. Pure. */
import type { ContainerStatus, PodContainer, ProbeTimes } from "./objects.ts";

/** @returns 0 for one that is ready; undefined for one that does not run. It supposes that the probes pass */
export function readyInSeconds(
  { startupProbe, readinessProbe }: PodContainer,
  status: ContainerStatus | undefined,
  now: number,
): number | undefined {
  const startedAt = Date.parse(status?.state?.running?.startedAt ?? "");
  if (Number.isNaN(startedAt)) return undefined;
  if (status?.ready === true) return 0;
  const ranSeconds = Math.max(0, now - startedAt) / 1000;
  // Both delays count from the container's start, but the readiness probe waits for the startup probe.
  const startup = status?.started === true ? 0 : secondsToPass(startupProbe, ranSeconds);
  return Math.ceil(startup + secondsToPass(readinessProbe, ranSeconds + startup));
}

/** The defaults are Kubernetes'. */
function secondsToPass(probe: ProbeTimes | undefined, ranSeconds: number): number {
  if (probe === undefined) return 0;
  const { initialDelaySeconds = 0, periodSeconds = 10, successThreshold = 1 } = probe;
  return Math.max(0, initialDelaySeconds - ranSeconds) + periodSeconds * successThreshold;
}
