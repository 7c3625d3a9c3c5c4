/** Who runs etcd. Each platform is a folder here, and a line in every-platform.ts. */
import type { Command, Remedy, Topic } from "../base/errors/remedy.ts";
import type { MemberSpec, SuppliedPair } from "../cluster-file/spec.ts";
import type { Site } from "./site.ts";

export interface Platform {
  /** As in JSON and bundles, such as "kubeadm". */
  readonly id: string;
  /** In a sentence, such as "a StatefulSet". */
  readonly name: string;
  /** What it sets up and changes itself, so that quorate only reads it. */
  readonly keeps?: readonly Kept[];
  /** The rules and checks of plans that change hosts. Without any, such plans are refused. */
  readonly plans?: Plans;
  /** It has its own way to repair members, so quorate only reads, and prints those steps. */
  readonly repairsItself?: true;
  /** It saves snapshots on a schedule, and has a command that restores one. */
  readonly takesSnapshots?: true;
  /** It starts a member again that has lost its data, which may then bootstrap an empty cluster. */
  readonly restartsWithoutData?: true;
  /** Its start script deletes the data of a member that the cluster of the other members does not know. */
  readonly deletesOtherData?: true;
  /** Each member's host has an API server of Kubernetes that depends on that member. */
  readonly hasControlPlane?: true;
  /** Some of its versions serve the metrics at this port, and only gRPC at the client port. */
  readonly httpPort?: number;
  /** Its clients compact the history, so etcd's own retention is no remedy. */
  readonly isCompactedByClients?: true;
  /** Where it keeps the certificates on a member's host. quorate then logs in with a copy of one of them. */
  readonly certificatesOf?: (member: Pick<MemberSpec, "paths">) => NodeCertificates;
  /** Whether the end of a container's log shows that its start script has not come to etcd yet. */
  readonly isInStartScript?: (lines: readonly string[]) => boolean;
  /** Whether the evidence shows that it runs these members. */
  recognizes(site: Site): boolean;
  /**
   * A remedy in its own way: smaller remedies, which are translated in their turn, or advice by hand.
   * @returns undefined where the way of plain etcd is right
   */
  translate(remedy: Remedy, site: Site): readonly Remedy[] | undefined;
  /** etcdctl as it runs there, for an operator who has named no endpoints. */
  readonly etcdctl?: (command: Command, site: Site) => Command | undefined;
}

/** "nodes" are the hosts, and which of them have a member. "clients" are the programs that use the cluster. */
export type Kept = "versions" | "settings" | "certificates" | "nodes" | "clients";

const partOf: Readonly<Record<Topic, Kept>> = {
  versions: "versions",
  "newer version": "versions",
  "unfinished upgrade": "versions",
  "unfinished downgrade": "versions",
  settings: "settings",
  certificates: "certificates",
  "wrong certificates": "certificates",
  "certificate files": "certificates",
  CA: "certificates",
  "shared CA": "certificates",
  nodes: "nodes",
  "unstarted member": "nodes",
  clients: "clients",
};

export const keeps = (platform: Platform, topic: Topic): boolean => platform.keeps?.includes(partOf[topic]) === true;

/**
 * installed: quorate writes the units, and installs etcd. static-pods: it only moves manifests and data. containers: it
 * only stops and starts them, and moves data on their volumes. units: the same for somebody else's units.
 */
export type Plans = "installed" | "static-pods" | "containers" | "units";

export interface NodeCertificates {
  readonly ca: string;
  readonly server: SuppliedPair;
  readonly peer: SuppliedPair;
  /** The platform logs in with it, and so does quorate. */
  readonly healthcheck: SuppliedPair;
  readonly apiServer: SuppliedPair;
}
