/** What a StatefulSet's controller does, as far as a repair must know it. Pure. */
import type { Pod, StatefulSet } from "./objects.ts";

/** etcd allows far fewer members; the limit keeps a StatefulSet of another program cheap. */
const mostReplicas = 32;

const revisionLabel = "controller-revision-hash";

/** Its pods as the controller would create them now, so that it takes such a pod for its own. */
export function podsOfSet({ metadata, spec, status }: StatefulSet): Pod[] {
  const { template, volumeClaimTemplates = [] } = spec;
  const owner = {
    apiVersion: "apps/v1",
    kind: "StatefulSet",
    name: metadata.name,
    uid: metadata.uid,
    controller: true,
  };
  return Array.from({ length: Math.min(spec.replicas ?? 1, mostReplicas) }, (_, index) => {
    const ordinal = (spec.ordinals?.start ?? 0) + index;
    const name = `${metadata.name}-${ordinal}`;
    const claims = volumeClaimTemplates.map(({ metadata: claim }) => ({
      name: claim.name,
      persistentVolumeClaim: { claimName: `${claim.name}-${name}` },
    }));
    const others = (template.spec.volumes ?? []).filter((volume) => !claims.some((one) => one.name === volume.name));
    const labels = {
      ...template.metadata?.labels,
      "statefulset.kubernetes.io/pod-name": name,
      "apps.kubernetes.io/pod-index": String(ordinal),
      [revisionLabel]: status?.updateRevision ?? "",
    };
    const namespace = metadata.namespace ?? "default";
    return {
      metadata: { ...template.metadata, name, namespace, labels, ownerReferences: [owner] },
      spec: { ...template.spec, hostname: name, subdomain: spec.serviceName ?? "", volumes: [...claims, ...others] },
    };
  });
}

const partitionOf = ({ spec }: StatefulSet): number => spec.updateStrategy?.rollingUpdate?.partition ?? 0;

/**
 * A pod that the controller creates only when those before it are ready.
 * @returns undefined for any other, and for one that would get an earlier template
 */
export function waitingPod(set: StatefulSet, present: readonly Pod[], name: string): Pod | undefined {
  const pods = podsOfSet(set);
  const index = pods.findIndex(({ metadata }) => metadata.name === name);
  const hasFirst = present.some(({ metadata }) => metadata.name === pods[0]?.metadata.name);
  const isHeldBack = index < partitionOf(set) && set.status?.currentRevision !== set.status?.updateRevision;
  return set.spec.podManagementPolicy === "Parallel" || !hasFirst || isHeldBack ? undefined : pods[index];
}

/** Whether the pod was made from the newest template that the controller has seen. */
export const isCurrent = ({ status }: StatefulSet, { metadata }: Pod): boolean =>
  status?.updateRevision !== undefined && metadata.labels?.[revisionLabel] === status.updateRevision;

/** Whether the controller is still to replace one of these pods. */
export function hasRollout(set: StatefulSet, present: readonly Pod[]): boolean {
  const newest = set.status?.updateRevision;
  if (newest === undefined || set.spec.updateStrategy?.type === "OnDelete") return false;
  const updated = podsOfSet(set).slice(partitionOf(set));
  return present.some(
    ({ metadata: { name, labels } }) =>
      updated.some((one) => one.metadata.name === name) && (labels?.[revisionLabel] ?? newest) !== newest,
  );
}
