/** Clusters that were built by hand and broke before quorate came: adopted, repaired, and read by etcdctl. */
import { appendFile, readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { Cluster } from "../harness/cluster.ts";
import { OwnUnits } from "../harness/drivers/own-units.ts";
import { opensslCa, opensslLeaf } from "../pki/openssl.ts";
import { recover } from "../disasters/recovering.ts";
import { trust } from "./adopt-each.ts";
import { tutorialCertificates, type TutorialFiles } from "./by-hand.ts";
import { buildByRow, type Row } from "./by-row.ts";
import { said, type Ended } from "../support/ended.ts";
import { until } from "./execute.ts";
import type { LabHost } from "./host.ts";
import { createLab } from "./lab.ts";

let cluster: Cluster<OwnUnits>;
let files: TutorialFiles;
let hosts: readonly [LabHost, LabHost, LabHost];

beforeAll(async () => {
  const lab = await createLab();
  cluster = new Cluster(await OwnUnits.of(lab));
  hosts = [lab.host("etcd-host0"), lab.host("etcd-host1"), lab.host("etcd-host2")];
  const addresses = hosts.map(({ address }) => address);
  files = await tutorialCertificates(cluster.place.operator.folder, addresses);
});
afterAll(() => cluster.place.lab.destroy());

const onAll = (script: string): Promise<string[]> => Promise.all(hosts.map((host) => host.must(script)));
const stop = "systemctl kill -s KILL kv; systemctl stop kv";
const wipe = `${stop}; rm -rf /srv/kv/*`;
const words = (ended: Ended): string => said(ended).replace(/\s+/g, " ");

const etcdctl = (host: LabHost, ...args: readonly string[]): Promise<Ended> =>
  cluster.place.lab.run(
    [join(cluster.place.operator.etcd, "etcdctl"), ...trust, `--endpoints=https://${host.address}:2379`, ...args],
    {
      cwd: cluster.place.operator.folder,
    },
  );

/** A new cluster with a user, a folder and a unit of its own, and one key. Nothing is left of the one before. */
async function build({ prepare = "", ...row }: Partial<Row> = {}): Promise<void> {
  const remains = "/srv/kv* /var/lib/quorate /etc/kubernetes/ssl /etc/systemd/system/kv.service";
  await onAll(`${stop}; rm -rf ${remains}; id store || useradd --system store`);
  await rm(cluster.place.operator.file, { force: true });
  await rm(join(cluster.place.operator.folder, ".quorate"), { recursive: true, force: true });
  const own = { saidBy: [], unit: "kv", data: "/srv/kv", service: ["User=store"] };
  const owned = `${prepare}\nchown -R store: /srv/kv /etc/kubernetes/ssl/*`;
  await buildByRow(cluster.place.lab, { ...own, ...row, prepare: owned }, files, "3.5.30");
  expect((await etcdctl(hosts[0], "put", "/kept", "by hand")).code).toBe(0);
  await expectServed(hosts);
}

/** Each of these members has the key, takes a write, and runs as it was built. */
async function expectServed(serving: readonly LabHost[]): Promise<void> {
  for (const host of serving) {
    await until(`a write to ${host.name}`, 30_000, async () => (await etcdctl(host, "put", "/new", "1")).code === 0);
    expect((await etcdctl(host, "get", "/kept", "--print-value-only")).stdout).toBe("by hand\n");
    const process = "/proc/$(systemctl show -P MainPID kv)";
    const seen = await host.must(`stat -c %U ${process}; ls -l ${process}/fd`);
    expect(seen).toMatch(/^store\n[^]* \/srv\/kv\/member\/snap\/db\n/);
  }
  const { members } = JSON.parse((await etcdctl(hosts[0], "member", "list", "-w", "json")).stdout) as {
    members: { name: string; isLearner?: boolean }[];
  };
  const voters = members.filter(({ isLearner }) => isLearner !== true).map(({ name }) => name);
  expect(voters.toSorted()).toEqual(serving.map(({ name }) => name));
}

const adopting = ["adopt", "10.64.3.7", "--ssh-user", "root", "--name", "lab", "--unit", "kv", ...trust];

/** Adopts the cluster, and checks that no unit, process or file of a stopped member has changed. */
async function adopt(up: readonly LabHost[], ...more: readonly string[]): Promise<string> {
  const script = `systemctl cat kv; systemctl show -p MainPID,UnitFileState kv
systemctl is-active -q kv || find /srv/kv -printf '%p %s %T@ %u %m\\n' | sort`;
  const state = (): Promise<string[]> => Promise.all(up.map((host) => host.must(script)));
  const before = await state();
  const adopted = await cluster.must(...adopting, ...more, "--yes");
  expect(await state()).toEqual(before);
  await appendFile(
    cluster.place.operator.file,
    `release: { sources: [given], from: ${cluster.place.operator.etcd} }\n`,
  );
  return words(adopted);
}

async function expectRepaired(): Promise<void> {
  await expectServed(hosts);
  expect((await cluster.must("plan")).stdout).toContain("Nothing to do");
}

test("recovers a cluster without a quorum whose peers have a CA of their own, and keeps the CAs apart", async () => {
  const { folder } = cluster.place.operator;
  const peerCa = opensslCa(folder, "peer-ca", ["-days", "3650"]);
  const peer = opensslLeaf(folder, "peer-ca", "peer", { names: hosts.map(({ address }) => `IP:${address}`).join(",") });
  const paths = { "trusted-ca": peerCa.cert, cert: peer.cert, key: peer.key };
  const copies = Object.entries(paths).map(
    async ([name, path]) => `echo '${await readFile(path, "utf8")}' > /etc/kubernetes/ssl/peer-${name}.pem`,
  );
  await build({
    prepare: (await Promise.all(copies)).join("\n"),
    flags: Object.keys(paths).map((name) => `--peer-${name}-file=/etc/kubernetes/ssl/peer-${name}.pem`),
  });
  await Promise.all([hosts[1].must(wipe), hosts[2].must(wipe)]);

  const look = words(await cluster.must(...adopting, "--look"));
  expect(look).toContain("another CA for peers than for clients");
  expect(look).toContain("nothing is in /srv/kv");
  expect(await onAll("ls /var/lib | grep quorate; true")).toEqual(["", "", ""]);

  await adopt(hosts, "--ca-key", "ca-key.pem", "--peer-cacert", "peer-ca.pem", "--peer-ca-key", "peer-ca-key.pem");
  await cluster.must(...recover, "--keep-uncommitted");
  await expectRepaired();
  await cluster.must("certs", "renew", "--force", "--yes");

  // Without names, a certificate is accepted from any address, so only its CA decides.
  const askPeerPort = async (ca: string): Promise<string> => {
    const { cert, key } = opensslLeaf(folder, ca, "visitor");
    const script = `const read = require("node:fs").readFileSync;
const [url, ca, cert, key] = process.argv.slice(1);
require("node:https").get(url, { ca: read(ca), cert: read(cert), key: read(key) }, ({ statusCode }) => {
  console.log(statusCode);
  process.exit();
}).on("error", () => console.log("refused"));`;
    const url = `https://${hosts[1].address}:2380/members`;
    return (await cluster.place.lab.run([process.execPath, "-e", script, url, peerCa.cert, cert, key])).stdout.trim();
  };
  expect([await askPeerPort("peer-ca"), await askPeerPort("ca")]).toEqual(["200", "refused"]);
});

test("starts a stopped cluster with its own units, and rebuilds the member that has lost its data", async () => {
  await build({ flagsIn: "variables" });
  const unit = await hosts[0].must("systemctl cat kv");
  await Promise.all([hosts[0].must(stop), hosts[1].must(stop), hosts[2].must(wipe)]);
  const adopted = await adopt(hosts);
  expect(adopted).toContain("the member list is from the disk of");
  expect(adopted).toContain("version 3.5.30 is that of its binary");
  await cluster.must(...recover);
  await expectRepaired();
  expect(await hosts[0].must("systemctl cat kv")).toBe(unit);
});

test("restores a snapshot of etcdctl into a cluster that has lost all its data", async () => {
  await build({ flagsIn: "configuration file" });
  expect((await etcdctl(hosts[0], "snapshot", "save", "by-hand.db")).code).toBe(0);
  await onAll(wipe);
  expect(await adopt(hosts)).toContain("no disk has a member list");
  await cluster.must("restore", "--snapshot", "by-hand.db", "--yes");
  await expectRepaired();
});

test("continues from a stopped member when the other hosts are gone", async () => {
  await build();
  await Promise.all([hosts[0].must(stop), hosts[1].powerLoss(), hosts[2].powerLoss()]);
  const gone = ["--gone", "etcd-host1", "--gone", "etcd-host2"];
  expect(await adopt([hosts[0]], ...gone)).toContain("its host was not read");
  const recovered = await cluster.place.operator.quorate([...recover, ...gone, "--keep-uncommitted"]);
  // 3: the members of the two hosts are still missing.
  expect(recovered.code, said(recovered)).toBe(3);
  await expectServed([hosts[0]]);
});
