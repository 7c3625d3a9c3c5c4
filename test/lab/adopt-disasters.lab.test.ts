/** A disaster comes before quorate has changed anything: the members still have the units that they were built with. */
import { appendFile, rm } from "node:fs/promises";
import { expect, onTestFinished, test } from "vitest";
import { debian } from "../adopt/layouts.ts";
import { Cluster } from "../harness/cluster.ts";
import { OwnUnits } from "../harness/drivers/own-units.ts";
import { backUp } from "../disasters/restoring.ts";
import { recover } from "../disasters/recovering.ts";
import { oneOf } from "../support/matrix.ts";
import { trust } from "./adopt-each.ts";
import { buildByTutorial, tutorialCertificates } from "./by-hand.ts";
import { buildByLayout } from "./by-layout.ts";
import { buildByRow, type Row } from "./by-row.ts";
import { createLab } from "./lab.ts";
import { Operator } from "./operator.ts";

const byRow =
  (row: Row) =>
  async ({ lab, folder }: Operator) => {
    const names = lab.hosts.flatMap(({ name, address, ipv6 }) => (row.dials === "names" ? [name] : [address, ipv6]));
    await buildByRow(lab, row, await tutorialCertificates(folder, names, row.intermediate), "3.5.30");
    return trust;
  };

/** Each builds a cluster, and returns the flags that `adopt` needs for it. */
const builders = {
  async "the tutorial's steps"({ lab, folder }: Operator) {
    const addresses = lab.hosts.map(({ address }) => address);
    await buildByTutorial(lab, await tutorialCertificates(folder, addresses), "3.5.30");
    return trust;
  },
  async "Debian's package"({ lab }: Operator) {
    const certificates = async () => ({ ca: "", cert: "", key: "" });
    await buildByLayout(lab, { hosts: debian, certificates, version: "3.5.30" });
    return [];
  },
  "host names, a drop-in, a linked data directory and listeners on every address": byRow({
    ...{ dials: "names", flagsIn: "variables", units: "/usr/lib/systemd/system", saidBy: [] },
    flags: ["--listen-client-urls=https://0.0.0.0:2379", "--listen-peer-urls=https://0.0.0.0:2380"],
    prepare: `rmdir /var/lib/etcd; mkdir /data /etc/systemd/system/etcd.service.d; ln -s /data /var/lib/etcd
printf '[Service]\\nEnvironment=ETCD_HEARTBEAT_INTERVAL=150\\n' > /etc/systemd/system/etcd.service.d/pace.conf`,
  }),
  "IPv6, a configuration file, an intermediate CA and a separate log": byRow({
    ...{ dials: "IPv6 addresses", flagsIn: "configuration file", intermediate: true, saidBy: [] },
    ...{ prepare: "mkdir /wal", flags: ["--wal-dir=/wal/etcd"] },
  }),
};

const cells = Object.entries(builders).flatMap((builder, index) =>
  oneOf(index % 2 === 0 ? "restore" : "recover", ["restore", "recover"]).map((verb) => [verb, ...builder] as const),
);

test.each(cells)("%s after adopting a cluster with %s", async (verb, _, build) => {
  const lab = await createLab({ resolves: true });
  const cluster = new Cluster(await OwnUnits.of(lab));
  onTestFinished(() => {
    cluster.place.clients.stop();
    return lab.destroy();
  });
  const { operator, clients } = cluster.place;
  await rm(operator.file);
  await cluster.must("adopt", "10.64.3.7", "--ssh-user", "root", "--name", "lab", ...(await build(operator)), "--yes");
  await appendFile(operator.file, `release: { sources: [given], from: ${operator.etcd} }\n`);
  await clients.start();
  const promised = verb === "restore" ? await backUp(cluster) : Infinity;
  await cluster.place.wipe([lab.host("etcd-host1")]);
  await clients.write();
  await cluster.place.wipe([lab.host("etcd-host2")]);
  await cluster.must(...(verb === "restore" ? ["restore", "--yes"] : [...recover, "--keep-uncommitted"]));
  await lab.host("etcd-host0").reboot();
  await clients.write();
  // Without a quorum, only its peer port shows that the first member has started.
  await Promise.all(lab.hosts.map((host) => host.must("systemctl stop etcd")));
  await cluster.must("up", "--yes");
  await clients.expectKept(promised);
  expect((await cluster.must("plan")).stdout).toContain("Nothing to do");
});
