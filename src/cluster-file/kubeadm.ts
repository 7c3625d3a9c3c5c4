/**
 * `hosts: kubeadm`: the members are kubeadm's static pods. This is what reading such a file needs; the rest is in
 * platforms/kubeadm.
 */
import { join } from "node:path";
import { byHand, command, withBlank } from "../base/errors/advice.ts";
import type { ByHand, Command, Topic } from "../base/errors/remedy.ts";

export const kubeadmPaths = {
  manifest: "/etc/kubernetes/manifests/etcd.yaml",
  certificates: "/etc/kubernetes/pki/etcd",
} as const;

/** The folder of the operator's records with the copy of a node's client certificate. */
export const nodeLoginFolder = (stateDir: string): string => join(stateDir, "pki", "node-login");

export const nodeLoginFiles = { ca: "ca.pem", cert: "client.pem", key: "client-key.pem" } as const;

export const kubeadmCommand = (...args: readonly string[]): Command => command("kubeadm", ...args);

/** How kubeadm changes what the cluster file cannot set. */
export const kubeadmWays: Readonly<Record<"versions" | "certificates" | "settings", ByHand>> = {
  versions: byHand`on the first node run ${kubeadmCommand("upgrade", "plan")} and ${withBlank(kubeadmCommand("upgrade", "apply", "VERSION"))}, then ${kubeadmCommand("upgrade", "node")} on each of the others`,
  certificates: byHand`on each node run ${kubeadmCommand("certs", "renew", "all")}, and restart the other pods of its control plane; etcd reads new certificates at once`,
  // The manifest comes first: the ConfigMap cannot be changed while etcd is down or full.
  settings: byHand`edit ${kubeadmPaths.manifest} on one node after the other, and repeat the change under \`etcd.local\` with ${command("kubectl", "-n", "kube-system", "edit", "configmap", "kubeadm-config")}, so that an upgrade keeps it`,
};

export const keptByKubeadm = (topic: Topic): string => `kubeadm keeps the ${topic} of this cluster`;
