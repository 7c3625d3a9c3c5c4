/** Repairs on three nodes of kubeadm, without a cluster file. etcdctl, kubectl and the nodes' files judge. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { needClients } from "../recovery/real-clients.ts";
import { harm } from "../harness/harms.ts";
import { staticPods } from "./fault-places.ts";
import type { LabHost } from "./host.ts";
import { KubeadmCluster, loseData } from "./kubeadm-cluster.ts";
import { OnTheHost } from "./on-the-host.ts";
import { slowlyUntil } from "./place.ts";

needClients();

let cluster: KubeadmCluster;
const written: string[] = [];

beforeAll(async () => {
  cluster = await KubeadmCluster.boot();
}, 1_800_000);
afterAll(() => cluster?.lab.destroy());

const fix = ["doctor", "--sample", "0.5", "--fix", "--yes", "--name", "etcd"];

const digestsOf = (node: LabHost): Promise<string> =>
  node.must("find /etc/kubernetes -type f -printf '%m %u:%g ' -exec sha256sum {} ';' | sort -k 4");

async function write(name: string): Promise<void> {
  await cluster.write(name);
  written.push(name);
}

function untilLogged(node: LabHost, text: string): Promise<void> {
  const isLogged = `grep -rq '${text}' /var/log/pods/kube-system_etcd-*`;
  return slowlyUntil(`etcd to log "${text}"`, async () => (await node.exec(isLogged)).code === 0);
}

async function expectRepaired(harmAndRepair: () => Promise<void>): Promise<void> {
  const { nodes } = cluster;
  const before = await Promise.all(nodes.map(digestsOf));
  await harmAndRepair();
  expect(await Promise.all(nodes.map(digestsOf))).toEqual(before);
  await cluster.expectEverywhere(written);
  for (const node of nodes) {
    expect(await cluster.voters(node)).toEqual(nodes.map(({ name }) => name));
    const keys = await cluster.etcdctl(node, "get", "/registry/configmaps/shop/", "--prefix", "--keys-only");
    expect(keys.split("\n")).toEqual(
      expect.arrayContaining(written.map((name) => `/registry/configmaps/shop/${name}`)),
    );
  }
}

test("a damaged database of a node that has joined is repaired on that node", async () => {
  const [, node] = cluster.nodes;
  const here = await OnTheHost.of(node);
  await write("before-damage");
  await expectRepaired(async () => {
    await harm(staticPods, "database overwritten", [node]);
    await untilLogged(node, "invalid database");
    await write("during-damage");
    await here.must(fix.join(" "));
  });
}, 900_000);

test("the first node, which has lost its data and bootstrapped an empty cluster, is repaired over ssh", async () => {
  const [first, , third] = cluster.nodes;
  // A new leader would know nothing of its former log. Only a leader accepts this request.
  const listed = (await cluster.etcdctl(third, "member", "list")).split("\n").map((line) => line.split(", "));
  await cluster.etcdctl(first, "move-leader", listed.find(([, , name]) => name === third.name)?.[0] ?? "");
  await write("before-loss");
  await expectRepaired(async () => {
    await loseData(first);
    // Its empty cluster has the IDs of the real one, so it crashes when the leader reaches it.
    await untilLogged(first, "is out of range");
    await cluster.must(...fix, ...cluster.nodes.flatMap(({ address }) => ["--ssh", `root@${address}`]));
  });
}, 900_000);
