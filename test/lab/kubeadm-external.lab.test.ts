/**
 * kubeadm with an external etcd that quorate has built, as docs/kubernetes.md describes it.
 * @module-tag control-plane
 */
import { cp, readFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parse } from "yaml";
import { needClients } from "../recovery/real-clients.ts";
import { kubectl, untilApiReady } from "./by-kubeadm.ts";
import type { LabHost } from "./host.ts";
import { eventually } from "../harness/drivers/static-pods.ts";
import { initNode, prepareNode } from "./kubeadm-install.ts";
import { openWatch, resume } from "./kubeadm-watch.ts";
import { createLab, tutorialHosts, type Lab } from "./lab.ts";
import { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

let lab: Lab;
let operator: Operator;
let node: LabHost;

async function must(...args: string[]): Promise<void> {
  const ended = await operator.quorate(args);
  expect(ended.code, said(ended)).toBe(0);
}

beforeAll(async () => {
  needClients();
  lab = await createLab({ containers: true, hosts: [...tutorialHosts, { name: "node", address: "10.64.3.9" }] });
  node = lab.host("node");
  operator = await Operator.of(lab, { members: tutorialHosts.map(({ name }) => name) });
  await Promise.all([must("up", "--yes"), prepareNode(node, "3.5.30")]);
}, 1_800_000);
afterAll(() => lab?.destroy());

const configMaps = async () => (await kubectl(node, "-n shop get configmaps -o name")).stdout;

test("kubeadm init works with the exported file", async () => {
  await must("export", "kubeadm", "--out", "kubeadm");
  await cp(join(operator.folder, "kubeadm"), join(node.root, "etc/kubernetes/etcd"), { recursive: true });
  await initNode(node, "3.5.30", parse(await readFile(join(operator.folder, "kubeadm", "kubeadm.yaml"), "utf8")));
  await untilApiReady([node]);
  expect((await kubectl(node, "create namespace shop")).code).toBe(0);
  expect((await operator.etcdctl(["get", "/registry/namespaces/shop", "--keys-only"])).stdout).toContain("shop");
}, 1_800_000);

test("after a restore, the running API server has the old objects, and makes watchers list again", async () => {
  await kubectl(node, "-n shop create configmap kept");
  await must("backup");
  await kubectl(node, "-n shop create configmap lost");
  const watch = await openWatch(node);
  await must("restore", "--yes");
  await eventually(async () => (await configMaps()).replace("configmap/kube-root-ca.crt\n", "")).toBe(
    "configmap/kept\n",
  );
  await eventually(watch.isOpen).toBe(false);
  await eventually(() => resume(node, watch)).toContain('"code":410');
}, 1_800_000);
