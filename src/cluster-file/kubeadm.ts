/**
 * `hosts: kubeadm`: the members are kubeadm's static pods. kubeadm keeps their versions, settings, certificates and
 * nodes, so the cluster file has none of these.
 */
import { join } from "node:path";
import { QuorateError } from "../base/errors/errors.js";
import type { Connection } from "./connection.js";
import type { MemberSpec, Spec, SuppliedPair } from "./spec.js";

export const isKubeadm = (cluster: Connection | Pick<Spec, "service">): boolean =>
  "service" in cluster && cluster.service.kind === "static-pod";

export const kubeadmPaths = {
  manifest: "/etc/kubernetes/manifests/etcd.yaml",
  certificates: "/etc/kubernetes/pki/etcd",
} as const;

export interface NodeCertificates {
  readonly ca: string;
  readonly server: SuppliedPair;
  readonly peer: SuppliedPair;
  /** kubeadm logs in with it, and so does quorate. */
  readonly healthcheck: SuppliedPair;
  readonly apiServer: SuppliedPair;
}

/** Where kubeadm keeps the certificates of etcd and its clients on a node. */
export function nodeCertificates({ paths: { certificates } }: Pick<MemberSpec, "paths">): NodeCertificates {
  const pair = (name: string): SuppliedPair => ({
    cert: join(certificates, `${name}.crt`),
    key: join(certificates, `${name}.key`),
  });
  return {
    ca: join(certificates, "ca.crt"),
    server: pair("server"),
    peer: pair("peer"),
    healthcheck: pair("healthcheck-client"),
    apiServer: pair("../apiserver-etcd-client"),
  };
}

/** The folder of the operator's records with the copy of a node's client certificate. */
export const nodeLoginFolder = (stateDir: string): string => join(stateDir, "pki", "node-login");

export const nodeLoginFiles = { ca: "ca.pem", cert: "client.pem", key: "client-key.pem" } as const;

const kubeadmCommands = {
  versions:
    "on the first node run `kubeadm upgrade plan` and `kubeadm upgrade apply VERSION`, then `kubeadm upgrade node` on each of the others",
  certificates:
    "on each node run `kubeadm certs renew all`, and restart the other pods of its control plane; etcd reads new certificates at once",
  CA: "kubeadm has no command that replaces a CA or revokes a certificate; see https://kubernetes.io/docs/tasks/tls/manual-rotation-of-ca-certificates/",
  "certificate files":
    "they are on each node, and `kubeadm certs check-expiration` lists them there; `quorate export etcdctl` names quorate's copy of a login",
  clients:
    "kubeadm has set up the API servers, and `kubeadm certs renew apiserver-etcd-client` renews their certificate; for etcdctl, run `quorate export etcdctl`; give other programs a cluster of their own, since any client can read all Secrets",
  nodes:
    "add a node with `kubeadm join --control-plane`, and remove one with `kubeadm reset`; then correct `members` in the cluster file",
  // The manifest comes first: the ConfigMap cannot be changed while etcd is down or full.
  settings:
    "edit /etc/kubernetes/manifests/etcd.yaml on one node after the other, and repeat the change under `etcd.local` with `kubectl -n kube-system edit configmap kubeadm-config`, so that an upgrade keeps it",
} as const;

/** What kubeadm keeps, and quorate leaves alone. */
export type KubeadmTopic = keyof typeof kubeadmCommands;

export const kubeadmAdvice = (topic: KubeadmTopic): string => kubeadmCommands[topic];

/** @param change a clause such as "raise quota-backend-bytes" */
export const bySettingsOfKubeadm = (change: string): string => `${change}: ${kubeadmCommands.settings}`;

export const keptByKubeadm = (topic: KubeadmTopic): string => `kubeadm keeps the ${topic} of this cluster`;

/** @throws QuorateError E_KUBEADM for a cluster of kubeadm */
export function demandNotKubeadm(spec: Spec, topic: KubeadmTopic): void {
  if (isKubeadm(spec)) throw new QuorateError("E_KUBEADM", keptByKubeadm(topic), { next: kubeadmAdvice(topic) });
}
