/** An external etcd as kubeadm's guide builds it: static pods on hosts without a control plane, and ca.key on the first. */
import { copyFile, cp, rm, writeFile } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { stringify } from "yaml";
import { demandDescribed } from "../cli/output.ts";
import { clients, kubeletProgram, needClients } from "../recovery/real-clients.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { project } from "./folders.ts";
import type { LabHost } from "./host.ts";
import { imageRepository, kubernetesVersion } from "./kubeadm-install.ts";
import { createLab, tutorialHosts, type Lab } from "./lab.ts";
import { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

const version = "3.5.30";
const pki = "/etc/kubernetes/pki";
const ofMembers = tutorialHosts.flatMap(({ address }) => ["--ssh", address]);
const patience = { timeout: 400_000, interval: 1_000 };

let lab: Lab;
let operator: Operator;

const first = (): LabHost => lab.host("etcd-host0");

function configuration({ name, address }: LabHost, validity: string): string {
  const apiVersion = "kubeadm.k8s.io/v1beta4";
  const flags = {
    "initial-cluster": lab.hosts.map((host) => `${host.name}=https://${host.address}:2380`).join(","),
    "initial-cluster-state": "new",
    "listen-client-urls": `https://${address}:2379`,
  };
  const extraArgs = Object.entries(flags).map(([flag, value]) => ({ name: flag, value }));
  const local = { imageTag: `${version}-0`, serverCertSANs: [address], peerCertSANs: [address], extraArgs };
  const nodeRegistration = { name, criSocket: "unix:///run/containerd/containerd.sock" };
  const cluster = { kubernetesVersion, imageRepository, certificateValidityPeriod: validity, etcd: { local } };
  const documents = [
    { apiVersion, kind: "InitConfiguration", nodeRegistration, localAPIEndpoint: { advertiseAddress: address } },
    { apiVersion, kind: "ClusterConfiguration", ...cluster },
  ];
  return documents.map((one) => stringify(one)).join("---\n");
}

/** The first host makes the certificates of each, and keeps its own. */
async function distributeCertificates(validity: string): Promise<void> {
  for (const host of lab.hosts.toReversed()) {
    await writeFile(join(first().root, "root/certificates.yaml"), configuration(host, validity));
    await first().must(`set -e; kubeadm init phase certs etcd-ca --config /root/certificates.yaml
      find ${pki} -type f ! -name 'ca.*' -delete
      for name in etcd-server etcd-peer etcd-healthcheck-client apiserver-etcd-client; do
        kubeadm init phase certs $name --config /root/certificates.yaml
      done`);
    const filter = (path: string): boolean => basename(path) !== "ca.key";
    if (host !== first()) await cp(join(first().root, pki), join(host.root, pki), { recursive: true, filter });
  }
}

async function healthyMembers(host = first()): Promise<number> {
  const at = (name: string): string => join(host.root, pki, "etcd", name);
  const login = [
    "--cacert",
    at("ca.crt"),
    "--cert",
    at("healthcheck-client.crt"),
    "--key",
    at("healthcheck-client.key"),
  ];
  const endpoints = `--endpoints=${lab.hosts.map(({ address }) => `https://${address}:2379`).join(",")}`;
  const { stdout, stderr } = await lab.run([
    join(etcdFolder(version), "etcdctl"),
    ...login,
    endpoints,
    "endpoint",
    "health",
  ]);
  return `${stdout}${stderr}`.split(" is healthy").length - 1;
}

/** @returns what it has printed */
async function expectExit(code: number, ...args: readonly string[]): Promise<string> {
  const ended = await operator.quorate(args, { env: { COLUMNS: "80" }, timeout: 600_000 });
  expect(ended.code, said(ended)).toBe(code);
  if (args.includes("--json")) demandDescribed(args, ended.stdout);
  return ended.stdout + ended.stderr;
}

beforeAll(async () => {
  needClients();
  lab = await createLab({ containers: true });
  operator = await Operator.of(lab);
  await rm(operator.file);
  const kubeadm = join(dirname(clients.apiServer), "kubeadm");
  const programs = [
    kubeadm,
    kubeletProgram,
    join(etcdFolder(version), "etcd"),
    join(project, "test/lab/kubelet-setup.sh"),
  ];
  for (const host of lab.hosts)
    for (const path of programs) await copyFile(path, join(host.root, "usr/local/bin", basename(path)));
  await distributeCertificates("8760h");
  await Promise.all(
    lab.hosts.map(async (host) => {
      await writeFile(join(host.root, "root/kubeadm.yaml"), configuration(host, "8760h"));
      await host.must("kubeadm init phase etcd local --config /root/kubeadm.yaml");
      await host.must(`sh /usr/local/bin/kubelet-setup.sh ${imageRepository}/etcd:${version}-0`, { timeout: 400_000 });
    }),
  );
}, 1_800_000);
afterAll(() => lab?.destroy());

test("after its certificates have expired, one command makes three members healthy", async () => {
  await expect.poll(() => healthyMembers(), patience).toBe(3);
  await distributeCertificates("1s");
  // Open connections would hide the expiry.
  await Promise.all(lab.hosts.map((host) => host.must("kill -KILL $(pgrep -x etcd)")));
  await expect.poll(() => healthyMembers(), patience).toBe(0);
  expect(await expectExit(1, "certs", ...ofMembers)).toContain(`quorate certs renew ${ofMembers.join(" ")}`);
  // After a second exit, kubelet waits before it starts the pod again.
  await lab.host("etcd-host1").must("until pgrep -x etcd; do sleep 0.2; done; kill -KILL $(pgrep -x etcd)");
  const kept = `cd /etc/kubernetes && find manifests pki -name '*.key' -o -name ca.crt -o -name '*.yaml' | sort | xargs sha256sum`;
  const digests = (): Promise<string[]> => Promise.all(lab.hosts.map((host) => host.must(kept)));
  const before = await digests();
  await expectExit(0, "certs", "renew", ...ofMembers, "--yes");
  for (const host of lab.hosts) expect(await healthyMembers(host)).toBe(3);
  expect(await digests()).toEqual(before);
  await expectExit(0, "certs", ...ofMembers, "--json");
}, 1_800_000);

test("the API servers' certificate beside them is renewed only when it is named", async () => {
  const path = `${pki}/apiserver-etcd-client.crt`;
  const validity = (): Promise<boolean[]> =>
    Promise.all(
      lab.hosts.map(async (host) => (await host.exec(`openssl x509 -in ${path} -checkend 86400`)).code === 0),
    );
  expect(await validity()).toEqual([false, false, false]);
  await expectExit(0, "certs", "renew", ...ofMembers, "--also", `${first().address}:${path}`, "--yes", "--json");
  expect(await validity()).toEqual([true, false, false]);
}, 600_000);
