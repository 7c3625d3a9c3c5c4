/** What `quorate init --layout` writes: ordinary fields of the cluster file, so nothing else knows a layout. */
import type { Draft } from "./draft.js";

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
