/** The users that `init --layout tutorial` writes, with the tutorial's CA and a real kube-apiserver. */
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { parse, stringify } from "yaml";
import { run } from "../export/handed-cluster.ts";
import { gencert } from "../pki/real-cfssl.ts";
import { recover } from "../recovery/local-recovery.ts";
import { launchApiServer, needClients } from "../recovery/real-clients.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { freePorts } from "../support/free-ports.ts";
import { until } from "../support/until.ts";
import { LocalCluster } from "../harness/local/cluster.ts";

needClients();
const version = "3.5.30";
const names = {
  kubernetes: "kubernetes",
  master: "kubernetes-master",
  flanneld: "flanneld",
  kubelet: "system:node:n1",
};

test("the API server keeps its access through a restore, a recovery and a new member, and a kubelet has none", async () => {
  const cluster = new LocalCluster(version, { hasAuth: false });
  onTestFinished(() => cluster.leave());
  const at = (name: string): string => join(cluster.folder, name);
  const read = (name: string) => parse(readFileSync(at(name), "utf8"));
  const key = { algo: "rsa", size: 2048 };
  gencert(cluster.folder, "ca", { CN: "kubernetes", key }, ["-initca"]);
  for (const [name, CN] of Object.entries(names))
    gencert(cluster.folder, name, { CN, hosts: [], key }, ["-ca=ca.pem", "-ca-key=ca-key.pem"]);

  // The layout's paths need hosts, so its CA and its users go to members on this machine.
  const members = ["a=10.0.0.1", "b=10.0.0.2", "c=10.0.0.3"].flatMap((member) => ["--member", member]);
  await cluster.must(
    "init",
    "-f",
    "hosts.yaml",
    "--layout",
    "tutorial",
    "--ca-cert",
    "ca.pem",
    "--ca-key",
    "ca-key.pem",
    ...members,
  );
  await cluster.prepare();
  const { tls, auth } = read("hosts.yaml");
  const file = { ...read("cluster.yaml"), tls };
  writeFileSync(at("cluster.yaml"), stringify(file));
  const refused = await cluster.quorate("up", "--yes");
  expect([refused.code, refused.stdout + refused.stderr]).toEqual([1, expect.stringContaining("E_FULL_ACCESS")]);
  writeFileSync(at("cluster.yaml"), stringify({ ...file, auth }));
  const weak = await cluster.quorate("up", "--yes");
  expect([weak.code, weak.stdout + weak.stderr]).toEqual([1, expect.stringContaining("E_WEAK_ROLES")]);
  writeFileSync(at("cluster.yaml"), stringify({ ...file, auth: { ...auth, "accept-weak-roles": true } }));
  await cluster.must("up", "--yes");

  const endpoints = async (): Promise<string[]> =>
    (await cluster.json<{ members: { url: string }[] }>("health")).members.map(({ url }) => url);
  const filesOf = (name: string) => ({ ca: at("ca.pem"), cert: at(`${name}.pem`), key: at(`${name}-key.pem`) });

  /** Starts an API server with this certificate, which stores a Secret. @returns the names of all Secrets */
  async function storeSecret(certificate: string, name: string, urls: readonly string[]): Promise<string[]> {
    mkdirSync(at(name));
    const { child, send } = await launchApiServer(at(name), { endpoints: urls, files: filesOf(certificate) });
    try {
      const path = "/api/v1/namespaces/default/secrets";
      await until(async () => [201, 409].includes((await send(path, { metadata: { name } })).status), 120_000);
      expect(readFileSync(at(`${name}/api-server.log`), "utf8")).not.toContain("permission denied");
      return JSON.parse((await send(path)).body).items.map(
        (item: { metadata: { name: string } }) => item.metadata.name,
      );
    } finally {
      child.kill("SIGKILL");
    }
  }

  async function expectOthersConfined(urls: readonly string[]): Promise<void> {
    for (const url of urls) {
      const as = (name: string, ...args: string[]) => {
        const { ca, cert, key: keyFile } = filesOf(name);
        const login = [`--endpoints=${url}`, `--cacert=${ca}`, `--cert=${cert}`, `--key=${keyFile}`];
        return run(join(etcdFolder(version), "etcdctl"), [...login, ...args]);
      };
      for (const name of ["kubelet", "flanneld"])
        expect((await as(name, "get", "/registry/secrets/", "--prefix")).stderr).toContain("permission denied");
      expect((await as("flanneld", "put", "/kubernetes/network/config", "{}")).stdout).toBe("OK\n");
    }
  }

  const first = await endpoints();
  expect(await storeSecret("kubernetes", "first", first)).toEqual(["first"]);
  await expectOthersConfined(first);

  await cluster.must("backup");
  await cluster.must("restore", "--yes");
  expect(await storeSecret("master", "restored", first)).toEqual(["first", "restored"]);
  await expectOthersConfined(first);

  await cluster.kill("etcd-1", "etcd-2");
  for (const member of ["etcd-1", "etcd-2"]) rmSync(join(cluster.dataOf(member), "member"), { recursive: true });
  await cluster.must(...recover);
  expect(await storeSecret("kubernetes", "recovered", first)).toEqual(["first", "recovered", "restored"]);
  await expectOthersConfined(first);

  const [client, peer] = await freePorts(2);
  const grown = { ...file.members, "etcd-3": { client: { port: client }, peer: { port: peer } } };
  writeFileSync(at("cluster.yaml"), stringify({ ...file, auth, members: grown, "allow-even": true }));
  await cluster.must("up", "--yes");
  const added = (await endpoints()).filter((url) => !first.includes(url));
  expect(await storeSecret("master", "joined", added)).toEqual(["first", "joined", "recovered", "restored"]);
  await expectOthersConfined(added);
}, 900_000);
