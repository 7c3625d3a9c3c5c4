/**
 * One node of kubeadm: the repairs, the check of an upgrade, and a namespace that was deleted.
 * @module-tag control-plane
 */
import { join } from "node:path";
import { describe, expect } from "vitest";
import { eventually, StaticPods } from "../harness/drivers/static-pods.ts";
import { insist } from "../harness/etcdctl.ts";
import { testOn } from "../harness/fixture.ts";
import { needClients } from "../recovery/real-clients.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { must } from "./execute.ts";
import { kubeadmJourney } from "./kubeadm-journey.ts";

needClients();
const test = testOn(() => StaticPods.boot(1));
const timeout = 900_000;

/** With no backup, and after a compaction, only the WAL has the objects of the namespace. */
async function fillAndDelete(place: StaticPods, namespace: string): Promise<void> {
  await place.kubectl(`create namespace ${namespace}`);
  await place.kubectl(`-n ${namespace} create configmap prices --from-literal=tea=1`);
  await place.kubectl(`-n ${namespace} patch configmap prices -p '{"data":{"tea":"2"}}'`);
  await place.kubectl(`-n ${namespace} create secret generic login --from-literal=password=sesame`);
  await place.kubectl(`-n ${namespace} create deployment web --image=registry.example/pause:3.10.1 --replicas=0`);
  await place.kubectl(`-n ${namespace} create configmap earlier`);
  await place.kubectl(`-n ${namespace} delete configmap earlier`);
  await place.kubectl(`delete namespace ${namespace} --wait=false`);
  await eventually(() => place.kubectl("get namespaces -o name")).not.toContain(namespace);
  await place.kubectl(`create configmap after-${namespace}`);
  const [member = ""] = place.members;
  const status = await insist(place, member, ["endpoint", "status", "--write-out=json"]);
  await insist(place, member, ["compact", "--physical", /"revision":(\d+)/.exec(status)?.[1] ?? ""]);
}

async function expectAsBeforeDeletion(place: StaticPods, namespace: string): Promise<void> {
  expect(await place.kubectl(`get namespace ${namespace} -o jsonpath={.status.phase}`)).toBe("Active");
  expect(await place.kubectl(`-n ${namespace} get configmap prices -o jsonpath={.data.tea}`)).toBe("2");
  expect(atob(await place.kubectl(`-n ${namespace} get secret login -o jsonpath={.data.password}`))).toBe("sesame");
  expect(await place.kubectl(`-n ${namespace} get deployments -o name`)).toBe("deployment.apps/web\n");
  expect(await place.kubectl(`-n ${namespace} get configmaps -o name`)).not.toContain("earlier");
}

test(
  "on the node, a deleted namespace comes back from the WAL",
  { tags: ["promise/namespace"], timeout },
  async ({ cluster, place }) => {
    cluster.terminal = await place.terminalOn(place.nodes[0]);
    await fillAndDelete(place, "mall");
    const { stdout } = await cluster.must("restore", "--namespace", "mall", "--before-deletion", "--yes");
    expect(stdout).toMatch(/values +\d+ found in the WAL of etcd-host0/);
    await expectAsBeforeDeletion(place, "mall");
  },
);

test("over SSH, it comes back too", { timeout }, async ({ cluster, place }) => {
  await cluster.must("adopt", `root@${place.nodes[0].address}`, "--yes");
  await fillAndDelete(place, "store");
  await cluster.must("restore", "--namespace", "store", "--before-deletion", "--yes");
  await expectAsBeforeDeletion(place, "store");
  await cluster.must("destroy", "--yes", "--name", "etcd");
});

describe("without a cluster file", { tags: ["promise/kubeadm"] }, () => {
  test("`upgrade --check` starts 3.6 on a copy of the node's data, and advises in kubeadm's terms", async ({
    place,
  }) => {
    const [node] = place.nodes;
    await must(["cp", "-rL", etcdFolder("3.6.16"), join(node.root, "opt/etcd-3.6")]);
    const env = { PATH: "/usr/local/bin:/usr/sbin:/usr/bin:/opt/etcd-3.6" };
    const { code, stdout } = await (await place.terminalOn(node)).quorate(["upgrade", "--check", "--json"], { env });
    expect([code, JSON.parse(stdout)], stdout).toMatchObject([
      3,
      {
        members: [{ trial: "started" }],
        obstacles: [{ id: "gate-3.6", next: expect.stringContaining("kubeadm-config") }],
        unseen: [],
      },
    ]);
  });

  kubeadmJourney(test);
});
