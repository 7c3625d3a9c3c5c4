/**
 * Follows docs/tutorial.md: from the tutorial's environment.sh and CA to its own last loop.
 * @module-tag promise/tutorial
 */
import { X509Certificate } from "node:crypto";
import { appendFile, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { gencert } from "../pki/real-cfssl.ts";
import { archivesOf } from "./archives.ts";
import { project } from "./folders.ts";
import { Guide } from "./guide.ts";
import { createLab, type Lab } from "./lab.ts";
import { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";
import { acceptingWeakRoles } from "../support/weak-roles.ts";

const environment = `#!/usr/bin/bash
export NODE_NAME=etcd-host0
export NODE_IP=10.64.3.7
export NODE_IPS="10.64.3.7 10.64.3.8 10.66.3.86"
export ETCD_NODES=etcd-host0=https://10.64.3.7:2380,etcd-host1=https://10.64.3.8:2380,etcd-host2=https://10.66.3.86:2380
export ETCD_ENDPOINTS="https://10.64.3.7:2379,https://10.64.3.8:2379,https://10.66.3.86:2379"
`;

const loop = `for ip in \${NODE_IPS}; do
  ETCDCTL_API=3 /root/local/bin/etcdctl \\
  --endpoints=https://\${ip}:2379 \\
  --cacert=/etc/kubernetes/ssl/ca.pem \\
  --cert=/etc/etcd/ssl/etcd.pem \\
  --key=/etc/etcd/ssl/etcd-key.pem \\
  endpoint health; done`;

const caFile = "/etc/kubernetes/ssl/ca.pem";
const [oldVersion, newVersion] = ["3.4.23", "3.5.30"] as const;
const guide: Guide = new Guide("tutorial");

let lab: Lab;
let operator: Operator;
/** What `kubernetesFiles` printed before quorate came. */
let before: string[];

const local = (name: string): Promise<string> => readFile(join(operator.folder, name), "utf8");
const everywhere = (script: string): Promise<string[]> => Promise.all(lab.hosts.map((host) => host.must(script)));
const thrice = (value: string): string[] => [value, value, value];

/** The first two hosts have files of Kubernetes, and the third has none of these directories. */
const kubernetesFiles = (): Promise<string[]> =>
  Promise.all(
    lab.hosts.slice(0, 2).map((host) =>
      host.must(`set -e
        sha256sum /etc/kubernetes/ssl/* /root/local/bin/kubectl /etc/etcd/ssl/flanneld.pem
        stat -c '%n %a %U:%G %i %y' /etc/kubernetes/ssl /etc/kubernetes/ssl/*
        stat -c '%n %a %U:%G' /etc/kubernetes /root/local /root/local/bin /etc/etcd /etc/etcd/ssl`),
    ),
  );

async function succeeds(...args: readonly string[]): Promise<void> {
  const ended = await operator.quorate(args);
  expect(ended.code, said(ended)).toBe(0);
}

async function expectLoopToPass(): Promise<void> {
  for (const output of await everywhere(`set -e; exec 2>&1\n${environment}${loop}`))
    expect(output.match(/^\S+(?= is healthy)/gm)).toEqual(lab.hosts.map(({ address }) => `https://${address}:2379`));
}

/** @returns code and member of each problem for which `up` refuses */
async function refusals(): Promise<string[]> {
  const ended = await operator.quorate(["up", "--yes", "--json"]);
  expect(ended.code, said(ended)).toBe(1);
  const { problems } = JSON.parse(ended.stdout) as { problems: Record<string, string>[] };
  return problems.filter(({ severity }) => severity === "refuse").map(({ code, member }) => `${code} ${member}`);
}

beforeAll(async () => {
  lab = await createLab();
  operator = await Operator.of(lab);
  await rm(operator.file);
  await writeFile(join(operator.folder, "environment.sh"), environment);
  const names = [{ C: "CN", ST: "BeiJing", L: "BeiJing", O: "k8s", OU: "System" }];
  for (const name of ["ca", "other"])
    gencert(operator.folder, name, { CN: "kubernetes", key: { algo: "rsa", size: 2048 }, names }, ["-initca"]);
  for (const host of lab.hosts.slice(0, 2))
    await host.must(`set -e
      mkdir -p /etc/kubernetes/ssl /root/local/bin /etc/etcd/ssl
      printf %s '${await local("ca.pem")}' >${caFile}
      for file in /etc/kubernetes/ssl/kubernetes.pem /root/local/bin/kubectl /etc/etcd/ssl/flanneld.pem; do
        echo "$file" >"$file"
      done
      chmod 750 /etc/kubernetes/ssl /root/local/bin; chmod 751 /etc/etcd/ssl; chgrp adm /etc/etcd/ssl`);
  before = await kubernetesFiles();
  await guide.follow(operator, "Write the cluster file");
  const release = `release: { sources: [given], from: ${await archivesOf([oldVersion, newVersion])} }`;
  await appendFile(operator.file, `etcd:\n  version: ${oldVersion}\n${release}\n`);
  await writeFile(operator.file, acceptingWeakRoles(await readFile(operator.file, "utf8")));
});
afterAll(() => lab?.destroy());

test("another CA and a file in the way are named before any host is changed", async () => {
  const host = lab.host("etcd-host2");
  await host.must(`set -e
    mkdir -p /etc/kubernetes/ssl /etc/etcd/ssl
    printf %s '${await local("other.pem")}' >${caFile}
    echo theirs >/etc/etcd/ssl/etcd.pem`);
  expect(await refusals()).toEqual(["E_HOST_IN_THE_WAY etcd-host2", "E_CA_COPY etcd-host2"]);
  expect(await host.must(`cat ${caFile} /etc/etcd/ssl/etcd.pem`)).toBe(`${await local("other.pem")}theirs\n`);
  expect(await everywhere("ls -d /opt/etcd /var/lib/etcd /var/lib/quorate 2>/dev/null; :")).toEqual(thrice(""));
  await host.must("rm -r /etc/kubernetes /etc/etcd");
});

test("the tutorial's loop passes on every node after `up`", async () => {
  await guide.follow(operator, "Build the cluster");
  await expectLoopToPass();
  expect(await everywhere(`systemctl is-active etcd; cat ${caFile}`)).toEqual(
    thrice(`active\n${await local("ca.pem")}`),
  );
  await succeeds("plan");
});

test("the README has the same two commands, and its loop passes on every node", async () => {
  const section =
    /^## From the tutorial$(.*?)^## /ms.exec(await readFile(join(project, "README.md"), "utf8"))?.[1] ?? "";
  const [commands = "", check = ""] = [...section.matchAll(/^```\n(.*?)\n```$/gms)].map(([, block]) => block);
  const page = await readFile(join(project, "docs", "tutorial.md"), "utf8");
  expect(commands.split("\n").map((line) => page.includes(`\n${line}\n`))).toEqual([true, true]);
  for (const host of lab.hosts) {
    await host.must("cat >/tmp/environment.sh", { input: environment });
    const output = await host.must("cd /tmp; bash -e 2>&1; rm environment.sh", { input: check });
    expect(output.match(/is healthy/g)).toHaveLength(3);
  }
});

test("of the CA's certificates, the API server's reads a Secret, flanneld's its own keys, and others nothing", async () => {
  const secret = "/registry/secrets/default/token";
  expect((await operator.etcdctl(["put", secret, "hidden"])).code).toBe(0);
  async function as(commonName: string, ...args: readonly string[]): Promise<string> {
    const request = { CN: commonName, hosts: [], key: { algo: "ecdsa", size: 256 } };
    gencert(operator.folder, "client", request, ["-ca=ca.pem", "-ca-key=ca-key.pem"]);
    const files = {
      ETCDCTL_CERT: join(operator.folder, "client.pem"),
      ETCDCTL_KEY: join(operator.folder, "client-key.pem"),
    };
    return said(await operator.etcdctl(args, files));
  }
  for (const name of ["kubernetes", "kubernetes-master"]) expect(await as(name, "get", secret)).toContain("hidden");
  for (const name of ["system:node:worker", "admin", "etcd-host0", "flanneld"])
    expect(await as(name, "get", secret)).toContain("permission denied");
  expect(await as("flanneld", "put", "/kubernetes/network/config", "{}")).toContain("OK");
});

test("the CA's key is on no host", async () => {
  const search = (line: string): Promise<string[]> =>
    everywhere(`grep -rlF -e '${line}' /etc /root /opt /tmp /var/lib/quorate /var/lib/etcd; :`);
  // The search does find the certificate. The middle of an RSA key is private in every encoding.
  for (const found of await search((await local("ca.pem")).split("\n")[5] ?? "")) expect(found).toContain(caFile);
  expect(await search((await local("ca-key.pem")).split("\n")[12] ?? "")).toEqual(thrice(""));
  expect(await everywhere("grep -rl 'RSA PRIVATE KEY' /etc/etcd /etc/kubernetes; :")).toEqual(thrice(""));
});

test("the loop passes with the new certificates after `certs renew`", async () => {
  const serials = async (): Promise<string[]> =>
    (await everywhere("cat /etc/etcd/ssl/etcd.pem")).map((pem) => new X509Certificate(pem).serialNumber);
  const old = await serials();
  await succeeds("certs", "renew", "--force", "--yes");
  expect(new Set([...old, ...(await serials())]).size).toBe(6);
  await expectLoopToPass();
});

test("the loop passes with the new etcdctl after an upgrade", async () => {
  // quorate does not upgrade a 3.4 that nobody has written to.
  const put = await operator.etcdctl(["put", "key", "value"]);
  expect(put.code, said(put)).toBe(0);
  await succeeds("upgrade", "--to", newVersion, "--yes");
  const versions = await everywhere("/root/local/bin/etcdctl version; /root/local/bin/etcd --version");
  for (const output of versions) expect(output.match(/\b3\.\d+\.\d+\b/g)).toEqual([newVersion, newVersion]);
  await expectLoopToPass();
});

test("a file that has replaced a link refuses `up`, and stays", async () => {
  const host = lab.host("etcd-host1");
  await host.must("rm /root/local/bin/etcdctl; echo theirs >/root/local/bin/etcdctl");
  expect(await refusals()).toEqual(["E_HOST_IN_THE_WAY etcd-host1"]);
  expect(await host.must("cat /root/local/bin/etcdctl")).toBe("theirs\n");
});

test("`destroy` removes quorate's links, and leaves the files of others as they were", async () => {
  await succeeds("destroy", "--yes", "--name", "etcd");
  expect(await kubernetesFiles()).toEqual(before);
  expect(await everywhere("find /root/local/bin /etc/etcd/ssl -mindepth 1 -printf '%f\\n' | sort")).toEqual([
    "flanneld.pem\nkubectl\n",
    "etcdctl\nflanneld.pem\nkubectl\n",
    "",
  ]);
  expect(await everywhere(`cat ${caFile}`)).toEqual(thrice(await local("ca.pem")));
});
