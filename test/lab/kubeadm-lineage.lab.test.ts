/**
 * Nodes of kubeadm that serve other data than they had. The tests build on each other, and end with one node.
 * @module-tag control-plane
 */
import { readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "vitest";
import { testOn } from "../harness/fixture.ts";
import { parse } from "yaml";
import { needClients } from "../recovery/real-clients.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { untilApiReady } from "./by-kubeadm.ts";
import type { Cluster } from "../harness/cluster.ts";
import { eventually, StaticPods, loseData, manifests, pidsOf } from "../harness/drivers/static-pods.ts";
import { said } from "../support/ended.ts";

needClients();
const test = testOn(() => StaticPods.adopted());

const timeout = 1_800_000;
const text = async (cluster: Cluster, ...args: string[]): Promise<string> =>
  said(await cluster.run(...args)).replaceAll(/\s+/g, " ");
const isServing = async (place: StaticPods): Promise<boolean> =>
  (await place.ask(place.nodes[0], "endpoint", "health", "-w", "json")).includes('"health":true');

test(
  "nodes that boot again after a recovery make the cluster degraded, and one command repairs both",
  { timeout },
  async ({ cluster, place }) => {
    const [first, ...others] = place.nodes;
    await place.create("kept");
    await Promise.all(others.map((node) => node.powerLoss()));
    await cluster.run("recover", "--yes", "--name", "etcd", ...others.flatMap(({ name }) => ["--gone", name]));
    expect(await place.voters()).toEqual([first.name]);
    await Promise.all(others.map((node) => node.boot()));
    for (const node of others)
      await eventually(() => node.must("cat /var/log/pods/*_etcd-*/etcd/*.log")).toContain("permanently removed");
    const examined = await text(cluster, "doctor", "--sample", "1");
    expect.soft(examined).toMatch(/^exit 3 .*from before a recovery.*quorate recover/);
    expect.soft(examined).not.toMatch(/is down|--move-aside|--replace-data/);
    await cluster.must("recover", "--yes", "--name", "etcd");
    await place.expectEverywhere(["kept"]);
  },
);

test(
  "the only node starts without its data: it is named, its backups do not count, and a restore brings the data back",
  { timeout },
  async ({ cluster, place }) => {
    const [first] = place.nodes;
    for (const node of place.nodes.slice(1)) {
      const id = new RegExp(`^(\\w+), started, ${node.name},`, "m").exec(await place.ask(first, "member", "list"));
      await eventually(async () => {
        await place.ask(first, "member", "remove", id?.[1] ?? "");
        return place.voters();
      }).not.toContain(node.name);
      await node.powerLoss();
    }
    const file = parse(await readFile(place.operator.file, "utf8")) as { members: Record<string, unknown> };
    const alone = {
      ...file,
      "allow-single": true,
      members: { [first.name]: file.members[first.name] },
      backup: { keep: { last: 2 } },
    };
    await writeFile(place.operator.file, JSON.stringify(alone));
    await cluster.must("up", "--yes", ...place.nodes.slice(1).flatMap(({ name }) => ["--remove", name]));
    await cluster.must("backup");
    await loseData(first);
    await eventually(() => isServing(place)).toBe(true);
    expect(await text(cluster, "status")).toMatch(/^exit 3 .*does not serve the data that it had/);
    expect(await text(cluster, "health")).toMatch(/^exit 3 /);
    for (let round = 0; round < 2; round += 1) expect(await text(cluster, "backup")).toMatch(/^exit 3 .*kube-system/);
    expect((await cluster.must("restore", "--yes")).stdout).toContain("Restore backup 0001-");
    expect(await place.kubectl("-n shop get configmaps -o name")).toContain("kept");
    await cluster.must("backup");
    await cluster.must("status");
  },
);

test(
  "a node that etcdutl has restored with its defaults is one member, and `up` gives it its peer URL",
  { timeout },
  async ({ cluster, place }) => {
    const [first] = place.nodes;
    const snapshot = join(place.lab.folder, "by-hand.db");
    const data = join(first.root, "var/lib/etcd");
    await place.ask(first, "snapshot", "save", snapshot);
    await first.powerLoss();
    await rm(data, { recursive: true });
    await place.lab.run([join(etcdFolder("3.5.30"), "etcdutl"), "snapshot", "restore", snapshot, "--data-dir", data]);
    await first.boot();
    await untilApiReady([first]);
    for (const verb of ["status", "doctor"]) {
      const printed = await text(cluster, verb);
      expect.soft(printed).toMatch(/^exit 3 .*http:\/\/localhost:2380.*member update/);
      expect.soft(printed).not.toContain("separate clusters");
    }
    expect(await text(cluster, "recover", "--dry-run")).toContain("update the peer URL");
    await cluster.must("up", "--yes");
    expect(await place.ask(first, "member", "list")).toContain(`https://${first.address}:2380`);
    await cluster.must("status");
  },
);

test(
  "data inside the container is named, and a restore is refused before anything stops",
  { timeout },
  async ({ cluster, place }) => {
    const [first] = place.nodes;
    await first.must(`sed -i 's#--data-dir=/var/lib/etcd#--data-dir=/var/lib/etcd-new#' ${manifests}/etcd.yaml`);
    await eventually(() => first.must("pgrep -ax etcd || :")).toContain("/var/lib/etcd-new");
    await eventually(() => isServing(place)).toBe(true);
    expect(await text(cluster, "status")).toMatch(/^exit 3 .*inside its container/);
    const before = await pidsOf(first);
    expect(await text(cluster, "restore", "--yes")).toMatch(/^exit 1 .*E_DATA_ELSEWHERE/);
    expect(await first.must(`ls ${manifests}`)).toContain("kube-apiserver.yaml");
    expect(before).toContain((await first.must("pgrep -x etcd")).trim());
  },
);
