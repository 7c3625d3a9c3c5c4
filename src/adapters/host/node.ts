/** What a Kubernetes node has around its member. Types only. */
import type { DataAge } from "./in-place.ts";

/** placed: in kubelet's folder. stopped: in the folder beside it, where quorate has put it. */
export type ManifestPlace = "placed" | "stopped" | "absent";

export interface NodeFact extends DataAge {
  /** That of etcd. */
  readonly manifest: ManifestPlace;
  readonly hasKubelet: boolean;
  /** Empty on a node that has only etcd. */
  readonly controlPlane: readonly ControlPlaneFact[];
  /** Other files in kubelet's folder that describe a pod of the control plane. */
  readonly manifestCopies: readonly string[];
  readonly apiServer: ApiServerFact;
}

export interface ControlPlaneFact {
  /** Such as "kube-apiserver". */
  readonly program: string;
  readonly manifest: ManifestPlace;
  readonly runs: boolean;
}

export type ApiServerFact = { readonly ready: "yes" } | { readonly ready: "no" | "unknown"; readonly why: string };
