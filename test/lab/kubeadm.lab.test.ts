/** The short way through a cluster of kubeadm: adopt, back up, restore, recover, give back. They build on each other. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { needClients } from "../recovery/real-clients.ts";
import { harm } from "../harness/harms.ts";
import { staticPods } from "./fault-places.ts";
import { eventually, KubeadmCluster, manifestsOf, nameOnlyItself, pidsOf } from "./kubeadm-cluster.ts";
import { openWatch, resume } from "./kubeadm-watch.ts";

let cluster: KubeadmCluster;

beforeAll(async () => {
  needClients();
  cluster = await KubeadmCluster.boot();
}, 1_800_000);
afterAll(() => cluster?.lab.destroy());

const ofEach = (read: typeof pidsOf) => Promise.all(cluster.nodes.map(read));

test("adopt restarts nothing, and leaves the CA's key on the nodes", async () => {
  const pids = await ofEach(pidsOf);
  await cluster.must("adopt", `root@${cluster.nodes[1].address}`, "--yes");
  expect(await cluster.must("up", "--yes")).toContain("Nothing to do");
  expect(await ofEach(pidsOf)).toEqual(pids);
  const [, line = ""] = (await cluster.nodes[0].must("sed -n '1p;5p' /etc/kubernetes/pki/etcd/ca.key")).split("\n");
  const files = readdirSync(cluster.operator.folder, { recursive: true, withFileTypes: true }).filter((one) =>
    one.isFile(),
  );
  expect(files.map(({ name }) => name)).toContain("client-key.pem");
  expect(files.filter((file) => readFileSync(join(file.parentPath, file.name), "utf8").includes(line))).toEqual([]);
});

test("restore ends with every API server ready on the old data, and makes watchers list again", async () => {
  const before = await ofEach(manifestsOf);
  await cluster.write("kept");
  await cluster.must("backup");
  await cluster.write("lost");
  const watch = await openWatch(cluster.nodes[1]);
  await cluster.must("restore", "--yes");
  await cluster.expectEverywhere(["kept"], ["lost"]);
  expect(watch.isOpen()).toBe(false);
  expect(await resume(cluster.nodes[1], watch)).toContain('"code":410');
  await cluster.write("later", cluster.nodes[2]);
  await cluster.expectEverywhere(["later"]);
  expect(await ofEach(manifestsOf)).toEqual(before);
}, 900_000);

test("recover keeps every write when two members have lost their data", async () => {
  const lost = cluster.nodes.slice(1);
  await Promise.all(lost.map((node) => node.powerLoss()));
  await harm(staticPods, "data removed", lost);
  // Otherwise the last node could join again without its data, and there would be a quorum.
  await Promise.all(lost.map(nameOnlyItself));
  await Promise.all(lost.map((node) => node.boot()));
  for (const node of lost) await eventually(() => cluster.voters(node)).toEqual([node.name]);
  expect(await cluster.must("recover", "--yes", "--name", "etcd")).toContain("Continuing from etcd-host0");
  await cluster.expectEverywhere(["kept", "later"]);
  for (const node of cluster.nodes) expect(await cluster.voters(node)).toHaveLength(3);
}, 1_200_000);

test("destroy only gives the cluster back", async () => {
  const pids = await ofEach(pidsOf);
  await cluster.must("destroy", "--yes", "--name", "etcd");
  expect(await ofEach(pidsOf)).toEqual(pids);
  await cluster.expectEverywhere(["kept", "later"]);
  for (const node of cluster.nodes)
    expect(await node.must("ls -d /var/lib/quorate/* /opt/etcd /etc/kubernetes/*.stopped 2>/dev/null || :")).toBe("");
  for (const node of cluster.nodes) expect(await node.must("find /var/log/pods -name '.quorate*'")).toBe("");
});
