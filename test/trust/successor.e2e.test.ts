/** `certs rotate-ca --replace-supplied` on a real member. etcdctl judges, with the files of an exported client. */
import { cpSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { expect, onTestFinished, test } from "vitest";
import { said } from "../support/ended.ts";
import { HandedCluster } from "../export/handed-cluster.ts";
import { opensslCa } from "../pki/openssl.ts";

const rotate = ["certs", "rotate-ca", "--replace-supplied", "--accept-downtime", "--yes"];

async function withSuppliedCa(more = ""): Promise<HandedCluster> {
  const cluster = new HandedCluster();
  onTestFinished(() => cluster.leave());
  for (const name of ["theirs", "peers"]) opensslCa(cluster.folder, name, ["-days", "3650"]);
  await cluster.create(`tls: { ca: { cert: theirs.pem, key: theirs-key.pem }${more} }`);
  return cluster;
}

async function expectExit(cluster: HandedCluster, code: number, ...args: readonly string[]): Promise<string> {
  const ended = await cluster.quorate(...args);
  expect(ended.code, said(ended)).toBe(code);
  return said(ended);
}

test.each([
  ["alone", ""],
  ["beside a CA for peers", ", peer-ca: { cert: peers.pem, key: peers-key.pem }"],
])("a supplied CA %s is replaced after a kill, and once an exported client has new files", async (_, more) => {
  const cluster = await withSuppliedCa(more);
  await cluster.export("flannel");
  expect((await cluster.killedAt(3, ...rotate)).code).toBe(255);
  expect(await expectExit(cluster, 3, ...rotate)).toMatch(/Continuing[^]*E_CA_WAITS/);
  expect((await cluster.asFlannel("put", "/kubernetes/network/kept", "yes")).code).toBe(0);
  await cluster.export("flannel");
  await cluster.must(...rotate);
  await cluster.export("flannel");
  expect((await cluster.asFlannel("get", "/kubernetes/network/kept", "--print-value-only")).stdout).toBe("yes\n");
  const { rows } = await (await cluster.library()).certificates();
  expect(rows.filter(({ issuer }) => issuer.includes("theirs"))).toEqual([]);
  await cluster.must("plan");
});

test("an operator with the earlier records is refused, with the earlier cluster file and with the new one", async () => {
  const cluster = await withSuppliedCa();
  const [file, pki] = [cluster.at("cluster.yaml"), cluster.at(".quorate/trial/pki")];
  const earlier = readFileSync(file, "utf8");
  cpSync(pki, cluster.at("older"), { recursive: true, verbatimSymlinks: true });
  await cluster.must(...rotate);
  const edited = readFileSync(file, "utf8");
  renameSync(pki, cluster.at("newer"));
  renameSync(cluster.at("older"), pki);
  for (const text of [earlier, edited]) {
    writeFileSync(file, text);
    expect(await expectExit(cluster, 1, "up", "--yes")).toContain("E_TRUST_REPLACED");
  }
});
