/** flanneld with etcd as its store. It reads each of its flags from a variable too. */
import { posix } from "node:path";
import type { ClientKind } from "./client-kind.ts";

/** flannel joins its prefix and its keys as a path, which drops a doubled slash. */
export const keysBelow = (flannelPrefix: string): string => posix.join(flannelPrefix, "/");

export const flannel: ClientKind = {
  file: "flanneld.env",
  hostDir: "/etc/flannel/etcd",
  user: "flannel",
  usesGateway: false,
  prefix: ({ consumers }) => keysBelow(consumers.flannelPrefix),
  text({ spec: { consumers }, endpoints, tls }) {
    const variables = {
      FLANNELD_ETCD_ENDPOINTS: endpoints.join(","),
      FLANNELD_ETCD_PREFIX: consumers.flannelPrefix,
      ...(tls && { FLANNELD_ETCD_CAFILE: tls.ca, FLANNELD_ETCD_CERTFILE: tls.cert, FLANNELD_ETCD_KEYFILE: tls.key }),
      // The tutorial's names, for units that follow it.
      FLANNEL_ETCD_PREFIX: consumers.flannelPrefix,
      CLUSTER_CIDR: consumers.clusterCidr,
    };
    return Object.entries(variables)
      .map(([name, value]) => `${name}="${value.replace(/["\\$`]/g, "\\$&")}"\n`)
      .join("");
  },
};
