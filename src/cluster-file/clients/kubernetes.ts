/** kube-apiserver, started by hand or by kubeadm. */
import { stringify } from "yaml";
import type { ClientKind } from "./client-kind.ts";

const apiServer: Omit<ClientKind, "file" | "text"> = {
  // Not below `pki`, which `kubeadm reset` empties.
  hostDir: "/etc/kubernetes/etcd",
  user: "kube-apiserver-etcd-client",
  usesGateway: false,
  // It compacts, and asks for the members' status. etcd 3.5.30 allows both only to the role root.
  prefix: () => undefined,
};

export const kubeApiServer: ClientKind = {
  ...apiServer,
  file: "kube-apiserver.env",
  text({ endpoints, tls }) {
    const files = tls ? [`--etcd-cafile=${tls.ca}`, `--etcd-certfile=${tls.cert}`, `--etcd-keyfile=${tls.key}`] : [];
    return `KUBE_ETCD_ARGS="${[`--etcd-servers=${endpoints.join(",")}`, ...files].join(" ")}"\n`;
  },
};

export const kubeadm: ClientKind = {
  ...apiServer,
  file: "kubeadm.yaml",
  text({ spec: { consumers }, endpoints, tls }) {
    const configuration = {
      apiVersion: "kubeadm.k8s.io/v1beta4",
      kind: "ClusterConfiguration",
      etcd: { external: { endpoints, caFile: tls?.ca, certFile: tls?.cert, keyFile: tls?.key } },
      networking: { podSubnet: consumers.clusterCidr, serviceSubnet: consumers.serviceCidr },
    };
    return stringify(configuration, { version: "1.1" });
  },
};
