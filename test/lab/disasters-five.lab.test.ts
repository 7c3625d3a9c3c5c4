/** Only a cluster of five can lose its quorum and have two survivors. */
import { expect } from "vitest";
import { disastersOf } from "../disasters/disaster.ts";
import { hostsOf, recover } from "../disasters/recovering.ts";
import { tutorialHosts } from "./lab.ts";

const hosts = [
  ...tutorialHosts,
  ...[3, 4].map((index) => ({ name: `etcd-host${index}`, address: `10.64.3.1${index}` })),
];
const disaster = disastersOf(() => ({ members: hosts.map(({ name }) => name), version: "3.4.23" }), { hosts });

disaster(
  "three of five members are lost; a stale and a fresh one survive",
  "`recover` chooses the fresh one and explains why; nothing is lost",
  async (cluster, place) => {
    const [stale, fresh, third] = hostsOf(cluster);
    // Their data folders are mount points, as on hosts with a disk for etcd.
    for (const host of [fresh, stale]) await host.must("mount --bind /var/lib/etcd /var/lib/etcd");
    await stale.must("systemctl stop etcd");
    await place.wipe([third]);
    await place.clients.write();
    await place.wipe(place.lab.hosts.slice(3));
    await place.rewrite({ members: [stale.name, fresh.name, third.name] });
    const { stdout } = await cluster.must(...recover, "--keep-uncommitted");
    expect(stdout).toContain("etcd-host1 is ahead of etcd-host0");
    await place.clients.expectKept();
    expect(await stale.must("ls /var/lib/etcd/member.aside-*/snap")).toContain("db");
  },
);
