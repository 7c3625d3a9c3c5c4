/** Backups at work in a cluster of kubeadm. The tests build on each other. */
import { rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { parse } from "yaml";
import { afterAll, beforeAll, expect, test } from "vitest";
import { needClients } from "../recovery/real-clients.ts";
import { fillQuota } from "../harness/faults.ts";
import { kubectl } from "./by-kubeadm.ts";
import { eventually, KubeadmCluster, manifests } from "./kubeadm-cluster.ts";
import { openWatch, resume } from "./kubeadm-watch.ts";
import { said } from "./operator.ts";

let cluster: KubeadmCluster;

beforeAll(async () => {
  needClients();
  cluster = await KubeadmCluster.adopted();
}, 1_800_000);
afterAll(() => cluster?.lab.destroy());

const long = 1_800_000;
const objects = () => cluster.kubectl("-n shop get deployments,services,configmaps,secrets -o name");

test(
  "a deleted namespace comes back with a running pod, and an open watch sees it",
  async () => {
    const pod = { hostNetwork: true, nodeName: "etcd-host1", tolerations: [{ operator: "Exists" }] };
    const patch = { spec: { replicas: 1, template: { spec: pod } } };
    await cluster.kubectl(`-n shop patch deployment web -p '${JSON.stringify(patch)}'`);
    await cluster.kubectl("-n shop expose deployment web --port 80");
    await cluster.kubectl("-n shop create secret generic token --from-literal=key=value");
    await cluster.write("kept");
    const ready = () => cluster.kubectl("-n shop get deployment web -o jsonpath={.status.readyReplicas}");
    await eventually(ready).toBe("1");
    const watch = await openWatch(cluster.nodes[2]);
    const before = await objects();
    await cluster.must("backup");
    expect(await cluster.must("keys", "ls", "--from", "latest", "--namespace", "shop")).toContain(
      "/registry/deployments/shop/web",
    );
    const stored = parse(
      await cluster.must("keys", "get", "--from", "latest", "/registry/deployments/shop/web", "-o", "yaml"),
    );
    expect(stored.spec).toEqual(JSON.parse(await cluster.kubectl("-n shop get deployment web -o json")).spec);

    await cluster.kubectl("delete namespace shop --wait=false");
    await eventually(() => cluster.kubectl("get namespaces -o name")).not.toContain("shop");
    expect(await cluster.must("restore", "--namespace", "shop", "--dry-run")).toContain("web");
    expect(await objects()).toBe("");
    await cluster.must("restore", "--namespace", "shop", "--yes");
    expect(await objects()).toBe(before);
    await eventually(() => cluster.kubectl("-n shop get pods -o jsonpath={.items[*].status.phase}")).toBe("Running");
    await eventually(ready).toBe("1");
    // Once as deleted, and once as added.
    await eventually(async () => (await watch.seen()).filter((name) => name === "kept")).toHaveLength(2);
    expect(await objects()).toBe(before);
  },
  long,
);

test(
  "a restore that is killed three times ends like one that is not",
  async () => {
    await cluster.must("backup");
    await cluster.write("lost");
    const watch = await openWatch(cluster.nodes[0]);
    for (const stage of ["stop the old members", "start the members", "finish the restore"]) {
      const running = cluster.start("restore", "--yes", "--json");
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
    await cluster.expectEverywhere(["kept"], ["lost"]);
    expect(await resume(cluster.nodes[0], watch)).toContain('"code":410');
  },
  long,
);

test(
  "an unfinished restore is undone, with the old data and the API servers",
  async () => {
    await cluster.write("newer");
    const running = cluster.start("restore", "--yes", "--json");
    running.stdout?.on("data", (lines: Buffer) => {
      if (/"stage-started".*record on each host that the restored data is ready for clients/.test(lines.toString()))
        running.kill("SIGKILL");
    });
    await new Promise((resolve) => running.on("close", resolve));
    await cluster.must("restore", "--undo", "--yes");
    await cluster.expectEverywhere(["kept", "newer"]);
  },
  long,
);

test(
  "all data is lost in a power failure, and the backup brings it back",
  async () => {
    await cluster.must("backup");
    await Promise.all(cluster.nodes.map((node) => node.powerLoss()));
    for (const { root } of cluster.nodes) await rm(join(root, "var/lib/etcd"), { recursive: true });
    await Promise.all(cluster.nodes.map((node) => node.boot()));
    await eventually(() => cluster.voters()).toEqual(["etcd-host0"]);
    await cluster.must("restore", "--yes");
    await cluster.expectEverywhere(["kept", "newer"]);
  },
  long,
);

test(
  "at the quota of the manifests, recover-space lets Kubernetes write again",
  async () => {
    const [first] = cluster.nodes;
    await cluster.must("stop", "--yes");
    for (const node of cluster.nodes)
      await node.must(
        `sed -i 's/^    - --name=.*/&\\n    - --quota-backend-bytes=33554432/' ${manifests}.stopped/etcd.yaml`,
      );
    await cluster.must("up", "--yes");
    await writeFile(join(first.root, "root/filler"), "x".repeat(900_000));
    const watch = await openWatch(cluster.nodes[1]);
    await fillQuota(async () => {
      const created = await kubectl(first, "-n shop create configmap filler --from-file=/root/filler");
      const deleted = await kubectl(first, "-n shop delete configmap filler --wait=false");
      return { stderr: created.stderr + deleted.stderr };
    });
    const status = await cluster.quorate("status");
    expect(status.stdout, said(status)).toContain("NOSPACE");
    await cluster.must("recover-space", "--yes");
    await cluster.write("roomy");
    await eventually(async () => !watch.isOpen() || (await watch.seen()).includes("roomy")).toBe(true);
    await eventually(() => cluster.quorate("status").then(({ code }) => code)).toBe(0);
    await cluster.expectEverywhere(["kept", "roomy"]);
  },
  long,
);

test(
  "afterwards the nodes reboot, and kubeadm renews and upgrades",
  () => cluster.expectKubeadmStillWorks([cluster.nodes[1]]),
  long,
);
