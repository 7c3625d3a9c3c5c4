/** A cluster of kubeadm without a quorum. The tests build on each other. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { needClients } from "../recovery/real-clients.ts";
import { harm } from "../harness/harms.ts";
import { staticPods } from "./fault-places.ts";
import { eventually, KubeadmCluster, nameOnlyItself } from "./kubeadm-cluster.ts";
import { openWatch, resume } from "./kubeadm-watch.ts";

let cluster: KubeadmCluster;

beforeAll(async () => {
  needClients();
  cluster = await KubeadmCluster.boot();
}, 1_800_000);
afterAll(() => cluster?.lab.destroy());

const long = 1_800_000;
const names = ["etcd-host0", "etcd-host1", "etcd-host2"];

const powerFails = () => Promise.all(cluster.nodes.map((node) => node.powerLoss()));
const powerReturns = () => Promise.all(cluster.nodes.map((node) => node.boot()));

/** None of these kubelets has reached an API server since its start, so each ignores the removal of a manifest. */
test(
  "after a power failure with two disks lost, the broken cluster is adopted and recovered",
  async () => {
    const [first, second, third] = cluster.nodes;
    await cluster.write("kept");
    const watch = await openWatch(third);
    await powerFails();
    await harm(staticPods, "data removed", [first, second]);
    await nameOnlyItself(second);
    // The first node must not hear of the real cluster before it has elected itself.
    await Promise.all([first, second].map((node) => node.boot()));
    await eventually(() => cluster.voters(first)).toEqual([first.name]);
    await eventually(() => cluster.voters(second)).toEqual([second.name]);
    await third.boot();
    await cluster.must("adopt", ...cluster.nodes.map(({ address }) => `root@${address}`), "--yes");
    expect(await cluster.must("recover", "--yes", "--name", "etcd")).toContain("Continuing from etcd-host2");
    await cluster.expectEverywhere(["kept"]);
    expect(await resume(first, watch)).toContain('"code":410');
    for (const node of cluster.nodes) expect(await cluster.voters(node)).toEqual(names);
  },
  long,
);

test(
  "after a power failure on all nodes, recover waits for the API servers, and changes no data",
  async () => {
    await cluster.write("last");
    const members = await cluster.etcdctl(cluster.nodes[0], "member", "list");
    await powerFails();
    await powerReturns();
    await eventually(() => cluster.etcdctl(cluster.nodes[0], "endpoint", "health", "-w", "json")).toContain(
      '"health":true',
    );
    await cluster.must("recover", "--yes");
    await cluster.expectEverywhere(["kept", "last"]);
    expect(await cluster.etcdctl(cluster.nodes[0], "member", "list")).toBe(members);
  },
  long,
);

test(
  "two members lose their data while the third runs, and recover keeps every write",
  async () => {
    const [first, second, third] = cluster.nodes;
    const watch = await openWatch(first);
    await Promise.all([second, third].map((node) => node.powerLoss()));
    for (const node of [second, third]) {
      await harm(staticPods, "data removed", [node]);
      await nameOnlyItself(node);
      await node.boot();
    }
    await eventually(() => cluster.voters(third)).toEqual([third.name]);
    await cluster.must("recover", "--yes", "--name", "etcd");
    await cluster.expectEverywhere(["kept", "last", ...(await watch.seen())]);
    expect(watch.isOpen()).toBe(false);
  },
  long,
);

test("afterwards the nodes reboot, and kubeadm renews and upgrades", () => cluster.expectKubeadmStillWorks(), long);
