/**
 * Two control planes of the real kubeadm follow their etcd through new hosts, a new CA and a restore.
 * @module-tag control-plane
 */
import { afterAll, beforeAll, expect, test } from "vitest";
import { parse } from "yaml";
import { needClients } from "../recovery/real-clients.ts";
import { isApiReady, kubectl, untilApiReady } from "./by-kubeadm.ts";
import { voters } from "./change.ts";
import type { LabHost } from "./host.ts";
import { initNode, joinNode, prepareNode } from "./kubeadm-install.ts";
import { createLab, type Lab } from "./lab.ts";
import { expectExit, expectServingDuring, hostsNamed, killDuring, urlsOf } from "./listed-clients.ts";
import { Operator } from "./operator.ts";

const [old, fresh] = [
  ["a", "b", "c"],
  ["d", "e", "f"],
];
const more = "clients:\n  kubeadm: { hosts: [cp1, cp2] }";
const manifest = "/etc/kubernetes/manifests/kube-apiserver.yaml";
const long = 1_800_000;

let lab: Lab;
let operator: Operator;
let nodes: [LabHost, LabHost];
let access: object;

const onEach = (command: string) => Promise.all(nodes.map((node) => node.must(command)));

async function externalEndpoints(): Promise<string[]> {
  const read = await kubectl(nodes[1], "-n kube-system get cm kubeadm-config -o jsonpath={.data.ClusterConfiguration}");
  return parse(read.stdout).etcd.external.endpoints;
}

beforeAll(async () => {
  needClients();
  lab = await createLab({ containers: true, hosts: hostsNamed(...old, ...fresh, "cp1", "cp2") });
  nodes = [lab.host("cp1"), lab.host("cp2")];
  operator = await Operator.of(lab, { members: old, more });
  await Promise.all([expectExit(operator, 0, "up", "--yes"), ...nodes.map((node) => prepareNode(node, "3.5.30"))]);
  await initNode(nodes[0], "3.5.30", parse(await nodes[0].must("cat /etc/kubernetes/etcd/kubeadm.yaml")));
  await joinNode(nodes[1], nodes[0]);
  await untilApiReady(nodes);
  const { user } = parse(await nodes[0].must("cat /etc/kubernetes/admin.conf")).users[0];
  const tls = { cert: atob(user["client-certificate-data"]), key: atob(user["client-key-data"]) };
  access = { servers: nodes.map(({ address }) => `https://${address}:6443`), tls };
}, long);
afterAll(() => lab?.destroy());

test(
  "control planes that were set up from the delivered files need no change",
  async () => {
    expect(await expectExit(operator, 0, "up", "--yes")).toContain("Nothing to do: lab is as the file says.");
    await kubectl(nodes[0], "create configmap kept");
    await expectExit(operator, 0, "backup");
  },
  long,
);

test(
  "Kubernetes keeps serving while all three members are replaced, also if quorate is killed",
  async () => {
    const before = await onEach(`cat ${manifest}`);
    operator = await Operator.of(lab, { members: fresh, more, folder: operator.folder });
    await expectServingDuring(lab, access, async () => {
      await killDuring(operator, ["up", "--yes"], "restart kubeadm on cp1", async () => !(await isApiReady(nodes[0])));
      await expectExit(operator, 0, "up", "--yes");
    });
    expect(await voters(operator)).toEqual(fresh);
    const expected = before.map((text) => text.replace(urlsOf(lab, old).join(), urlsOf(lab, fresh).join()));
    expect(await onEach(`cat ${manifest}`)).toEqual(expected);
    expect(await onEach("cat /etc/kubernetes/etcd/previous/kube-apiserver.yaml")).toEqual(before);
    expect(await onEach("ls -A /etc/kubernetes/manifests | grep -c .")).toEqual(["3\n", "3\n"]);
    expect(await externalEndpoints()).toEqual(urlsOf(lab, fresh));
  },
  long,
);

test(
  "status has a line for each control plane",
  async () => {
    const end = await nodes[0].must("openssl x509 -noout -enddate -in /etc/kubernetes/etcd/kubeadm.pem");
    const day = new Date(end.replace("notAfter=", "")).toISOString().slice(0, 10);
    const status = await expectExit(operator, 0, "status");
    for (const { name } of nodes)
      expect(status).toContain(`kubeadm on ${name} ready ${day} 10.64.3.14 10.64.3.15 10.64.3.16`);
  },
  long,
);

test(
  "Kubernetes keeps serving while the CA is replaced, and then trusts only the new one",
  async () => {
    const [former = ""] = await onEach("cat /etc/kubernetes/etcd/etcd-ca.pem");
    await expectServingDuring(lab, access, async () => {
      await expectExit(operator, 0, "certs", "rotate-ca", "--yes");
    });
    for (const trusted of await onEach("cat /etc/kubernetes/etcd/etcd-ca.pem")) expect(trusted).not.toContain(former);
    await onEach("cd /etc/kubernetes/etcd && openssl verify -CAfile etcd-ca.pem kubeadm.pem");
    expect(await expectExit(operator, 0, "up", "--yes")).toContain("Nothing to do: lab is as the file says.");
  },
  long,
);

test(
  "a restore restarts the API servers, and writes the present members into the old ConfigMap",
  async () => {
    const pids = await onEach("pgrep -x kube-apiserver");
    await expectExit(operator, 0, "restore", "--yes");
    for (const [at, node] of nodes.entries()) {
      expect(await node.must("pgrep -x kube-apiserver")).not.toBe(pids[at]);
      const { stdout } = await kubectl(node, "get configmaps -o name");
      expect(stdout).toContain("configmap/kept");
      expect(stdout).not.toContain("written");
    }
    expect(await externalEndpoints()).toEqual(urlsOf(lab, fresh));
  },
  long,
);

test(
  "an API server that crash-loops on its new files gets its manifest back",
  async () => {
    const before = await onEach(`cat ${manifest}`);
    // The pod cannot follow this link.
    await onEach("mkdir /srv/outside && ln -s /srv/outside /etc/kubernetes/pki/outside");
    const moved = more.replace("]", "], host-dir: /etc/kubernetes/pki/outside");
    await Operator.of(lab, { members: fresh, more: moved, folder: operator.folder });
    expect(await expectExit(operator, 1, "up", "--yes")).toContain("It has its old files back, and is ready");
    expect([await onEach(`cat ${manifest}`), await isApiReady(nodes[0])]).toEqual([before, true]);
  },
  long,
);

test(
  "kubeadm's own upgrade keeps the new endpoints",
  async () => {
    await nodes[1].must("kubeadm upgrade node phase control-plane --certificate-renewal=false", { timeout: long });
    expect(await nodes[1].must(`cat ${manifest}`)).toContain(`--etcd-servers=${urlsOf(lab, fresh).join()}\n`);
  },
  long,
);
