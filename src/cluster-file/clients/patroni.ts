/** The section `etcd3` of Patroni's configuration. */
import { stringify } from "yaml";
import type { ClientKind } from "./client-kind.ts";

export const patroni: ClientKind = {
  file: "patroni-etcd.yml",
  hostDir: "/etc/patroni/etcd",
  user: "patroni",
  usesGateway: true,
  prefix: (_, scope) => (scope === undefined ? "/service/" : `/service/${scope}/`),
  text({ endpoints, tls, login, scope }) {
    const etcd3 = {
      // `URL` would drop the ports 80 and 443, for which Patroni would then use 2379.
      hosts: endpoints.map((url) => url.replace(/^\w+:\/\//, "")),
      protocol: tls === undefined ? "http" : "https",
      cacert: tls?.ca,
      cert: tls?.cert,
      key: tls?.key,
      username: login?.user,
      password: login?.password,
    };
    // Patroni reads YAML 1.1, and takes some plain texts for other types than this library does.
    return stringify({ scope, etcd3 }, { defaultStringType: "QUOTE_DOUBLE", defaultKeyType: "PLAIN", lineWidth: 0 });
  },
};
