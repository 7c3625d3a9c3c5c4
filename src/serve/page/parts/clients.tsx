/** What is on the hosts of the clients that the cluster file lists. */
import type { ClusterState } from "../../web/protocol.ts";
import { date, relative } from "../format.ts";
import type { Word } from "../words.ts";
import { Card, Table } from "./layout.tsx";
import { Status } from "./status.tsx";

type Hosts = ClusterState["clientHosts"];

const words: Readonly<Record<NonNullable<Hosts>[number]["state"], Word>> = {
  ready: "ready",
  running: "running",
  "not-ready": "not ready",
  stopped: "stopped",
  "not-installed": "not installed",
  unknown: "unreachable",
};

const expiry = (at: number): string => `${relative(at)} (${date(at)})`;

export const Clients = ({ hosts }: { hosts: Hosts }) =>
  hosts && (
    <Card title="Clients">
      <Table
        rows={hosts}
        columns={{
          Name: ({ name }) => name,
          State: ({ state }) => <Status is={words[state]} />,
          Endpoints: ({ endpoints }) => endpoints && <code>{endpoints.join(" ")}</code>,
          "Certificate expires": ({ notAfter }) => notAfter && expiry(Date.parse(notAfter)),
        }}
      />
    </Card>
  );
