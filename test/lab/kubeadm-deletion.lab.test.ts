/** A namespace is deleted, and etcd's history is compacted. With no backup, only the WAL has its objects. */
import { rm } from "node:fs/promises";
import { afterAll, beforeAll, expect, test } from "vitest";
import { needClients } from "../recovery/real-clients.ts";
import { createKubeadmLab, kubectl } from "./by-kubeadm.ts";
import { tutorialHosts, type Lab } from "./lab.ts";
import { OnTheHost } from "./on-the-host.ts";
import { Operator, said } from "./operator.ts";

needClients();

const pki = "/etc/kubernetes/pki/etcd";
const login = `--cacert ${pki}/ca.crt --cert ${pki}/healthcheck-client.crt --key ${pki}/healthcheck-client.key`;

let lab: Lab;
let here: OnTheHost;

beforeAll(async () => {
  lab = await createKubeadmLab("3.5.30", tutorialHosts.slice(0, 1));
  here = await OnTheHost.of(lab.host("etcd-host0"));
}, 1_800_000);
afterAll(() => lab?.destroy());

async function run(words: string): Promise<string> {
  const ended = await kubectl(here.host, words);
  expect(ended.code, `kubectl ${words}: ${said(ended)}`).toBe(0);
  return ended.stdout;
}

async function fillAndDelete(namespace: string): Promise<void> {
  await run(`create namespace ${namespace}`);
  await run(`-n ${namespace} create configmap prices --from-literal=tea=1`);
  await run(`-n ${namespace} patch configmap prices -p '{"data":{"tea":"2"}}'`);
  await run(`-n ${namespace} create secret generic login --from-literal=password=sesame`);
  await run(`-n ${namespace} create deployment web --image=registry.example/pause:3.10.1 --replicas=0`);
  await run(`-n ${namespace} create configmap earlier`);
  await run(`-n ${namespace} delete configmap earlier`);
  await run(`delete namespace ${namespace} --wait=false`);
  await expect
    .poll(() => run("get namespaces -o name"), { timeout: 400_000, interval: 1_000 })
    .not.toContain(namespace);
  await run(`create configmap after-${namespace}`);
  const status = await here.etcdctl(`${login} endpoint status -w json`);
  const revision = /"revision":(\d+)/.exec(status.stdout)?.[1];
  const compacted = await here.etcdctl(`${login} compact --physical ${revision}`);
  expect(compacted.code, said(compacted)).toBe(0);
}

async function expectAsBeforeDeletion(namespace: string): Promise<void> {
  expect(await run(`get namespace ${namespace} -o jsonpath={.status.phase}`)).toBe("Active");
  expect(await run(`-n ${namespace} get configmap prices -o jsonpath={.data.tea}`)).toBe("2");
  expect(atob(await run(`-n ${namespace} get secret login -o jsonpath={.data.password}`))).toBe("sesame");
  expect(await run(`-n ${namespace} get deployments -o name`)).toBe("deployment.apps/web\n");
  expect(await run(`-n ${namespace} get configmaps -o name`)).not.toContain("earlier");
}

test(
  "on the node, without a file, its objects come back from the WAL",
  { tags: ["promise/namespace"], timeout: 900_000 },
  async () => {
    await fillAndDelete("shop");
    const printed = await here.must("restore --namespace shop --before-deletion --yes");
    expect(printed).toMatch(/values +\d+ found in the WAL of etcd-host0/);
    await expectAsBeforeDeletion("shop");
  },
);

test("over SSH, they come back too", async () => {
  const operator = await Operator.of(lab);
  await rm(operator.file);
  const adopted = await operator.quorate(["adopt", `root@${here.host.address}`, "--yes"]);
  expect(adopted.code, said(adopted)).toBe(0);
  await fillAndDelete("store");
  const restored = await operator.quorate(["restore", "--namespace", "store", "--before-deletion", "--yes"]);
  expect(restored.code, said(restored)).toBe(0);
  await expectAsBeforeDeletion("store");
}, 900_000);
