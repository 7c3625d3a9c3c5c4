/** Which pods of etcd are kubeadm's, and why others are not adopted. Pure. */
import { posix } from "node:path";
import type { ProcessFact, Reachable } from "../../../adapters/host/host.ts";
import { kubeadmPaths } from "../../../cluster-file/kubeadm.ts";
import { staticPodOf } from "../../../engine/observe/static-pod.ts";
import { valueOf, type DiscoveredMember } from "./discovered-member.ts";

/** The `data-dir` of each. */
export interface RancherData {
  readonly k3s: string;
  readonly rke2: string;
}

export const usualRancherData: RancherData = { k3s: "/var/lib/rancher/k3s", rke2: "/var/lib/rancher/rke2" };

export const etcdDataIn = (dataDir: string): string => posix.join(dataDir, "server/db/etcd");

/** k3s runs etcd inside its own process, so only its data shows it. */
export const k3sData: string = etcdDataIn(usualRancherData.k3s);

/** The UID of a static pod has no dashes. */
export const isStaticPod = ({ controlGroup }: ProcessFact): boolean => /kubepods.*pod[0-9a-f]{32}/.test(controlGroup);

/** The manifest that runs etcd: that with kubeadm's file name, or else the first. */
export function manifestOn({ staticPods = {} }: Pick<Reachable, "staticPods">): string | undefined {
  const paths = Object.keys(staticPods).filter((path) => staticPodOf(staticPods[path] ?? "") !== undefined);
  return paths.find((path) => posix.basename(path) === posix.basename(kubeadmPaths.manifest)) ?? paths[0];
}

/** The folder with kubeadm's certificates; undefined when the member is not laid out as kubeadm does it. */
export function kubeadmCertificates({
  supervisor,
  flags,
}: Pick<DiscoveredMember, "supervisor" | "flags">): string | undefined {
  if (supervisor.kind !== "static-pod" || supervisor.path.startsWith("/var/lib/rancher/")) return undefined;
  const folder = posix.dirname(valueOf(flags, "trusted-ca-file") ?? "");
  const files = { "trusted-ca-file": "ca.crt", "cert-file": "server.crt", "peer-cert-file": "peer.crt" };
  const fits = Object.entries(files).every(([flag, name]) => valueOf(flags, flag) === posix.join(folder, name));
  return fits ? folder : undefined;
}

export const stillWorks: string =
  "`status`, `doctor`, `backup`, `defrag` and `serve` still work, with --endpoints and the certificates that etcdctl needs there";

/** Why a pod that is not kubeadm's cannot be adopted; undefined for kubeadm's, and for what is no pod. */
export function podRefusal(member: Pick<DiscoveredMember, "supervisor" | "node" | "process">): string | undefined {
  const { supervisor, process } = member;
  if (supervisor.kind !== "static-pod" || member.node !== undefined) return undefined;
  if (supervisor.path.startsWith("/var/lib/rancher/rke2/"))
    return "RKE2 owns this etcd: it rewrites the manifest at each start, and manages members and restores itself";
  if (process !== undefined && !isStaticPod(process))
    return "it runs in a pod of the cluster, so an operator or a StatefulSet owns it, and would undo quorate's changes";
  return "kubelet starts it from a static pod that kubeadm did not write: its certificates are not ca.crt, server.crt, peer.crt and healthcheck-client.crt in one directory";
}
