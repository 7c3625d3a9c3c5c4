/** One member is broken, and the others have a quorum. */
import { expect } from "vitest";
import { disastersOf } from "../disasters/disaster.ts";
import { valueOf } from "../disasters/known-content.ts";
import type { Cluster } from "../harness/cluster.ts";
import type { OwnUnits } from "../harness/drivers/own-units.ts";
import { damage, hostsOf, inPart } from "../disasters/recovering.ts";
import { tutorialHosts } from "./lab.ts";

const disaster = disastersOf(() => ({}), { hosts: [...tutorialHosts, { name: "etcd-host3", address: "10.64.3.9" }] });

async function expectRepaired(cluster: Cluster<OwnUnits>, finding: string): Promise<void> {
  expect((await cluster.must("recover", "--yes")).stdout.replaceAll(/\s+/g, " ")).toContain(finding);
  await cluster.place.clients.expectKept();
}

disaster(
  "the data of one member is wiped",
  "`recover` names it and rebuilds it; nothing is lost",
  async (cluster, place) => {
    await place.wipe([hostsOf(cluster)[0]]);
    await expectRepaired(cluster, "etcd-host0 has lost its data");
  },
);

disaster(
  "the database of one member is cut short",
  "`recover` names it and rebuilds it; nothing is lost",
  async (cluster) => {
    await damage(hostsOf(cluster)[1], "truncate -s 12288 snap/db");
    await expectRepaired(cluster, "etcd-host1 has a truncated database");
  },
);

disaster(
  "a bit flips in the database of one member",
  "`recover` finds it by its hash and rebuilds it; nothing is lost",
  async (cluster, place) => {
    const value = valueOf(place.clients.written[0]?.key ?? "");
    const flipped = (value.charCodeAt(0) ^ 0x80).toString(16);
    await damage(hostsOf(cluster)[2], `LC_ALL=C sed -i 's/${value}/\\x${flipped}${value.slice(1)}/g' snap/db`);
    await expectRepaired(cluster, "etcd-host2 has other data than the majority");
  },
);

disaster(
  "the write-ahead log of one member is torn",
  "`recover` names it and rebuilds it; nothing is lost",
  async (cluster, place) => {
    const position = `$(grep -abo -m1 ${valueOf(place.clients.written[3]?.key ?? "")} wal/*.wal | cut -d: -f1)`;
    await hostsOf(cluster)[0].must(`systemctl stop etcd; cd /var/lib/etcd/member; truncate -s ${position} wal/*.wal`);
    await expectRepaired(cluster, "etcd-host0 has a torn write-ahead log");
  },
);

disaster(
  "a learner hangs",
  "`recover` names it, removes it and adds it again; nothing is lost",
  async (cluster, place) => {
    const [, host] = hostsOf(cluster);
    await place.wipe([host]);
    // Remove, add, start, and then the boundary before the promotion.
    await place.operator.killedAt(7, "recover", "--yes");
    await host.must("systemctl kill -s STOP etcd");
    await expectRepaired(cluster, "etcd-host1 is a stuck learner");
  },
);

disaster(
  "one host is lost",
  "`recover` asks for another host, and then replaces the member; nothing is lost",
  async (cluster, place) => {
    await hostsOf(cluster)[2].powerLoss();
    await place.clients.write();
    expect(await inPart(cluster, "recover", "--yes")).toContain("Bring back the host of etcd-host2, or replace it");
    await place.rewrite({ members: ["etcd-host0", "etcd-host1", "etcd-host3"] });
    await expectRepaired(cluster, "etcd-host2 is a lost member");
  },
);
