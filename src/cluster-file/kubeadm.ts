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
    "on each node run `kubeadm certs renew all`; etcd reads new certificates at once, and the API server after a restart of its pod",
  nodes:
    "add a node with `kubeadm join --control-plane`, and remove one with `kubeadm reset`; then correct `members` in the cluster file",
  settings:
    "change `etcd.local` with `kubectl -n kube-system edit configmap kubeadm-config`, then run `kubeadm upgrade node phase control-plane` on one node after the other",
} as const;

/** What kubeadm keeps, and quorate leaves alone. */
export type KubeadmTopic = keyof typeof kubeadmCommands;

export const kubeadmAdvice = (topic: KubeadmTopic): string => kubeadmCommands[topic];

export const keptByKubeadm = (topic: KubeadmTopic): string => `kubeadm keeps the ${topic} of this cluster`;

/** @throws QuorateError E_KUBEADM for a cluster of kubeadm */
export function demandNotKubeadm(spec: Spec, topic: KubeadmTopic): void {
  if (isKubeadm(spec)) throw new QuorateError("E_KUBEADM", keptByKubeadm(topic), { next: kubeadmAdvice(topic) });
}
