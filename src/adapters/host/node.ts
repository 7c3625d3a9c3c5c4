/** What a Kubernetes node has around its member. Types only. */

/** placed: in kubelet's folder. stopped: in the folder beside it, where quorate has put it. */
export type ManifestPlace = "placed" | "stopped" | "absent";

export interface NodeFact {
  /** That of etcd. */
  readonly manifest: ManifestPlace;
  readonly hasKubelet: boolean;
  /** When the member's data was created, and its marker written: milliseconds since the epoch, by the node's clock. */
  readonly dataSince: number | undefined;
  readonly markedAt: number | undefined;
  /** Its data is known to come from a snapshot. */
  readonly isRestored?: boolean;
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
