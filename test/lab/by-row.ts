/** Builds clusters as people do with a systemd unit that they wrote. Each row is one common variation. */
import { mkdir } from "node:fs/promises";
import { dirname, join } from "node:path";
import { etcdFolder } from "../support/etcd-binaries.ts";
import type { TutorialFiles } from "./by-hand.ts";
import { must, until } from "./execute.ts";
import type { LabHost } from "./host.ts";
import type { Lab, LabOptions } from "./lab.ts";

export interface Row {
  /** Keys of the cluster file that describe the variation. */
  readonly saidBy: readonly string[];
  /** Result of `adopt`. Default: the cluster is adopted, changed, upgraded, and the upgrade undone. */
  readonly outcome?: string;
  /** --data-dir. Default: /var/lib/etcd. Empty: the flag is left out. */
  readonly data?: string;
  /** Additional flags, in which ADDRESS stands for the host's address. They replace default flags of the same name. */
  readonly flags?: readonly string[];
  /** Where the flags are written: on the command line, as variables in /etc/default/etcd, or in a YAML file. */
  readonly flagsIn?: "command line" | "variables" | "configuration file";
  /** Where that YAML file is. Default: /etc/etcd/etcd.yaml. */
  readonly configuration?: string;
  /** Folder of the certificates. Default: /etc/kubernetes/ssl. */
  readonly certificates?: string;
  /** An intermediate CA signs the certificates. Members and clients trust only the root CA. */
  readonly intermediate?: true;
  /** Shell commands to run before etcd is started. */
  readonly prepare?: string;
  /** Additional lines of the unit's section [Service]. */
  readonly service?: readonly string[];
  /** The unit's name, in which NAME stands for the member's name. Default: etcd. */
  readonly unit?: string;
  /** Folder of the unit. Default: /etc/systemd/system. */
  readonly units?: string;
  /** Folder of etcd's binary. Default: /usr/local/bin. */
  readonly binaries?: string;
  /** "machine-id": members are named after the machine ID, which is `%m` in a unit. Default: the hosts' names. */
  readonly names?: "machine-id";
  /** Ports for clients and peers. Default: 2379 and 2380. */
  readonly ports?: readonly [client: number, peer: number];
  /** Additional hosts besides the tutorial's three. */
  readonly more?: LabOptions["hosts"];
  /** Clients have no certificates. */
  readonly anyClient?: true;
  /** No TLS. */
  readonly plain?: boolean;
  /** What members and clients connect to. Default: IPv4 addresses. */
  readonly dials?: "names" | "IPv6 addresses";
  /** The unit's command, in which ETCD stands for etcd with its flags. */
  readonly command?: string;
  /** A sed script that changes the unit once the cluster has formed. The members are then restarted. */
  readonly later?: string;
}

const usualPorts = [2379, 2380] as const;
const usualCertificates = "/etc/kubernetes/ssl";

/** All members share one certificate. Resolves when all serve. */
export async function buildByRow(lab: Lab, row: Row, files: TutorialFiles, version: string): Promise<void> {
  const { binaries = "/usr/local/bin", certificates: ssl = usualCertificates } = row;
  const named = await Promise.all(
    lab.hosts.map(async (host) => {
      const name = row.names === undefined ? host.name : (await host.must("cat /etc/machine-id")).trim();
      const address = row.dials === "IPv6 addresses" ? `[${host.ipv6}]` : host.address;
      return { host, name, address, at: row.dials === "names" ? host.name : address };
    }),
  );
  for (const { root } of lab.hosts) {
    await Promise.all([binaries, ssl].map((path) => mkdir(join(root, path), { recursive: true })));
    // Another cluster may be running the same file, so it is replaced and not overwritten.
    await must(["cp", "--remove-destination", join(etcdFolder(version), "etcd"), join(root, binaries)]);
    await must(["cp", files.ca, files.cert, files.key, join(root, ssl)]);
  }
  const scheme = row.plain === true ? "http" : "https";
  const [client, peer] = row.ports ?? usualPorts;
  const cluster = named.map(({ name, at }) => `${name}=${scheme}://${at}:${peer}`).join(",");
  const all = async (script: (of: Named) => string): Promise<unknown> =>
    Promise.all(named.map((of) => of.host.must(script(of), { timeout: 60_000 })));
  await all((of) => `set -e\n${setupScript(row, of, cluster)}\n${startScript(row, of)}`);
  if (row.later !== undefined) await all((of) => `sed -i '${row.later}' ${unitFile(row, of)}\n${startScript(row, of)}`);
  // Units of `Type=simple` are active before etcd serves.
  const trust = row.plain === true ? [] : [`--cacert=${files.ca}`, `--cert=${files.cert}`, `--key=${files.key}`];
  const endpoints = `--endpoints=${named.map(({ at }) => `${scheme}://${at}:${client}`).join(",")}`;
  const health = [join(etcdFolder(version), "etcdctl"), ...trust, endpoints, "endpoint", "health"];
  await until("all members to serve", 60_000, async () => (await lab.run(health)).code === 0);
}

interface Named {
  readonly host: LabHost;
  readonly name: string;
  /** Address on which it listens. */
  readonly address: string;
  /** Address or name that others connect to. */
  readonly at: string;
}

const unitOf = ({ unit = "etcd" }: Row, { host }: Named): string => unit.replace("NAME", host.name);
const unitFile = (row: Row, of: Named): string =>
  `${row.units ?? "/etc/systemd/system"}/${unitOf(row, of).replace(/@.*/, "@")}.service`;

function flagsOf(
  { data = "/var/lib/etcd", flags = [], plain = false, ports = usualPorts, certificates: ssl = usualCertificates }: Row,
  { name, address, at }: Named,
): string[] {
  const scheme = plain ? "http" : "https";
  const [client, peer] = ports;
  const trust = [
    ...[`--cert-file=${ssl}/etcd.pem`, `--key-file=${ssl}/etcd-key.pem`, `--trusted-ca-file=${ssl}/ca.pem`],
    ...[`--peer-cert-file=${ssl}/etcd.pem`, `--peer-key-file=${ssl}/etcd-key.pem`],
    ...[`--peer-trusted-ca-file=${ssl}/ca.pem`, "--client-cert-auth=true", "--peer-client-cert-auth=true"],
  ];
  const own = flags.map((flag) => flag.replaceAll("ADDRESS", address));
  const usual = [
    ...[`--name=${name}`, ...(data === "" ? [] : [`--data-dir=${data}`]), "--snapshot-count=5000"],
    ...(plain ? [] : trust),
    ...[`--listen-peer-urls=${scheme}://${address}:${peer}`, `--initial-advertise-peer-urls=${scheme}://${at}:${peer}`],
    ...[`--listen-client-urls=${scheme}://${address}:${client}`, `--advertise-client-urls=${scheme}://${at}:${client}`],
  ];
  const nameOf = (flag: string): string => flag.replace(/=.*/, "");
  return [...usual.filter((flag) => !own.some((other) => nameOf(other) === nameOf(flag))), ...own];
}

function setupScript(row: Row, of: Named, cluster: string): string {
  const { data = "/var/lib/etcd", flagsIn = "command line", prepare = "", service = [], command = "ETCD" } = row;
  const { configuration = "/etc/etcd/etcd.yaml" } = row;
  const flags = [...flagsOf(row, of), `--initial-cluster=${cluster}`];
  const variables = flags.map((flag) => flag.replace(/^--([^=]+)/, (_, name: string) => variable(name)));
  const words = {
    "command line": flags.join(" "),
    variables: "",
    "configuration file": `--config-file=${configuration}`,
  }[flagsIn];
  return `
${data === "" ? "" : `mkdir -p ${data}`}
${prepare}
${flagsIn === "variables" ? file("/etc/default/etcd", variables) : ""}
${flagsIn === "configuration file" ? file(configuration, yamlOf(flags)) : ""}
${file(unitFile(row, of), [
  ...["[Unit]", "Description=etcd", "", "[Service]", "Type=notify"],
  ...(flagsIn === "variables" ? ["EnvironmentFile=-/etc/default/etcd"] : []),
  `ExecStart=${command.replace("ETCD", `${row.binaries ?? "/usr/local/bin"}/etcd ${words}`.trim())}`,
  ...["Restart=on-failure", ...service, "", "[Install]", "WantedBy=multi-user.target"],
])}`;
}

const variable = (flag: string): string => `ETCD_${flag.toUpperCase().replaceAll("-", "_")}`;

const file = (path: string, lines: readonly string[]): string =>
  `mkdir -p ${dirname(path)}\ncat > ${path} <<'END'\n${lines.join("\n")}\nEND`;

/** Like a file made from etcd's sample: most keys are there, but have no value. */
function yamlOf(flags: readonly string[]): string[] {
  const pairs = flags.map((flag) => /^--([^=]+)=(.*)$/.exec(flag)?.slice(1) ?? []) as [string, string][];
  const [peers, clients] = [pairs.filter(([name]) => isTls(name, "peer-")), pairs.filter(([name]) => isTls(name, ""))];
  const line = ([name, value]: [string, string]): string => `${name}: ${/^\w+$/.test(value) ? value : `'${value}'`}`;
  const section = (name: string, prefix: string, of: [string, string][]): string[] => [
    ...[`${name}:`, "  allowed-hostname:", "  auto-tls: true"],
    ...of.map(([flag, value]) => `  ${line([flag.replace(prefix, ""), value])}`),
  ];
  return [
    ...["cors:", "discovery:", "discovery-proxy:", "discovery-srv:", "debug: false", "proxy: 'off'", "log-outputs:"],
    ...pairs.filter((pair) => !peers.includes(pair) && !clients.includes(pair)).map(line),
    ...section("client-transport-security", "", clients),
    ...section("peer-transport-security", "peer-", peers),
  ];
}

const isTls = (name: string, prefix: string): boolean =>
  ["cert-file", "key-file", "trusted-ca-file", "client-cert-auth"].some((each) => name === `${prefix}${each}`);

function startScript(row: Row, of: Named): string {
  const unit = unitOf(row, of);
  return `
systemctl daemon-reload
systemctl enable ${unit}
systemctl restart --no-block ${unit}
for i in $(seq 300); do systemctl is-active -q ${unit} && exit 0; sleep 0.1; done
systemctl status ${unit}; journalctl -u ${unit} --no-pager -n 20; exit 1
`;
}
