/** What the modules of a release were given when it was stored. A change here needs every release stored anew. */
import type { ClientRecord } from "../../src/adapters/records/ledger.ts";
import type * as kinds from "../../src/cluster-file/clients/every-kind.ts";
import type * as load from "../../src/cluster-file/load.ts";
import type { NotesByMember } from "../../src/cluster-file/start-script.ts";

export const notes: NotesByMember = {
  a: [
    { path: "/data/member_id", holds: "member-id" },
    { path: "/data/cluster_id", holds: "cluster-id", isDecimal: true },
  ],
  b: [{ path: "/data/started", holds: "nothing" }],
};

export const clients: ClientRecord[] = [
  {
    name: "kubeadm on cp1",
    endpoints: ["https://10.0.0.1:2379"],
    presumed: ["https://10.0.0.2:2379"],
    overrides: [["https://10.0.1.1:2379", "https://10.0.1.2:2379"]],
    cas: "0123456789ab+ba9876543210",
    certificate: { issuer: "0123456789ab", user: "k8s", names: ["cp1"], state: "due" },
  },
  { name: "flannel on n1", endpoints: [], presumed: [], overrides: [], cas: undefined, certificate: undefined },
];

export const project = {
  scope: "host",
  name: "shop",
  directories: ["/srv/shop"],
  files: ["compose.yaml"],
  services: ["etcd"],
};

export const hosts = "name: c\nmembers: { a: 10.0.0.1, b: 10.0.0.2, c: 10.0.0.3 }\n";

export const clusterFiles = {
  systemd: hosts,
  processes: "name: c\nhosts: local\nmembers: { a: 127.0.0.1, b: 127.0.0.1, c: 127.0.0.1 }\n",
  plaintext: `${hosts}tls: off\n`,
  "own paths": `${hosts}paths: { data: /srv/etcd, wal: /srv/wal }\n`,
  limits: `${hosts}service: { user: db, open-files: 100000, memory-max: 4294967296 }\n`,
  revocation: `${hosts}tls: { revocation: true }\n`,
};

export const fileWith = (text: string, version: string, settings = "{}"): string =>
  `${text}etcd: { version: ${version}, settings: ${settings} }\n`;

/** A cluster file with each version, two sets of settings, and both architectures. */
export const variantsOf = (base: string) =>
  ["3.4.23", "3.5.16", "3.5.30", "3.6.16", "3.7.3"].flatMap((version) =>
    ["{}", "{ snapshot-count: 5000, auto-compaction-retention: 1h }"].flatMap((settings) =>
      ["amd64", "arm64"].map((arch) => {
        return { title: `${version} ${arch} ${settings}`, text: fileWith(base, version, settings), version, arch };
      }),
    ),
  );

const withClients = `name: trial
members: { a: 10.0.0.1, b: 10.0.0.2, c: 10.0.0.3 }
clients:
  kubeadm: { hosts: [cp1] }
  kube-apiserver: { hosts: [cp2], unit: api, etcd-user: k8s }
  flannel: { hosts: [n1], host-dir: /srv/flannel }
`;

/** The names by which the records know the clients, where their files are, and the text of their settings. */
export function deliveredBy({ parseSpec }: typeof load, { settingsFileText }: typeof kinds): object[] {
  const spec = parseSpec(withClients, { file: "/srv/cluster.yaml" });
  const endpoints = spec.members.map(({ client }) => client.url);
  return (spec.clients ?? []).map(({ name, kind, unit, user, paths }) => {
    const text = settingsFileText(kind, { spec, endpoints, tls: paths, login: undefined, scope: undefined });
    return { name, unit, user, paths, text };
  });
}
