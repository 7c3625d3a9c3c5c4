/** What kubelet's liveness probe does to a member that is not responding, in a pod or a static pod. Pure. */
import type { StopEffect } from "../host.ts";

export interface LivenessProbe {
  readonly httpGet?: { readonly path?: string };
  readonly tcpSocket?: object;
  readonly periodSeconds?: number;
  readonly failureThreshold?: number;
}

export function effectsOfProbe(probe: LivenessProbe | undefined): StopEffect[] {
  // The kernel accepts a connection also for a frozen process.
  if (!probe || probe.tcpSocket) return [];
  // The first failure may come at once. The defaults are Kubernetes'.
  const seconds = ((probe.failureThreshold || 3) - 1) * (probe.periodSeconds || 10);
  const isLocal = /^\/livez|[?&]serializable=true/.test(probe.httpGet?.path ?? "");
  return [{ kind: "probe", seconds, mayNeedQuorum: !isLocal }];
}
