/** The layouts that the tests adopt. Their names and results are the table in docs/adopt.md. */
import type { Row } from "./by-row.ts";

type Rows = Readonly<Record<string, Row>>;

/** Locations of the data and the WAL. */
export const places: Rows = {
  "data and log side by side (`--wal-dir`)": {
    ...{ data: "/data/k8s/etcd/data", flags: ["--wal-dir=/data/k8s/etcd/wal"], binaries: "/opt/k8s/bin" },
    saidBy: ["paths.data", "paths.wal-dir"],
  },
  "the log on a disk of its own": {
    ...{ prepare: "mkdir /wal", flags: ["--wal-dir=/wal/etcd"], saidBy: ["paths.wal-dir"] },
  },
  "a data directory that is a link": {
    ...{ prepare: "rmdir /var/lib/etcd; mkdir /data; ln -s /data /var/lib/etcd", saidBy: ["paths.data"] },
  },
  "a data directory below a link": {
    data: "/srv/etcd/data",
    prepare: "rm -r /srv/etcd; mkdir -p /data/data; ln -s /data /srv/etcd",
    saidBy: ["paths.data"],
  },
  "a data directory that nobody named (`default.etcd`)": {
    ...{ data: "", service: ["WorkingDirectory=/srv"], saidBy: ["paths.data"] },
  },
  "everything below `/opt/etcd` (`bin`, `cfg`, `data`, `ssl`)": {
    ...{ binaries: "/opt/etcd/bin", certificates: "/opt/etcd/ssl", data: "/opt/etcd/data" },
    ...{ flagsIn: "configuration file", configuration: "/opt/etcd/cfg/etcd.yaml" },
    saidBy: ["paths.data", "paths.certificates", "paths.binaries"],
  },
  "data below `/tmp` or `/var/tmp`": { data: "/var/tmp/etcd", saidBy: ["paths.data"] },
  "data below `/home`": { data: "/home/etcd/data", saidBy: ["paths.data"] },
};

/** Ways to start etcd. */
export const starts: Rows = {
  "a log file of etcd's own (`--log-outputs`)": {
    ...{ prepare: "mkdir /var/log/etcd", flags: ["--log-outputs=/var/log/etcd/etcd.log"] },
    saidBy: ["etcd.settings.log-outputs"],
  },
  "a log file that systemd writes (`StandardOutput=append:`)": {
    ...{ service: ["StandardOutput=append:/var/log/etcd.log"], saidBy: [] },
  },
  "a unit of another name on each host": { unit: "my-NAME", saidBy: ["paths.unit"] },
  "a template unit (`etcd@main`)": { unit: "etcd@main", saidBy: ["service.unit"] },
  "variables in `/etc/default/etcd`, drop-ins, machine IDs for names": {
    ...{ flagsIn: "variables", names: "machine-id", units: "/usr/lib/systemd/system", binaries: "/usr/bin" },
    prepare: `mkdir -p /etc/systemd/system/etcd.service.d
printf '[Service]\\nEnvironment=ETCD_NAME=%%m ETCD_HEARTBEAT_INTERVAL=150\\n' > /etc/systemd/system/etcd.service.d/name.conf`,
    saidBy: ["etcd.settings.heartbeat-interval"],
  },
  "`bash -c`, variables and plain HTTP, as Patroni's users have it": {
    ...{ flagsIn: "variables", plain: true, command: '/bin/bash -c "GOMAXPROCS=$(nproc) ETCD"' },
    saidBy: ["tls", "service.environment"],
  },
  "hosts that were cloned, with the same machine ID": {
    ...{ prepare: "echo 5ca1ab1e5ca1ab1e5ca1ab1e5ca1ab1e > /etc/machine-id", saidBy: [] },
  },
};

const refused = "described and audited; not taken over (`E_ADOPT_KEEPER`)";

/** Files of an image with etcd: Debian's etcd is linked with the C library. */
const files = "/usr/local/bin/etcd /lib/x86_64-linux-gnu/libc.so.6 /lib64/ld-linux-x86-64.so.2";
const imported = (program: string): string => `tar --dereference -c ${files} | ${program} import - etcd:local`;
const run = "run --rm --name etcd --network host -v /var/lib/etcd:/var/lib/etcd -v /etc/kubernetes:/etc/kubernetes";
const box = "/srv/box";

/** Members whose unit does not run etcd directly on the host. */
export const containers: Rows = {
  "a root directory of their own (`RootDirectory=`)": {
    prepare: `mkdir -p ${box}/etc/kubernetes ${box}/var/lib/etcd; cp -r /etc/kubernetes/ssl ${box}/etc/kubernetes`,
    service: [`RootDirectory=${box}`, "BindReadOnlyPaths=/usr /lib /lib64 /run/systemd/notify"],
    ...{ saidBy: [], outcome: refused },
  },
  "a unit that runs podman": {
    ...{ prepare: imported("podman"), service: ["NotifyAccess=all"], saidBy: [], outcome: refused },
    command: `/usr/bin/podman ${run} localhost/etcd:local ETCD`,
  },
  "a unit that runs docker": {
    ...{ prepare: imported("docker"), service: ["Type=simple"], saidBy: [], outcome: refused },
    command: `/usr/bin/docker ${run} etcd:local ETCD`,
  },
};

/** Not built by `buildByRow`. */
export const staticPods = "static pods without kubeadm's certificates";
export const twoClusters = "two clusters on the same hosts, such as Kubernetes' main one and the one for events";

/** The URLs at which members are reached. */
export const urls: Rows = {
  "IPv6 addresses": { dials: "IPv6 addresses", saidBy: [] },
  "two client URLs, one of them on loopback": {
    ...{ flags: ["--listen-client-urls=https://ADDRESS:2379,https://127.0.0.1:2379"], saidBy: [] },
  },
  "host names with TLS, and a unit of `Type=simple`": { dials: "names", service: ["Type=simple"], saidBy: [] },
  "four members, each with four client URLs": {
    more: [{ name: "etcd-host3", address: "10.66.3.87" }],
    flags: [
      "--listen-client-urls=https://ADDRESS:2379,https://127.0.0.1:2379,https://ADDRESS:4001,https://127.0.0.1:4001",
      "--advertise-client-urls=https://ADDRESS:2379,https://ADDRESS:4001",
    ],
    saidBy: ["allow-even"],
  },
  "host names and plain HTTP, with the v2 API": {
    ...{
      plain: true,
      dials: "names",
      flags: ["--enable-v2=true"],
      flagsIn: "variables",
      saidBy: ["tls", "etcd.settings.enable-v2"],
    },
  },
};

/** Settings of etcd, and where they are set. */
export const settings: Rows = {
  "a configuration file (`--config-file`)": { flagsIn: "configuration file", saidBy: [] },
  "`--auto-tls` beside certificates, which etcd passes over": {
    ...{ flags: ["--auto-tls=true", "--peer-auto-tls=true"], saidBy: [] },
  },
  "a discovery URL that is left from the start": {
    ...{ later: "s,--initial-cluster=[^ ]*,--discovery=https://discovery.example/0,", saidBy: [] },
  },
  "a configuration file below `/root`, listeners on every address, and one for metrics": {
    ...{ flagsIn: "configuration file", configuration: "/root/etcd/etcd.yaml" },
    flags: [
      ...["--listen-client-urls=https://0.0.0.0:2379", "--listen-peer-urls=https://0.0.0.0:2380"],
      "--listen-metrics-urls=http://0.0.0.0:2381",
    ],
    saidBy: ["members.client.listen", "metrics"],
  },
  "`enable-v2` in a configuration file, and certificates of an intermediate CA": {
    ...{ flagsIn: "configuration file", flags: ["--enable-v2=true"], intermediate: true },
    saidBy: ["etcd.settings.enable-v2"],
  },
  "DNS discovery that is left from the start (`--discovery-srv`), and clients without certificates": {
    later:
      "s,--initial-cluster=[^ ]*,--discovery-srv=discovery.example,; s, --trusted-ca-file=[^ ]*,,; s, --client-cert-auth=true,,",
    ...{ anyClient: true, saidBy: ["tls.clients"] },
  },
  "a proxy in the unit's environment": {
    service: ["Environment=HTTPS_PROXY=http://10.64.3.9:3128 NO_PROXY=10.64.3.7,10.64.3.8,10.66.3.86"],
    saidBy: [],
  },
};

/** Titles of the rows that are tested with several members. Those of a group vary different things, and share a cluster. */
export const withPeers: readonly (readonly string[])[] = [
  ["everything below `/opt/etcd` (`bin`, `cfg`, `data`, `ssl`)", "a proxy in the unit's environment"],
  [
    "a unit of another name on each host",
    "hosts that were cloned, with the same machine ID",
    "IPv6 addresses",
    "a discovery URL that is left from the start",
  ],
  [
    "host names with TLS, and a unit of `Type=simple`",
    "`enable-v2` in a configuration file, and certificates of an intermediate CA",
  ],
  ["four members, each with four client URLs", "`--auto-tls` beside certificates, which etcd passes over"],
];

export const rows: Rows = {
  ...{ ...places, ...starts, ...urls, ...settings },
  [twoClusters]: { outcome: "taken over one by one, and changed", saidBy: ["name", "service.unit"] },
  ...containers,
  [staticPods]: { outcome: refused, saidBy: [] },
};
