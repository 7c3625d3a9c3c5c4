/** Nodes of kubeadm that serve other data than they had. The tests build on each other, and end with one node. */
import { readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parse } from "yaml";
import { needClients } from "../recovery/real-clients.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { untilApiReady } from "./by-kubeadm.ts";
import type { LabHost } from "./host.ts";
import { eventually, KubeadmCluster, loseData, manifests, pidsOf } from "./kubeadm-cluster.ts";
import { said } from "./operator.ts";

let cluster: KubeadmCluster;
let first: LabHost;

beforeAll(async () => {
  needClients();
  cluster = await KubeadmCluster.adopted();
  [first] = cluster.nodes;
  await cluster.write("kept");
}, 1_800_000);
afterAll(() => cluster?.lab.destroy());

const long = 1_800_000;
const text = async (...args: string[]): Promise<string> => said(await cluster.quorate(...args)).replaceAll(/\s+/g, " ");
const isServing = async (): Promise<boolean> =>
  (await cluster.etcdctl(first, "endpoint", "health", "-w", "json")).includes('"health":true');

test(
  "nodes that boot again after a recovery make the cluster degraded, and one command repairs both",
  async () => {
    const [, ...others] = cluster.nodes;
    await Promise.all(others.map((node) => node.powerLoss()));
    await cluster.quorate("recover", "--yes", "--name", "etcd", ...others.flatMap(({ name }) => ["--gone", name]));
    expect(await cluster.voters()).toEqual([first.name]);
    await Promise.all(others.map((node) => node.boot()));
    for (const node of others)
      await eventually(() => node.must("cat /var/log/pods/*_etcd-*/etcd/*.log")).toContain("permanently removed");
    const examined = await text("doctor", "--sample", "1");
    expect.soft(examined).toMatch(/^exit 3 .*from before a recovery.*quorate recover/);
    expect.soft(examined).not.toMatch(/is down|--move-aside|--replace-data/);
    await cluster.must("recover", "--yes", "--name", "etcd");
    await cluster.expectEverywhere(["kept"]);
  },
  long,
);

test(
  "the only node starts without its data: it is named, its backups do not count, and a restore brings the data back",
  async () => {
    for (const node of cluster.nodes.slice(1)) {
      const id = new RegExp(`^(\\w+), started, ${node.name},`, "m").exec(
        await cluster.etcdctl(first, "member", "list"),
      );
      await eventually(async () => {
        await cluster.etcdctl(first, "member", "remove", id?.[1] ?? "");
        return cluster.voters();
      }).not.toContain(node.name);
      await node.powerLoss();
    }
    const file = parse(await readFile(cluster.operator.file, "utf8")) as { members: Record<string, unknown> };
    const alone = {
      ...file,
      "allow-single": true,
      members: { [first.name]: file.members[first.name] },
      backup: { keep: { last: 2 } },
    };
    await writeFile(cluster.operator.file, JSON.stringify(alone));
    await cluster.must("up", "--yes", ...cluster.nodes.slice(1).flatMap(({ name }) => ["--remove", name]));
    await cluster.must("backup");
    await loseData(first);
    await eventually(isServing).toBe(true);
    expect(await text("status")).toMatch(/^exit 3 .*does not serve the data that it had/);
    expect(await text("health")).toMatch(/^exit 3 /);
    for (let round = 0; round < 2; round += 1) expect(await text("backup")).toMatch(/^exit 3 .*kube-system/);
    expect(await cluster.must("restore", "--yes")).toContain("Restore backup 0001-");
    expect(await cluster.kubectl("-n shop get configmaps -o name")).toContain("kept");
    await cluster.must("backup");
    await cluster.must("status");
  },
  long,
);

test(
  "a node that etcdutl has restored with its defaults is one member, and `up` gives it its peer URL",
  async () => {
    const snapshot = join(cluster.lab.folder, "by-hand.db");
    const data = join(first.root, "var/lib/etcd");
    await cluster.etcdctl(first, "snapshot", "save", snapshot);
    await first.powerLoss();
    await rm(data, { recursive: true });
    await cluster.lab.run([join(etcdFolder("3.5.30"), "etcdutl"), "snapshot", "restore", snapshot, "--data-dir", data]);
    await first.boot();
    await untilApiReady([first]);
    for (const verb of ["status", "doctor"]) {
      const printed = await text(verb);
      expect.soft(printed).toMatch(/^exit 3 .*http:\/\/localhost:2380.*member update/);
      expect.soft(printed).not.toContain("separate clusters");
    }
    expect(await text("recover", "--dry-run")).toContain("update the peer URL");
    await cluster.must("up", "--yes");
    expect(await cluster.etcdctl(first, "member", "list")).toContain(`https://${first.address}:2380`);
    await cluster.must("status");
  },
  long,
);

test(
  "data inside the container is named, and a restore is refused before anything stops",
  async () => {
    await first.must(`sed -i 's#--data-dir=/var/lib/etcd#--data-dir=/var/lib/etcd-new#' ${manifests}/etcd.yaml`);
    await eventually(() => first.must("pgrep -ax etcd || :")).toContain("/var/lib/etcd-new");
    await eventually(isServing).toBe(true);
    expect(await text("status")).toMatch(/^exit 3 .*inside its container/);
    const before = await pidsOf(first);
    expect(await text("restore", "--yes")).toMatch(/^exit 1 .*E_DATA_ELSEWHERE/);
    expect(await first.must(`ls ${manifests}`)).toContain("kube-apiserver.yaml");
    expect(before).toContain((await first.must("pgrep -x etcd")).trim());
  },
  long,
);
