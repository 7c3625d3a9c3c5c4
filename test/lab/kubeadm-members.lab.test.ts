/** Trouble with one member of a cluster of kubeadm, while clients use another node. The tests build on each other. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { needClients } from "../recovery/real-clients.ts";
import { isApiReady, untilApiReady } from "./by-kubeadm.ts";
import type { LabHost } from "./host.ts";
import { eventually, KubeadmCluster, loseData, manifests } from "./kubeadm-cluster.ts";
import { joinNode } from "./kubeadm-install.ts";
import { openWatch } from "./kubeadm-watch.ts";
import { said } from "./operator.ts";

let cluster: KubeadmCluster;

beforeAll(async () => {
  needClients();
  cluster = await KubeadmCluster.adopted();
}, 1_800_000);
afterAll(() => cluster?.lab.destroy());

const long = 1_800_000;
const names = ["etcd-host0", "etcd-host1", "etcd-host2"];

const idOf = async (node: LabHost) =>
  new RegExp(`^(\\w+), started, ${node.name},`, "m").exec(await cluster.etcdctl(node, "member", "list"))?.[1];

test(
  "a restart of all members never takes two API servers down",
  async () => {
    let isOver = false;
    const restarting = cluster.must("restart", ...names, "--yes").finally(() => (isOver = true));
    const counts = new Set<number>();
    while (!isOver) counts.add((await Promise.all(cluster.nodes.map(isApiReady))).filter(Boolean).length);
    await restarting;
    expect(Math.min(...counts)).toBe(2);
    await cluster.expectEverywhere([]);
  },
  long,
);

test(
  "a drill kills the leader, and kubelet brings it back",
  async () => {
    await cluster.must("drill", "--yes", "--name", "etcd");
    await cluster.expectEverywhere([]);
  },
  long,
);

test("defrag keeps a watch open", async () => {
  const watch = await openWatch(cluster.nodes[0]);
  await cluster.must("defrag", "--force", "--yes");
  await cluster.write("defragmented", cluster.nodes[2]);
  await eventually(watch.seen).toContain("defragmented");
});

test(
  "recover rebuilds a member whose data is lost, and a watch on another node misses nothing",
  async () => {
    const [first, second] = cluster.nodes;
    const watch = await openWatch(first);
    await loseData(second);
    await eventually(() => second.must("cat /var/log/pods/*_etcd-*/etcd/*.log")).toContain("member count is unequal");
    await cluster.write("meanwhile");
    await cluster.must("recover", "--yes");
    await cluster.expectEverywhere(["meanwhile"]);
    await cluster.write("rebuilt", second);
    await eventually(watch.seen).toEqual(expect.arrayContaining(["meanwhile", "rebuilt"]));
    expect(watch.isOpen()).toBe(true);
    expect(await cluster.voters(second)).toEqual(names);
  },
  long,
);

test(
  "recover rebuilds the node that joined last, whose member starts under its old ID without data",
  async () => {
    const [first, , third] = cluster.nodes;
    // A new leader would know nothing of its former log, and fill it again.
    await cluster.etcdctl(third, "move-leader", (await idOf(first)) ?? "");
    await loseData(third);
    await eventually(() => third.must("cat /var/log/pods/*_etcd-*/etcd/*.log")).toMatch(
      /is out of range|already been bootstrapped/,
    );
    const examined = said(await cluster.quorate("doctor", "--sample", "1"));
    expect(examined).toContain("without data");
    expect(examined).not.toContain("is damaged");
    await cluster.must("recover", "--yes");
    await cluster.expectEverywhere([]);
    expect(await cluster.voters(third)).toEqual(names);
  },
  long,
);

test(
  "a member that lost its data after an upgrade founds a cluster, and recover brings it back",
  async () => {
    const [, , third] = cluster.nodes;
    await third.must("kubeadm upgrade node", { timeout: long });
    expect(await cluster.must("plan")).toContain("Nothing to do");
    await loseData(third);
    await eventually(() => cluster.voters(third)).toEqual([third.name]);
    const status = await cluster.quorate("status");
    expect(status.stdout, said(status)).toContain("bootstrapped an empty cluster");
    // Its API server has written to that cluster.
    expect(said(await cluster.quorate("recover", "--yes"))).toContain("E_NOT_CONFIRMED");
    await cluster.must("recover", "--yes", "--name", "etcd");
    await cluster.expectEverywhere(["meanwhile", "rebuilt"]);
    expect(await cluster.voters(third)).toEqual(names);
  },
  long,
);

test(
  "rebuild gives the first node a new member, although its manifest names only itself",
  async () => {
    const [first, second] = cluster.nodes;
    const before = await idOf(first);
    await cluster.etcdctl(first, "move-leader", (await idOf(second)) ?? "");
    await loseData(first);
    await eventually(() => first.must("ls /var/lib/etcd")).toContain("member");
    await cluster.must("rebuild", first.name, "--yes", "--name", "etcd");
    const rebuilt = await idOf(first);
    await cluster.expectEverywhere([]);
    await cluster.must("rebuild", first.name, "--force", "--yes");
    expect(new Set([before, rebuilt, await idOf(first)]).size).toBe(3);
    await cluster.expectEverywhere([]);
  },
  long,
);

test(
  "a second manifest is refused before anything is stopped",
  async () => {
    const [, second] = cluster.nodes;
    await second.must(`cp ${manifests}/etcd.yaml ${manifests}/etcd.yaml.bak`);
    const refused = await cluster.quorate("restart", second.name, "--yes");
    expect(said(refused)).toContain("E_STATIC_POD");
    expect(refused.code).toBe(1);
    await second.must(`rm ${manifests}/etcd.yaml.bak`);
    await untilApiReady(cluster.nodes);
  },
  long,
);

test(
  "the stale member of a node that is gone is removed on request, and the node joins again",
  async () => {
    const [first, , third] = cluster.nodes;
    await third.powerLoss();
    expect(said(await cluster.quorate("plan")).replace(/\s+/g, " ")).toContain("quorate up --remove etcd-host2");
    await cluster.must("up", "--remove", third.name, "--yes");
    expect(await cluster.voters()).toEqual(names.slice(0, 2));
    await third.boot();
    await third.must("kubeadm reset --force", { timeout: long });
    await cluster.kubectl(`delete node ${third.name}`);
    await joinNode(third, first);
    await cluster.must("up", "--yes");
    expect(await cluster.voters()).toEqual(names);
    await cluster.expectEverywhere(["meanwhile", "rebuilt"]);
  },
  long,
);

test(
  "afterwards the nodes reboot, and kubeadm renews and upgrades",
  () => cluster.expectKubeadmStillWorks([cluster.nodes[0]]),
  long,
);
