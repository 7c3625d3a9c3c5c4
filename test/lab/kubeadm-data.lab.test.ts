/**
 * Three nodes of kubeadm lose their quorum, and then their data. The tests build on each other.
 * @module-tag control-plane
 */
import { rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "vitest";
import { parse } from "yaml";
import { eventually, manifests, manifestsOf, nameOnlyItself, StaticPods } from "../harness/drivers/static-pods.ts";
import { fillQuota } from "../harness/faults.ts";
import { testOn } from "../harness/fixture.ts";
import { harm } from "../harness/harms.ts";
import { said } from "../support/ended.ts";
import { needClients } from "../recovery/real-clients.ts";
import { kubectl } from "./by-kubeadm.ts";
import { staticPods } from "./fault-places.ts";
import { openWatch, resume } from "./kubeadm-watch.ts";

needClients();
const test = testOn(() => StaticPods.boot());
const timeout = 1_800_000;

const powerFails = ({ nodes }: StaticPods) => Promise.all(nodes.map((node) => node.powerLoss()));
const powerReturns = ({ nodes }: StaticPods) => Promise.all(nodes.map((node) => node.boot()));
const objectsIn = (place: StaticPods) => place.kubectl("-n shop get deployments,services,configmaps,secrets -o name");

// None of these kubelets has reached an API server since its start, so each ignores the removal of a manifest.
test(
  "after a power failure with two disks lost, the broken cluster is adopted and recovered",
  { timeout },
  async ({ cluster, place }) => {
    const [first, second, third] = place.nodes;
    await place.create("kept");
    const watch = await openWatch(third);
    await powerFails(place);
    await harm(staticPods, "data removed", [first, second]);
    await nameOnlyItself(second);
    // The first node must not hear of the real cluster before it has elected itself.
    await Promise.all([first, second].map((node) => node.boot()));
    await eventually(() => place.voters(first)).toEqual([first.name]);
    await eventually(() => place.voters(second)).toEqual([second.name]);
    await third.boot();
    await cluster.must("adopt", ...place.nodes.map(({ address }) => `root@${address}`), "--yes");
    expect((await cluster.must("recover", "--yes", "--name", "etcd")).stdout).toContain("Continuing from etcd-host2");
    await place.expectEverywhere(["kept"]);
    expect(await resume(first, watch)).toContain('"code":410');
    for (const node of place.nodes) expect(await place.voters(node)).toEqual(place.members);
  },
);

test(
  "after a power failure on all nodes, recover waits for the API servers, and changes no data",
  { timeout },
  async ({ cluster, place }) => {
    await place.create("last");
    const members = await place.ask(place.nodes[0], "member", "list");
    await powerFails(place);
    await powerReturns(place);
    await eventually(() => place.ask(place.nodes[0], "endpoint", "health", "-w", "json")).toContain('"health":true');
    await cluster.must("recover", "--yes");
    await place.expectEverywhere(["kept", "last"]);
    expect(await place.ask(place.nodes[0], "member", "list")).toBe(members);
  },
);

test(
  "two members lose their data while the third runs, and recover keeps every write",
  { timeout },
  async ({ cluster, place }) => {
    const [first, second, third] = place.nodes;
    const watch = await openWatch(first);
    await Promise.all([second, third].map((node) => node.powerLoss()));
    for (const node of [second, third]) {
      await harm(staticPods, "data removed", [node]);
      await nameOnlyItself(node);
      await node.boot();
    }
    await eventually(() => place.voters(third)).toEqual([third.name]);
    expect((await cluster.must("recover", "--yes", "--name", "etcd")).stdout).toContain("Continuing from etcd-host0");
    await place.expectEverywhere(["kept", "last", ...(await watch.seen())]);
    expect(watch.isOpen()).toBe(false);
    for (const node of place.nodes) expect(await place.voters(node)).toEqual(place.members);
  },
);

test(
  "a deleted namespace comes back with a running pod, and an open watch sees it",
  { timeout },
  async ({ cluster, place }) => {
    const pod = { hostNetwork: true, nodeName: "etcd-host1", tolerations: [{ operator: "Exists" }] };
    const patch = { spec: { replicas: 1, template: { spec: pod } } };
    await place.kubectl(`-n shop patch deployment web -p '${JSON.stringify(patch)}'`);
    await place.kubectl("-n shop expose deployment web --port 80");
    await place.kubectl("-n shop create secret generic token --from-literal=key=value");
    const ready = () => place.kubectl("-n shop get deployment web -o jsonpath={.status.readyReplicas}");
    await eventually(ready).toBe("1");
    const watch = await openWatch(place.nodes[2]);
    const before = await objectsIn(place);
    await cluster.must("backup");
    expect((await cluster.must("keys", "ls", "--from", "latest", "--namespace", "shop")).stdout).toContain(
      "/registry/deployments/shop/web",
    );
    const stored = parse(
      (await cluster.must("keys", "get", "--from", "latest", "/registry/deployments/shop/web", "-o", "yaml")).stdout,
    );
    expect(stored.spec).toEqual(JSON.parse(await place.kubectl("-n shop get deployment web -o json")).spec);

    await place.kubectl("delete namespace shop --wait=false");
    await eventually(() => place.kubectl("get namespaces -o name")).not.toContain("shop");
    expect((await cluster.must("restore", "--namespace", "shop", "--dry-run")).stdout).toContain("web");
    expect(await objectsIn(place)).toBe("");
    await cluster.must("restore", "--namespace", "shop", "--yes");
    expect(await objectsIn(place)).toBe(before);
    await eventually(() => place.kubectl("-n shop get pods -o jsonpath={.items[*].status.phase}")).toBe("Running");
    await eventually(ready).toBe("1");
    // Once as deleted, and once as added.
    await eventually(async () => (await watch.seen()).filter((name) => name === "kept")).toHaveLength(2);
    expect(await objectsIn(place)).toBe(before);
  },
);

test(
  "a restore that is killed three times ends with the old data, and makes watchers list again",
  { timeout },
  async ({ cluster, place }) => {
    const before = await Promise.all(place.nodes.map(manifestsOf));
    await cluster.must("backup");
    await place.create("lost");
    const watch = await openWatch(place.nodes[0]);
    for (const stage of ["stop the old members", "start the members", "finish the restore"]) {
      const running = place.start("restore", "--yes", "--json");
      running.stdout?.on("data", (lines: Buffer) => {
        if (
          lines
            .toString()
            .split("\n")
            .some((line) => line.includes('"stage-started"') && line.includes(stage))
        )
          running.kill("SIGKILL");
      });
      const signal = await new Promise((resolve) => running.on("close", (_code, by) => resolve(by)));
      expect(signal, stage).toBe("SIGKILL");
    }
    await cluster.must("restore", "--yes");
    await place.expectEverywhere(["kept"], ["lost"]);
    expect(watch.isOpen()).toBe(false);
    expect(await resume(place.nodes[0], watch)).toContain('"code":410');
    await place.create("later", place.nodes[2]);
    await place.expectEverywhere(["later"]);
    expect(await Promise.all(place.nodes.map(manifestsOf))).toEqual(before);
  },
);

test(
  "an unfinished restore is undone, with the old data and the API servers",
  { timeout },
  async ({ cluster, place }) => {
    await place.create("newer");
    const running = place.start("restore", "--yes", "--json");
    running.stdout?.on("data", (lines: Buffer) => {
      if (/"stage-started".*record on each host that the restored data is ready for clients/.test(lines.toString()))
        running.kill("SIGKILL");
    });
    await new Promise((resolve) => running.on("close", resolve));
    await cluster.must("restore", "--undo", "--yes");
    await place.expectEverywhere(["kept", "newer"]);
  },
);

test("all data is lost in a power failure, and the backup brings it back", { timeout }, async ({ cluster, place }) => {
  await cluster.must("backup");
  await powerFails(place);
  for (const { root } of place.nodes) await rm(join(root, "var/lib/etcd"), { recursive: true });
  // As `kubeadm init` wrote it. The first recovery has left that of a node which joins.
  await nameOnlyItself(place.nodes[0]);
  await powerReturns(place);
  await eventually(() => place.voters()).toEqual(["etcd-host0"]);
  await cluster.must("restore", "--yes");
  await place.expectEverywhere(["kept", "newer"]);
});

test(
  "at the quota of the manifests, recover-space lets Kubernetes write again",
  { timeout },
  async ({ cluster, place }) => {
    const [first] = place.nodes;
    await cluster.must("stop", "--yes");
    for (const node of place.nodes)
      await node.must(
        `sed -i 's/^    - --name=.*/&\\n    - --quota-backend-bytes=33554432/' ${manifests}.stopped/etcd.yaml`,
      );
    await cluster.must("up", "--yes");
    await writeFile(join(first.root, "root/filler"), "x".repeat(900_000));
    const watch = await openWatch(place.nodes[1]);
    await fillQuota(async () => {
      const created = await kubectl(first, "-n shop create configmap filler --from-file=/root/filler");
      const deleted = await kubectl(first, "-n shop delete configmap filler --wait=false");
      return { stderr: created.stderr + deleted.stderr };
    });
    const status = await cluster.run("status");
    expect(status.stdout, said(status)).toContain("NOSPACE");
    await cluster.must("recover-space", "--yes");
    await place.create("roomy");
    await eventually(async () => !watch.isOpen() || (await watch.seen()).includes("roomy")).toBe(true);
    await eventually(() => cluster.run("status").then(({ code }) => code)).toBe(0);
    await place.expectEverywhere(["kept", "roomy"]);
  },
);

test("afterwards the nodes reboot, and kubeadm renews and upgrades", { timeout }, ({ place }) =>
  place.expectKubeadmStillWorks(),
);
