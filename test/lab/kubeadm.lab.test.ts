/**
 * Three nodes of kubeadm are adopted, have trouble with one member at a time, and are given back. In this order.
 * @module-tag control-plane
 */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { eventually, loseData, manifests, pidsOf, StaticPods } from "../harness/drivers/static-pods.ts";
import { testOn } from "../harness/fixture.ts";
import { said } from "../support/ended.ts";
import { needClients } from "../recovery/real-clients.ts";
import { isApiReady, untilApiReady } from "./by-kubeadm.ts";
import type { LabHost } from "./host.ts";
import { joinNode } from "./kubeadm-install.ts";
import { openWatch } from "./kubeadm-watch.ts";

needClients();
const test = testOn(() => StaticPods.boot());
const timeout = 1_800_000;

const pidsIn = ({ nodes }: StaticPods) => Promise.all(nodes.map(pidsOf));

const idOf = async (place: StaticPods, node: LabHost) =>
  new RegExp(`^(\\w+), started, ${node.name},`, "m").exec(await place.ask(node, "member", "list"))?.[1];

test("adopt restarts nothing, and leaves the CA's key on the nodes", async ({ cluster, place }) => {
  const pids = await pidsIn(place);
  await cluster.must("adopt", `root@${place.nodes[1].address}`, "--yes");
  expect((await cluster.must("up", "--yes")).stdout).toContain("Nothing to do");
  expect(await pidsIn(place)).toEqual(pids);
  const [, line = ""] = (await place.nodes[0].must("sed -n '1p;5p' /etc/kubernetes/pki/etcd/ca.key")).split("\n");
  const files = readdirSync(place.operator.folder, { recursive: true, withFileTypes: true }).filter((one) =>
    one.isFile(),
  );
  expect(files.map(({ name }) => name)).toContain("client-key.pem");
  expect(files.filter((file) => readFileSync(join(file.parentPath, file.name), "utf8").includes(line))).toEqual([]);
});

test("a restart of all members never takes two API servers down", { timeout }, async ({ cluster, place }) => {
  let isOver = false;
  const restarting = cluster.must("restart", ...place.members, "--yes").finally(() => (isOver = true));
  const counts = new Set<number>();
  while (!isOver) counts.add((await Promise.all(place.nodes.map(isApiReady))).filter(Boolean).length);
  await restarting;
  expect(Math.min(...counts)).toBe(2);
  await place.expectEverywhere([]);
});

test("defrag keeps a watch open", async ({ cluster, place }) => {
  const watch = await openWatch(place.nodes[0]);
  await cluster.must("defrag", "--force", "--yes");
  await place.create("defragmented", place.nodes[2]);
  await eventually(watch.seen).toContain("defragmented");
});

test(
  "recover rebuilds a member whose data is lost, and a watch on another node misses nothing",
  { timeout },
  async ({ cluster, place }) => {
    const [first, second] = place.nodes;
    const watch = await openWatch(first);
    await loseData(second);
    await eventually(() => second.must("cat /var/log/pods/*_etcd-*/etcd/*.log")).toContain("member count is unequal");
    await place.create("meanwhile");
    await cluster.must("recover", "--yes");
    await place.expectEverywhere(["meanwhile"]);
    await place.create("rebuilt", second);
    await eventually(watch.seen).toEqual(expect.arrayContaining(["meanwhile", "rebuilt"]));
    expect(watch.isOpen()).toBe(true);
    expect(await place.voters(second)).toEqual(place.members);
  },
);

test(
  "recover rebuilds the node that joined last, whose member starts under its old ID without data",
  { timeout },
  async ({ cluster, place }) => {
    const [first, , third] = place.nodes;
    // A new leader would know nothing of its former log, and fill it again.
    await place.ask(third, "move-leader", (await idOf(place, first)) ?? "");
    await loseData(third);
    await eventually(() => third.must("cat /var/log/pods/*_etcd-*/etcd/*.log")).toMatch(
      /is out of range|already been bootstrapped/,
    );
    const examined = said(await cluster.run("doctor", "--sample", "1"));
    expect(examined).toContain("without data");
    expect(examined).not.toContain("is damaged");
    await cluster.must("recover", "--yes");
    await place.expectEverywhere([]);
    expect(await place.voters(third)).toEqual(place.members);
  },
);

test(
  "a member that lost its data after an upgrade founds a cluster, and recover brings it back",
  { timeout },
  async ({ cluster, place }) => {
    const [, , third] = place.nodes;
    await third.must("kubeadm upgrade node", { timeout });
    expect((await cluster.must("plan")).stdout).toContain("Nothing to do");
    await loseData(third);
    await eventually(() => place.voters(third)).toEqual([third.name]);
    const status = await cluster.run("status");
    expect(status.stdout, said(status)).toContain("bootstrapped an empty cluster");
    // Its API server has written to that cluster.
    expect(said(await cluster.run("recover", "--yes"))).toContain("E_NOT_CONFIRMED");
    await cluster.must("recover", "--yes", "--name", "etcd");
    await place.expectEverywhere(["meanwhile", "rebuilt"]);
    expect(await place.voters(third)).toEqual(place.members);
  },
);

test("a second manifest is refused before anything is stopped", { timeout }, async ({ cluster, place }) => {
  const [, second] = place.nodes;
  await second.must(`cp ${manifests}/etcd.yaml ${manifests}/etcd.yaml.bak`);
  const refused = await cluster.run("restart", second.name, "--yes");
  expect(said(refused)).toContain("E_STATIC_POD");
  expect(refused.code).toBe(1);
  await second.must(`rm ${manifests}/etcd.yaml.bak`);
  await untilApiReady(place.nodes);
});

test(
  "the stale member of a node that is gone is removed on request, and the node joins again",
  { timeout },
  async ({ cluster, place }) => {
    const [first, , third] = place.nodes;
    await third.powerLoss();
    expect(said(await cluster.run("plan")).replace(/\s+/g, " ")).toContain("quorate up --remove etcd-host2");
    await cluster.must("up", "--remove", third.name, "--yes");
    expect(await place.voters()).toEqual(place.members.slice(0, 2));
    await third.boot();
    await third.must("kubeadm reset --force", { timeout });
    await place.kubectl(`delete node ${third.name}`);
    await joinNode(third, first);
    await cluster.must("up", "--yes");
    expect(await place.voters()).toEqual(place.members);
    await place.expectEverywhere(["meanwhile", "rebuilt"]);
  },
);

test("afterwards the nodes reboot, and kubeadm renews and upgrades", { timeout }, ({ place }) =>
  place.expectKubeadmStillWorks([place.nodes[0]]),
);

test("destroy only gives the cluster back", async ({ cluster, place }) => {
  const pids = await pidsIn(place);
  await cluster.must("destroy", "--yes", "--name", "etcd");
  expect(await pidsIn(place)).toEqual(pids);
  await place.expectEverywhere(["meanwhile", "rebuilt"]);
  for (const node of place.nodes)
    expect(await node.must("ls -d /var/lib/quorate/* /opt/etcd /etc/kubernetes/*.stopped 2>/dev/null || :")).toBe("");
  for (const node of place.nodes) expect(await node.must("find /var/log/pods -name '.quorate*'")).toBe("");
});
