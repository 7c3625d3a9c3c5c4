/**
 * A control plane of kubeadm is lost whole, with the operator's machine. Only a backup and its keys are left.
 * @module-tag control-plane
 */
import { cp, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { parse, stringify } from "yaml";
import { createKubeadmLab, kubectl, untilApiReady } from "./by-kubeadm.ts";
import { until } from "./execute.ts";
import type { LabHost } from "./host.ts";
import { prepareNode } from "./kubeadm-install.ts";
import { createLab, tutorialHosts, type Lab } from "./lab.ts";
import { Operator } from "./operator.ts";
import { type Ended, said } from "../support/ended.ts";

const minutes = 60_000;

/** The first keeps the address of controlPlaneEndpoint, since the lab has no balancer. */
const newHosts = [
  { name: "etcd-host0", address: "10.64.3.7" },
  { name: "new-b", address: "10.64.3.21" },
  { name: "new-c", address: "10.66.3.22" },
];

const encryptionKey = Buffer.alloc(32, "lost").toString("base64");
const extraFiles = {
  "encryption.yaml": {
    apiVersion: "apiserver.config.k8s.io/v1",
    kind: "EncryptionConfiguration",
    resources: [
      {
        resources: ["secrets", "configmaps"],
        providers: [{ aescbc: { keys: [{ name: "first", secret: encryptionKey }] } }, { identity: {} }],
      },
    ],
  },
  "audit.yaml": { apiVersion: "audit.k8s.io/v1", kind: "Policy", rules: [{ level: "None" }] },
};
const extra = "/etc/kubernetes/extra";
const apiServerManifest = "etc/kubernetes/manifests/kube-apiserver.yaml";

let safe: string;
let lab: Lab;
let operator: Operator;
let token: string;
let caKey: string;

const node = (index: number): LabHost => lab.hosts[index] as LabHost;

async function k(host: LabHost, words: string, input?: string): Promise<string> {
  const ended = await kubectl(host, words, input === undefined ? {} : { input });
  expect(ended.code, said(ended)).toBe(0);
  return ended.stdout;
}

async function ends(code: number, ...args: readonly string[]): Promise<string> {
  const env = { PATH: `${operator.etcd}:${process.env["PATH"]}` };
  const ended: Ended = await operator.quorate(args, { env, timeout: 10 * minutes });
  expect(ended.code, said(ended)).toBe(code);
  return `${ended.stdout} ${ended.stderr}`.replaceAll(/\s+/g, " ");
}

const keys = (): string[] => ["--signing-key", join(safe, "signing-key.pem")];
const restore = (code: number, ...more: readonly string[]): Promise<string> =>
  ends(code, "restore", "--vault", join(safe, "vault"), ...keys(), "--yes", ...more);

/** As Kubernetes' guide does it: by an edit of the manifest. */
async function encryptAtRest(host: LabHost): Promise<void> {
  await host.must(`mkdir ${extra}`);
  for (const [name, value] of Object.entries(extraFiles))
    await writeFile(join(host.root, extra, name), stringify(value), { mode: 0o600 });
  const pod = parse(await readFile(join(host.root, apiServerManifest), "utf8"));
  const [container] = pod.spec.containers;
  container.command.push(`--encryption-provider-config=${extra}/encryption.yaml`);
  container.command.push(`--audit-policy-file=${extra}/audit.yaml`, "--audit-log-path=-");
  container.volumeMounts.push({ name: "extra", mountPath: extra, readOnly: true });
  pod.spec.volumes.push({ name: "extra", hostPath: { path: extra, type: "Directory" } });
  await writeFile(join(host.root, "root/pod.yaml"), stringify(pod));
  await host.must(`mv /root/pod.yaml /${apiServerManifest}`);
  await host.must("until pgrep -f '[e]ncryption-provider-config'; do sleep 1; done", { timeout: 5 * minutes });
  await untilApiReady([host]);
}

/** So that an upgrade keeps the encryption. The audit policy stays an edit by hand. The ConfigMap is then encrypted. */
async function tellKubeadm(host: LabHost): Promise<void> {
  const map = JSON.parse(await k(host, "-n kube-system get configmap kubeadm-config -o json"));
  const apiServer = {
    extraArgs: [{ name: "encryption-provider-config", value: `${extra}/encryption.yaml` }],
    extraVolumes: [{ name: "extra", hostPath: extra, mountPath: extra, readOnly: true }],
  };
  map.data.ClusterConfiguration = stringify({ ...parse(map.data.ClusterConfiguration), apiServer });
  await k(host, "replace -f -", JSON.stringify(map));
}

async function describeCluster(change: (file: Record<string, unknown>) => object): Promise<void> {
  await writeFile(operator.file, stringify(change(parse(await readFile(operator.file, "utf8")))));
}

async function emptyOperator(): Promise<Operator> {
  const made = await Operator.of(lab);
  await rm(made.file);
  return made;
}

async function backUpAndLose(): Promise<string> {
  // A backup reads the files of the control plane on one node, so one is enough.
  lab = await createKubeadmLab("3.5.30", tutorialHosts.slice(0, 1));
  await encryptAtRest(node(0));
  await tellKubeadm(node(0));
  await k(node(0), "create secret generic vital --from-literal word=sesame");
  await k(node(0), "create deployment web --image registry.example/pause:3.10.1 --replicas 0");
  await k(node(0), "create serviceaccount robot");
  token = (await k(node(0), "create token robot --duration 2h")).trim();
  caKey = await node(0).must("cat /etc/kubernetes/pki/etcd/ca.key");

  operator = await emptyOperator();
  await ends(0, "adopt", `root@${node(0).address}`, "--yes");
  await writeFile(join(safe, "passphrase"), "a long passphrase\n", { mode: 0o600 });
  const backup = { to: [join(safe, "vault")], encrypt: { "passphrase-file": join(safe, "passphrase") } };
  await describeCluster((file) => ({ ...file, backup: { ...backup, "control-plane": true } }));
  expect(await ends(0, "backup")).toContain("with the files of the control plane");
  const signingKey = (await filesBelow(operator.folder)).find((path) => path.endsWith("signing/key.pem"));
  await cp(signingKey ?? "", join(safe, "signing-key.pem"));
  const file = await readFile(operator.file, "utf8");
  await lab.destroy();
  return file;
}

async function filesBelow(folder: string): Promise<string[]> {
  const entries = await readdir(folder, { recursive: true, withFileTypes: true });
  return entries.filter((entry) => entry.isFile()).map(({ parentPath, name }) => join(parentPath, name));
}

beforeAll(async () => {
  safe = await mkdtemp(join(tmpdir(), "quorate-lost-"));
  const file = await backUpAndLose();
  lab = await createLab({ containers: true, hosts: newHosts });
  await Promise.all(lab.hosts.map((host) => prepareNode(host, "3.5.30")));
  operator = await emptyOperator();
  const members = Object.fromEntries(newHosts.map(({ name, address }) => [name, address]));
  await writeFile(operator.file, stringify({ ...parse(file), "allow-single": undefined, members }));
}, 30 * minutes);

afterAll(async () => {
  await lab.destroy();
  await rm(safe, { recursive: true, force: true });
});

const secretOn = async (host: LabHost): Promise<string> =>
  Buffer.from(await k(host, "get secret vital -o jsonpath={.data.word}"), "base64").toString();

test("a host with another CA is refused, and keeps it", async () => {
  await node(2).must("mkdir -p /etc/kubernetes/pki && echo other >/etc/kubernetes/pki/ca.crt");
  expect(await restore(1)).toContain("new-c has other CAs or keys than the backup: /etc/kubernetes/pki/ca.crt");
  expect(await node(2).must("cat /etc/kubernetes/pki/ca.crt")).toBe("other\n");
  expect((await node(0).exec("test -e /etc/kubernetes/pki")).code).toBe(1);
  await node(2).must("rm -r /etc/kubernetes");
});

test(
  "a restore that is killed while kubeadm works, and repeated, brings the cluster back",
  async () => {
    const args = ["restore", "--vault", join(safe, "vault"), ...keys(), "--yes"];
    const run = operator.start(args, { PATH: `${operator.etcd}:${process.env["PATH"]}` });
    const ended = new Promise((resolve) => run.on("exit", resolve));
    const hasBegun = async (): Promise<boolean> =>
      (await node(1).exec("test -e /etc/kubernetes/admin.conf")).code === 0;
    await until("kubeadm to begin", 3 * minutes, async () => run.exitCode !== null || hasBegun());
    expect(run.kill("SIGKILL")).toBe(true);
    await ended;

    await restore(0);
    for (const host of lab.hosts) expect(await secretOn(host)).toBe("sesame");
    expect(await k(node(1), "get deployments -o name")).toBe("deployment.apps/web\n");
  },
  15 * minutes,
);

test("an old token of a service account still works", async () => {
  const login = `--server https://${node(1).address}:6443 --certificate-authority /etc/kubernetes/pki/ca.crt`;
  const user = await node(1).must(
    `kubectl ${login} --token ${token} auth whoami -o jsonpath={.status.userInfo.username}`,
  );
  expect(user).toBe("system:serviceaccount:default:robot");
});

test("the hosts are nodes of the control plane, with the edits of the old manifest", async () => {
  const names = await k(node(0), "get nodes -l node-role.kubernetes.io/control-plane -o name");
  expect(names).toBe("node/etcd-host0\nnode/new-b\nnode/new-c\n");
  for (const host of lab.hosts) {
    expect(await host.must(`cat /${apiServerManifest}`)).toContain("--audit-policy-file");
    expect(await host.must("grep -o 'client-key.*: /.*' /etc/kubernetes/kubelet.conf")).toContain("client-current.pem");
  }
});

test("neither the vault nor the operator's folder has a key in clear", async () => {
  const secrets = [encryptionKey, caKey.split("\n")[2] ?? "", Buffer.from(caKey).toString("base64").slice(0, 200)];
  for (const path of [...(await filesBelow(operator.folder)), ...(await filesBelow(safe))]) {
    const text = await readFile(path, "latin1");
    expect(
      secrets.filter((secret) => text.includes(secret)),
      path,
    ).toEqual([]);
  }
});

test(
  "kubeadm renews certificates and upgrades a new node, and it survives a reboot",
  async () => {
    await node(1).must("kubeadm certs renew all", { timeout: 2 * minutes });
    await node(1).must("kubeadm upgrade node", { timeout: 10 * minutes });
    await node(1).reboot();
    await untilApiReady(lab.hosts);
    expect(await secretOn(node(1))).toBe("sesame");
    await ends(0, "up", "--yes");
  },
  20 * minutes,
);

test(
  "one node that is lost again is made anew beside the others",
  async () => {
    await ends(0, "backup", ...keys());
    await node(2).powerLoss();
    for (const path of ["etc/kubernetes", "var/lib/etcd", "var/lib/kubelet", "var/lib/quorate"])
      await rm(join(node(2).root, path), { recursive: true });
    await node(2).boot();
    await ends(0, "restore", "--yes");
    for (const host of lab.hosts) expect(await secretOn(host)).toBe("sesame");
  },
  15 * minutes,
);
