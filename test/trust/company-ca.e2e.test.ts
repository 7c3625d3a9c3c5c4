/** Runs the commands of docs/certificates.md. openssl signs through an intermediate, and etcdctl judges. */
import { X509Certificate } from "node:crypto";
import { appendFileSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { afterEach, beforeEach, expect, test } from "vitest";
import { loadSpec } from "../../src/cluster-file/load.ts";
import { said, type Ended } from "../support/ended.ts";
import { HandedCluster, run } from "../export/handed-cluster.ts";
import { openssl, opensslCa, opensslLeaf } from "../pki/openssl.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";

const version = "3.5.30";
const guide: string = readFileSync(new URL("../../docs/certificates.md", import.meta.url), "utf8");

let cluster: HandedCluster;
let endpoints: string[];
const read = (name: string): string => readFileSync(cluster.at(name), "utf8");

beforeEach(async () => {
  cluster = new HandedCluster(version, { name: "etcd", members: ["etcd-0", "etcd-1", "etcd-2"] });
  await cluster.prepare();
  endpoints = (await loadSpec(cluster.at("cluster.yaml"))).members.map(({ client }) => client.url);
  opensslCa(cluster.folder, "company-root", ["-days", "3650"]);
  opensslLeaf(cluster.folder, "company-root", "issuing", { ca: true, usages: "", days: "1000" });
});
afterEach(() => cluster.leave());

/** Runs a block of commands below a heading, and consents to its changes. @returns what it printed */
async function follow(heading: string, index = 0): Promise<string> {
  const section = guide.split(/^###? /m).find((text) => text.startsWith(`${heading}\n`)) ?? "";
  const block = [...section.matchAll(/^```sh\n(.*?)^```$/gms)][index]?.[1];
  if (block === undefined) throw new Error(`the guide has no commands under "${heading}"`);
  const commands = block.replaceAll(/^quorate (up|certs renew)/gm, "$& --yes");
  const script = `cd "$SITE"\nquorate() { "$NODE" "$MAIN" "$@"; }\n${commands}`;
  const env = { ...cluster.env, SITE: cluster.folder, NODE: process.execPath, MAIN: cluster.main };
  const ended = await run("sh", ["-ec", script], env, 300_000);
  expect(ended.code, `${heading}: ${said(ended)}`).toBe(0);
  return ended.stdout;
}

function sign(): void {
  const signer = ["-CA", "issuing.pem", "-CAkey", "issuing-key.pem", "-days", "365", "-copy_extensions", "copy"];
  for (const name of readdirSync(cluster.at("requests")).filter((one) => one.endsWith(".csr"))) {
    const leaf = openssl(cluster.folder, "x509", "-req", "-in", `requests/${name}`, ...signer);
    writeFileSync(cluster.at("requests", name.replace(/csr$/, "crt")), leaf + read("issuing.pem"));
  }
  writeFileSync(cluster.at("requests/ca.pem"), read("company-root.pem"));
}

type Credentials = readonly [ca: string, cert: string, key: string];
const ofCompany: Credentials = ["company-root.pem", "requests/client.crt", "requests/client.key"];
const ofOldCa: Credentials = ["both.pem", "app/app.pem", "app/app-key.pem"];

const etcdctl = ([ca, cert, key]: Credentials, ...args: string[]): Promise<Ended> =>
  run(`${etcdFolder(version)}/etcdctl`, args, {
    ETCDCTL_ENDPOINTS: endpoints.join(","),
    ETCDCTL_CACERT: cluster.at(ca),
    ETCDCTL_CERT: cluster.at(cert),
    ETCDCTL_KEY: cluster.at(key),
  });

async function healthyFor(credentials: Credentials): Promise<number> {
  const { stdout, stderr } = await etcdctl(credentials, "endpoint", "health");
  return `${stdout}${stderr}`.split(" is healthy").length - 1;
}

function servedSerial(url: string): string {
  const pair = ["-cert", "requests/client.crt", "-key", "requests/client.key", "-cert_chain", "issuing.pem"];
  return new X509Certificate(openssl(cluster.folder, "s_client", "-connect", new URL(url).host, ...pair)).serialNumber;
}

test("a cluster on its own CA changes to the company's in three runs, and is renewed", async () => {
  await cluster.must("up", "--yes");
  await cluster.must("certs", "issue", "app", "--grant", "readwrite kept", "--out", "app");
  await cluster.export("flannel");
  await follow("Request the certificates");
  sign();
  expect(await follow("1. Trust both CAs")).toContain("E_CLIENT_OUTDATED");
  await cluster.export("flannel");
  expect((await etcdctl(ofOldCa, "put", "kept", "yes")).code).toBe(0);
  expect(await healthyFor(["both.pem", "requests/client.crt", "requests/client.key"])).toBe(3);
  expect(await follow("2. Change the certificates")).not.toMatch(/restart it/);
  expect([await healthyFor(ofOldCa), await healthyFor(ofCompany)]).toEqual([3, 3]);
  expect((await cluster.asFlannel("get", "/kubernetes/network/config")).code).toBe(0);
  expect(await follow("3. Drop the old CA")).toContain("E_CLIENT_CUT_OFF");
  await cluster.export("flannel");
  expect(await cluster.json("status")).toMatchObject({ clients: { problems: [] } });
  expect([await healthyFor(ofOldCa), await healthyFor(ofCompany)]).toEqual([0, 3]);

  await follow("Renew every year");
  sign();
  await follow("Renew every year", 1);
  const signed = [0, 1, 2].map((index) => new X509Certificate(read(`requests/etcd-${index}.crt`)).serialNumber);
  expect(endpoints.map(servedSerial)).toEqual(signed);
  await cluster.must("plan");
  await cluster.must("stop", "--yes");
  await cluster.must("up", "--yes");
  expect(await healthyFor(ofCompany)).toBe(3);
  expect((await etcdctl(ofCompany, "get", "kept", "--print-value-only")).stdout).toBe("yes\n");
}, 900_000);

test("a new cluster starts on the company's CA, and can be inspected without the members' keys", async () => {
  await follow("Request the certificates");
  sign();
  appendFileSync(cluster.at("requests/ca.pem"), read("issuing.pem"));
  const withAuth = (enabled: boolean): void =>
    writeFileSync(cluster.at("cluster.yaml"), read("cluster.yaml").replace(/enabled: \w+/, `enabled: ${enabled}`));
  withAuth(false);
  await follow("A new cluster");
  expect(await healthyFor(ofCompany)).toBe(3);
  const advice = async (): Promise<string[]> => (await (await cluster.library()).advise()).map(({ id }) => id);
  expect(await advice()).toContain("ca-opens-client-port");
  withAuth(true);
  await cluster.must("up", "--yes");

  rmSync(cluster.at("requests/etcd-1.key"));
  await cluster.must("health");
  await cluster.must("status");
  expect(await advice()).not.toContain("ca-opens-client-port");
  const { rows } = await (await cluster.library()).certificates();
  const chains = rows.filter(({ isCA }) => isCA).map(({ chain }) => chain);
  expect(chains).toEqual([["company-root"], ["issuing", "company-root"]]);
  expect((await cluster.quorate("up", "--yes")).stderr).toContain("E_TLS_FILE");
}, 600_000);
