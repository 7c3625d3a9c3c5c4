/** What `quorate init --layout` writes: ordinary fields of the cluster file, so nothing else knows a layout. */
import { keysBelow } from "./clients/flannel.ts";
import type { Draft } from "./draft.ts";
import { grantText, prefixGrant } from "./grant.ts";
import type { ConsumersSpec } from "./spec.ts";

export type LayoutName = "tutorial";

export const layouts: Readonly<Record<LayoutName, Pick<Draft, "paths" | "service">>> = {
  tutorial: {
    paths: {
      data: "/var/lib/etcd",
      certificates: "/etc/etcd/ssl",
      links: {
        etcd: "/root/local/bin/etcd",
        etcdctl: "/root/local/bin/etcdctl",
        cert: "/etc/etcd/ssl/etcd.pem",
        key: "/etc/etcd/ssl/etcd-key.pem",
      },
      "ca-copy": "/etc/kubernetes/ssl/ca.pem",
    },
    service: { unit: "etcd" },
  },
};

/** The users for the certificates that a layout's other programs bring along. */
export const layoutUsers: Readonly<Record<LayoutName, (consumers: ConsumersSpec) => NonNullable<Draft["auth"]>>> = {
  tutorial: ({ flannelPrefix }) => ({
    roles: { flannel: [grantText(prefixGrant(keysBelow(flannelPrefix)))] },
    users: {
      // kube-apiserver has the first name up to the tutorial's edition for Kubernetes 1.14, and the second one after it.
      kubernetes: { roles: ["root"], certificate: "true" },
      "kubernetes-master": { roles: ["root"], certificate: "true" },
      flanneld: { roles: ["flannel"], certificate: "true" },
    },
  }),
};
