/** Members as Debian's package runs them, with their settings in /etc/default/etcd. */
import { join } from "node:path";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { must } from "./execute.ts";
import type { LabHost } from "./host.ts";

const unit = `[Service]
Environment=ETCD_NAME=%H
Environment=ETCD_DATA_DIR=/var/lib/etcd/default
EnvironmentFile=-/etc/default/etcd
Type=notify
ExecStart=/usr/bin/etcd
Restart=on-abnormal

[Install]
WantedBy=multi-user.target
`;

export async function installPackage(host: LabHost, version: string): Promise<void> {
  const programs = ["etcd", "etcdctl"].map((name) => join(etcdFolder(version), name));
  await must(["cp", ...programs, join(host.root, "usr/bin")]);
  await host.must(`cat > /etc/systemd/system/etcd.service <<END\n${unit}END\nsystemctl enable etcd`);
}

/** Writes the settings of one cluster of these hosts, and restarts its members without waiting for them. */
export async function configure(hosts: readonly LabHost[], peerScheme = "http"): Promise<void> {
  const peerUrl = ({ address }: LabHost): string => `${peerScheme}://${address}:2380`;
  for (const host of hosts) {
    await host.must(`cat > /etc/default/etcd <<END
ETCD_LISTEN_PEER_URLS=${peerUrl(host)}
ETCD_INITIAL_ADVERTISE_PEER_URLS=${peerUrl(host)}
ETCD_PEER_AUTO_TLS=${peerScheme === "https"}
ETCD_LISTEN_CLIENT_URLS=http://${host.address}:2379,http://127.0.0.1:2379
ETCD_ADVERTISE_CLIENT_URLS=http://${host.address}:2379
ETCD_INITIAL_CLUSTER=${hosts.map((one) => `${one.name}=${peerUrl(one)}`).join()}
END
systemctl stop etcd`);
  }
  await Promise.all(hosts.map((host) => host.must("systemctl start --no-block etcd")));
}
