/** What quorate's own pods share. Each has one container, and admission may add others. Pure. */
import type { ContainerStatus, Pod } from "./objects.ts";

export const labels = { "app.kubernetes.io/managed-by": "quorate" };

/** The sidecar of a service mesh would keep the pod running after its work, and the pod needs no network. */
export const ownMetadata = {
  labels: { ...labels, "sidecar.istio.io/inject": "false", "kuma.io/sidecar-injection": "disabled" },
  annotations: {
    "sidecar.istio.io/inject": "false",
    "linkerd.io/inject": "disabled",
    "consul.hashicorp.com/connect-inject": "false",
  },
};

type OwnContainer = "helper" | "trial";

function stateIn({ status }: Pod, container: OwnContainer): NonNullable<ContainerStatus["state"]> {
  return status?.containerStatuses?.find(({ name }) => name === container)?.state ?? {};
}

export const isRunning = (pod: Pod, container: OwnContainer): boolean => stateIn(pod, container).running !== undefined;

export const hasSucceeded = (pod: Pod, container: OwnContainer): boolean =>
  pod.status?.phase === "Succeeded" || stateIn(pod, container).terminated?.exitCode === 0;

export function failureOf(pod: Pod, container: OwnContainer): string | undefined {
  if (hasSucceeded(pod, container)) return undefined;
  const { waiting, terminated } = stateIn(pod, container);
  if (pod.status?.phase === "Failed" || terminated !== undefined)
    return pod.status?.message ?? terminated?.reason ?? "it has failed";
  return /Err|Invalid|BackOff/.test(waiting?.reason ?? "") ? (waiting?.message ?? waiting?.reason) : undefined;
}
