/** The table of members. A phone leaves the minor columns to each member's own view. */
import type { JSX } from "preact";
import type { ClusterState, MemberState } from "../../web/protocol.ts";
import { bytes, duration, ifKnown } from "../format.ts";
import { linkTo } from "../route.ts";
import { t } from "../words.ts";
import { Card, Table } from "./layout.tsx";
import { freeDiskOf, healthOf, readinessOf, roleOf, Status } from "./status.tsx";

export const Members = ({ cluster }: { cluster: ClusterState }): JSX.Element => (
  <Card title="Members" look="members">
    <Table
      rows={cluster.members}
      minor={["Version", "Lag", "In use"]}
      columns={{
        Name: ({ name }) => <a href={linkTo(cluster.id, "members", name)}>{name}</a>,
        Health: (member) => <Status is={healthOf(member)} />,
        Role: (member) => t(roleOf(member)),
        ...(cluster.members.some(({ apiServer }) => apiServer) && {
          "API server": (member: MemberState) => <Status is={readinessOf(member)} />,
        }),
        Version: ({ version }) => version,
        Latency: ({ latencyMs }) => ifKnown(latencyMs, duration),
        Lag: ({ lag }) => lag,
        "DB size": ({ dbBytes }) => bytes(dbBytes),
        "In use": ({ dbInUseBytes }) => bytes(dbInUseBytes),
        ...(cluster.withoutHosts === undefined && { "Free disk space": freeDiskOf }),
      }}
    />
  </Card>
);
