/**
 * `certs csr`, judged by openssl.
 * @module-tag slow
 */
import { appendFileSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { requestCertificates, type RequestedCertificates } from "../../src/jobs/certs/csr.ts";
import { fileContext } from "../../src/jobs/connect/file-context.ts";
import { openssl } from "./openssl.ts";
import { testFolder } from "./test-folder.ts";

function site(more = ""): string {
  const folder = testFolder();
  writeFileSync(
    join(folder, "cluster.yaml"),
    `name: demo\nmembers:\n  a: 10.0.0.1\n  b: 10.0.0.2\n  client: 10.0.0.3\n${more}`,
  );
  return folder;
}

const request = (cwd: string, out = "out"): Promise<RequestedCertificates> =>
  requestCertificates(fileContext("cluster.yaml", { cwd, command: "a test" }), { out });

const textOf = (folder: string, name: string): string =>
  openssl(folder, "req", "-in", `out/${name}.csr`, "-verify", "-noout", "-text", "-nameopt", "RFC2253");

test.each([
  ["ecdsa-p384", "P-384"],
  ["rsa-2048", "2048 bit"],
  ["ed25519", "ED25519"],
])("requests for %s keys have the peer name, the member's names and both usages", async (algorithm, shown) => {
  const folder = site(`tls: { algorithm: ${algorithm}, sans: [etcd.example], subject: { O: Example } }\n`);
  await request(folder);
  const member = textOf(folder, "b");
  for (const part of [shown, "CN=demo-peer,O=Example", "IP Address:10.0.0.2", "DNS:etcd.example"])
    expect(member).toContain(part);
  expect(member).toContain("TLS Web Server Authentication, TLS Web Client Authentication");
  expect(textOf(folder, "quorate-client")).toContain("CN=root");
  expect(textOf(folder, "quorate-client")).not.toContain("Server Authentication");
  expect(statSync(join(folder, "out/b.key")).mode & 0o777).toBe(0o600);
});

test("a second run keeps the keys, and serves a new member that has no certificate yet", async () => {
  const folder = site();
  const { lines } = await request(folder);
  const key = openssl(folder, "pkey", "-in", "out/a.key", "-pubout");
  appendFileSync(join(folder, "cluster.yaml"), `  d: 10.0.0.4\n  e: 10.0.0.5\n${lines.join("\n")}\n`);
  const { requests } = await request(folder);
  expect(requests.filter(({ isNewKey }) => isNewKey).map(({ member }) => member)).toEqual(["d", "e"]);
  expect(openssl(folder, "req", "-in", "out/a.csr", "-noout", "-pubkey")).toBe(key);
});

test("a damaged key is reported, and stays", async () => {
  const folder = site();
  await request(folder);
  writeFileSync(join(folder, "out/a.key"), "damaged");
  await expect(request(folder)).rejects.toMatchObject({ code: "E_PEM" });
  expect(readFileSync(join(folder, "out/a.key"), "utf8")).toBe("damaged");
});

test("a file in place of the directory is an error with a code", async () => {
  await expect(request(site(), "cluster.yaml")).rejects.toMatchObject({ code: "E_EXPORT" });
});
