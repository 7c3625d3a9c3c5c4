/** Objects of the API server → manifests, without what the server and Helm have added. Pure. */
import type { Definition, ServiceManifest, SetManifest, Texts } from "./manifests.ts";

const ofTools = /^(?:(?:meta\.)?helm\.sh\/|kubectl\.kubernetes\.io\/|app\.kubernetes\.io\/(?:managed-by|version)$)/;

function withoutTools(texts: Texts = {}): Texts | undefined {
  const kept = Object.entries(texts).filter(([key]) => !ofTools.test(key));
  return kept.length === 0 ? undefined : Object.fromEntries(kept);
}

const metadataOf = ({ name, namespace, labels, annotations }: ServiceManifest["metadata"]): object => ({
  name,
  namespace,
  labels: withoutTools(labels),
  annotations: withoutTools(annotations),
});

/** @returns by the names of their files: the StatefulSet with this definition, and the Services of its pods */
export function manifestsOf(
  set: SetManifest,
  definition: Definition,
  services: readonly ServiceManifest[],
): Record<string, object> {
  const volumeClaimTemplates = set.spec.volumeClaimTemplates?.map(({ metadata, spec }) => ({ metadata, spec }));
  const manifests: Record<string, object> = {
    [`statefulset-${set.metadata.name}.yaml`]: {
      apiVersion: "apps/v1",
      kind: "StatefulSet",
      metadata: metadataOf(set.metadata),
      spec: { ...set.spec, ...definition, volumeClaimTemplates },
    },
  };
  const labels = definition.template.metadata?.labels ?? {};
  for (const { metadata, spec } of services) {
    const selector = Object.entries(spec.selector ?? {});
    if (selector.length === 0 || selector.some(([key, value]) => labels[key] !== value)) continue;
    const clusterIP = spec.clusterIP === "None" ? "None" : undefined;
    manifests[`service-${metadata.name}.yaml`] = {
      apiVersion: "v1",
      kind: "Service",
      metadata: metadataOf(metadata),
      spec: { ...spec, clusterIP, clusterIPs: undefined },
    };
  }
  return manifests;
}
