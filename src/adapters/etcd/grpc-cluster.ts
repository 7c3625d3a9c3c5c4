/** Implements Cluster over gRPC, with one connection per member. */
import type { Cluster, Member } from "./cluster.js";
import { memberAuth } from "./member-auth.js";
import { memberChanges } from "./member-changes.js";
import { memberState } from "./member-state.js";
import { metricsIn, readMetricsText } from "./metrics.js";
import { peerLinks } from "./peer-links.js";
import { openPeerProbe } from "./peer-probe.js";
import { Connection, type ConnectionOptions } from "./transport/connection.js";

export interface ClusterOptions extends Pick<ConnectionOptions, "tls" | "through" | "userLogin" | "timeouts"> {
  /** Certificate and CA for peer listeners; `tls` unless set. */
  readonly probe?: ConnectionOptions["tls"];
}

/** Does not connect yet: the first call to a member opens its connection. */
export function openCluster(options: ClusterOptions): Cluster {
  const members = new Map<string, { connection: Connection; member: Member }>();
  return {
    member(clientUrl) {
      let known = members.get(clientUrl);
      if (known === undefined) {
        const connection = new Connection(clientUrl, options);
        known = { connection, member: memberOf(connection, options) };
        members.set(clientUrl, known);
      }
      return known.member;
    },
    ...openPeerProbe({ tls: options.probe ?? options.tls, through: options.through }),
    peerLinks: (clientUrl, deadline) => peerLinks(clientUrl, options, deadline),
    async close() {
      await Promise.all([...members.values()].map(({ connection }) => connection.close()));
    },
  };
}

const memberOf = (connection: Connection, options: ClusterOptions): Member => ({
  ...memberState(connection),
  ...memberChanges(connection),
  async metrics(deadline) {
    const text = await readMetricsText(connection.address.url, options, deadline);
    return text === undefined ? undefined : metricsIn(text);
  },
  auth: memberAuth(connection),
  keys: async () => (await import("./keys/client.js")).keyClient(connection),
  v2Keys: async (deadline) => (await import("./v2/read-keys.js")).readV2Keys(connection.address.url, options, deadline),
});
