/** Running members whose certificates have expired, and supplied ones that the operator replaces. */
import { X509Certificate } from "node:crypto";
import { execFileSync, spawn } from "node:child_process";
import { appendFileSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { trustPaths } from "../../src/engine/observe/question.ts";
import { pkiFolder } from "../../src/adapters/pki/files.ts";
import { openAuthority } from "../../src/adapters/pki/open-authority.ts";
import { servedCertificate } from "../../src/adapters/pki/served.ts";
import { openWorld } from "../../src/world/open.ts";
import { said } from "../support/ended.ts";
import { quickPaces, Serving } from "../heal/serving.ts";
import { opensslCa, opensslLeaf } from "../pki/openssl.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { freePorts } from "../support/free-ports.ts";
import { oneOf } from "../support/matrix.ts";
import { LocalCluster } from "../harness/local/cluster.ts";

const day = 86_400_000;

async function site(tls: string) {
  const operator = new LocalCluster();
  onTestFinished(() => operator.leave());
  // With supplied certificates and no key of their CA, quorate has no certificate for the user root.
  const isSupplied = tls.includes("certificates:");
  await operator.prepare();
  operator.writeFile(`tls: ${tls}`, isSupplied ? { auth: { enabled: false } } : {});
  const spec = () => operator.spec();
  async function run(code: number, ...args: string[]) {
    const ended = await operator.quorate(...args);
    expect(ended.code, said(ended)).toBe(code);
    return said(ended).replace(/\s+/g, " ");
  }
  async function etcdctl(...args: string[]) {
    const { files } = (await openAuthority(await spec()).client())!;
    const endpoints = (await spec()).members.map(({ client }) => client.url).join(",");
    const login = [`--cacert=${files.ca}`, `--cert=${files.cert}`, `--key=${files.key}`, `--endpoints=${endpoints}`];
    return execFileSync(join(etcdFolder("3.5.30"), "etcdctl"), [...login, ...args], { encoding: "utf8" }).trim();
  }
  return { operator, spec, run, etcdctl };
}

/** A running cluster with one key and a backup, whose certificates and CA were issued this many days ago. */
async function siteOfAge(days: number) {
  const made = await site("{ validity: { ca: 100d, leaf: 10d } }");
  await made.run(0, "up", "--yes");
  await made.etcdctl("put", "kept", "yes");
  await made.run(0, "backup", "--no-verify");
  await made.run(0, "stop", "--yes");
  const spec = await made.spec();
  rmSync(pkiFolder(spec), { recursive: true });
  const earlier = openAuthority(spec, { clock: { now: () => Date.now() - days * day } });
  await earlier.client();
  for (const member of spec.members)
    for (const { name, bytes } of (await earlier.issue(member.name)).files)
      writeFileSync(join(trustPaths(spec, member).live, name), await bytes());
  const world = await openWorld(spec);
  await Promise.all(spec.members.map(({ name, unit }) => world.host(name).act([{ do: "start", unit }])));
  await world.close();
  return made;
}

const expiredCa = () => siteOfAge(101);

test(
  "`certs rotate-ca` gets a cluster with an expired CA back, and the other verbs advise it",
  { tags: ["promise/expired"] },
  async () => {
    const { run, etcdctl } = await expiredCa();
    for (const verb of [["recover"], ["restore", "latest"]])
      expect(await run(1, ...verb, "--yes"), verb.join(" ")).toMatch(/E_CERT_EXPIRED.*quorate certs rotate-ca/);
    for (const verb of [["certs", "issue", "app"], ["backup"]])
      expect(await run(1, ...verb), verb.join(" ")).toMatch(/E_CERT_EXPIRED.*quorate certs rotate-ca/);
    for (const verb of ["status", "health"])
      expect(await run(1, verb)).toMatch(/cause the CA expired on .* next run `quorate certs rotate-ca`/);
    expect(await run(0, "certs", "rotate-ca", "--yes")).toContain("give every client the new ca.pem");
    expect(await etcdctl("get", "kept", "--print-value-only")).toBe("yes");
    expect(await run(0, "up", "--yes")).toContain("Nothing to do");
  },
);

const repairs = [
  ["recover", 2],
  ["restore", 3],
] as const;

test.each(oneOf<(typeof repairs)[number]>(repairs[0], repairs))(
  "`%s` installs the new CA when data is lost too",
  async (verb, lost) => {
    const { run, etcdctl, spec } = await expiredCa();
    await run(0, "stop", "--yes");
    for (const { paths } of (await spec()).members.slice(0, lost)) rmSync(paths.data, { recursive: true });
    expect(await run(1, "certs", "rotate-ca", "--yes")).toContain("E_DATA_LOST");
    await run(
      0,
      verb,
      ...(verb === "restore" ? ["latest"] : ["--replace-data=etcd-0", "--replace-data=etcd-1", "--name=trial"]),
      "--yes",
    );
    expect(await etcdctl("get", "kept", "--print-value-only")).toBe("yes");
    expect(await run(0, "up", "--yes")).not.toContain("restart");
  },
);

test("a supplied CA that has expired is replaced on request", async () => {
  const { operator, spec, run, etcdctl } = await expiredCa();
  const [file, pki] = [join(operator.folder, "cluster.yaml"), pkiFolder(await spec())];
  for (const name of ["ca.pem", "ca-key.pem"]) renameSync(join(pki, name), join(operator.folder, name));
  writeFileSync(file, readFileSync(file, "utf8").replace("tls: { ", "tls: { ca: { cert: ca.pem, key: ca-key.pem }, "));
  expect(await run(1, "up", "--yes")).toMatch(/E_CERT_EXPIRED.*--replace-supplied/);
  await run(0, "certs", "rotate-ca", "--replace-supplied", "--yes");
  expect(await etcdctl("get", "kept", "--print-value-only")).toBe("yes");
});

test("`recover` advises the renewal of expired certificates, and `doctor --fix` renews them", async () => {
  const { run, etcdctl } = await siteOfAge(11);
  expect(await run(1, "recover", "--yes")).toMatch(/E_CERT_EXPIRED.*quorate certs renew/);
  await run(0, "doctor", "--fix", "--yes");
  expect(await etcdctl("get", "kept", "--print-value-only")).toBe("yes");
});

test("healing renews expired certificates, also outside of the maintenance window", async () => {
  const { operator, etcdctl } = await siteOfAge(11);
  const inThreeDays = new Date(Date.now() + 3 * day).toUTCString().slice(0, 3);
  appendFileSync(
    join(operator.folder, "cluster.yaml"),
    `heal: on\nmaintenance: { window: ${inThreeDays} 02:00-04:00 }\n`,
  );
  const [port] = await freePorts(1);
  writeFileSync(join(operator.folder, "serve.yaml"), `listen: ${port}\n${quickPaces}`);
  const serving = new Serving(
    spawn(process.execPath, [operator.main, "serve"], { cwd: operator.folder, env: operator.env }),
  );
  onTestFinished(() => serving.end());
  await serving.logged("quorate certs renew (serve: schedule)");
  await serving.seesHealth();
  expect(await etcdctl("get", "kept", "--print-value-only")).toBe("yes");
});

test("replaced supplied certificates are served, also with a byte order mark and with a new CA", async () => {
  const { operator, spec, run } = await site("{ ca: { cert: ca.pem }, certificates: { cert: e.pem, key: e-key.pem } }");
  const read = (name: string) => readFileSync(join(operator.folder, name), "utf8");
  const write = (name: string, text: string) => writeFileSync(join(operator.folder, name), text);
  function supply() {
    const pair = opensslLeaf(operator.folder, "ca", "e", { names: "IP:127.0.0.1" });
    const { fingerprint256 } = new X509Certificate(readFileSync(pair.cert));
    for (const file of [pair.cert, pair.key]) writeFileSync(file, `\uFEFF${readFileSync(file, "utf8")}`);
    return fingerprint256;
  }
  async function served() {
    const listeners = (await spec()).members.flatMap(({ client, peer }) => [client, peer]);
    const all = await Promise.all(listeners.map(({ port }) => servedCertificate("127.0.0.1", port, undefined, 30_000)));
    return [...new Set(all.map(({ chain }) => new X509Certificate(chain[0]!).fingerprint256))];
  }
  opensslCa(operator.folder, "ca");
  supply();
  await run(0, "up", "--yes");
  for (const verb of [["up"], ["certs", "renew"]]) {
    const next = supply();
    expect(await run(0, ...verb, "--yes")).not.toContain("restart it");
    expect(await served()).toEqual([next]);
  }
  const oldPair = ["e.pem", "e-key.pem"].map((name) => [name, read(name)] as const);
  const oldCa = read("ca.pem");
  opensslCa(operator.folder, "ca", ["-subj", "/CN=next"]);
  const newCa = read("ca.pem");
  supply();
  expect(await run(1, "up", "--yes")).toContain("with both CAs in the CA's file");
  for (const [name, text] of oldPair) write(name, text);
  write("ca.pem", oldCa + newCa);
  await run(0, "up", "--yes");
  write("ca.pem", newCa + oldCa);
  const last = supply();
  await run(0, "up", "--yes");
  write("ca.pem", newCa);
  await run(0, "up", "--yes");
  expect(await served()).toEqual([last]);
  expect(await run(0, "up", "--yes")).toContain("Nothing to do");
});
