/**
 * The cluster's own CA: there is only one, and it is complete and private, also after an interrupted creation.
 * @module-tag slow
 */
import { spawn } from "node:child_process";
import { chmodSync, existsSync, readFileSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { createPrivateKey } from "node:crypto";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, onTestFinished, test } from "vitest";
import { openAuthority } from "../../src/adapters/pki/open-authority.ts";
import { Secret } from "../../src/adapters/pki/secret.ts";
import { exampleSpec } from "./example-spec.ts";
import { openssl, opensslCa } from "./openssl.ts";
import { testFolder } from "./test-folder.ts";

const caFile = (folder: string): string => join(folder, "pki", "ca.pem");
const keyFile = (folder: string): string => join(folder, "pki", "ca-key.pem");

test("completes a CA that has only a key, with that key", async () => {
  const folder = testFolder();
  const spec = exampleSpec(folder);
  await openAuthority(spec).issue("kube-node1");
  const key = readFileSync(keyFile(folder), "utf8");
  rmSync(caFile(folder));
  const authority = openAuthority(spec);
  expect(await authority.trusted()).toBeUndefined();
  await authority.issue("kube-node2");
  expect(readFileSync(keyFile(folder), "utf8")).toBe(key);
  const server = join(folder, "pki", "members", "kube-node1", "live", "server.pem");
  expect(openssl(folder, "verify", "-CAfile", caFile(folder), server)).toContain("OK");
});

test("a CA without its key still returns stored certificates, but issues no new ones", async () => {
  const folder = testFolder();
  const spec = exampleSpec(folder);
  await openAuthority(spec).issue("kube-node1");
  rmSync(keyFile(folder));
  const authority = openAuthority(spec);
  expect(await authority.stored("kube-node1")).toBeDefined();
  expect(await authority.issue("kube-node1")).toBeDefined();
  await expect(authority.issue("kube-node2")).rejects.toMatchObject({ code: "E_CA_KEY_ABSENT" });
  expect(existsSync(keyFile(folder))).toBe(false);
});

test("refuses a CA key that other users can read", async () => {
  const folder = testFolder();
  const spec = exampleSpec(folder);
  await openAuthority(spec).issue("kube-node1");
  chmodSync(keyFile(folder), 0o644);
  await expect(openAuthority(spec).issue("kube-node2")).rejects.toMatchObject({
    code: "E_KEY_MODE",
    next: `chmod 0600 ${keyFile(folder)}`,
  });
});

test("refuses a CA key that does not match its certificate", async () => {
  const folder = testFolder();
  const spec = exampleSpec(folder);
  await openAuthority(spec).issue("kube-node1");
  const other = opensslCa(folder, "other");
  writeFileSync(keyFile(folder), readFileSync(other.key, "utf8"), { mode: 0o600 });
  await expect(openAuthority(spec).issue("kube-node2")).rejects.toMatchObject({ code: "E_KEY_MISMATCH" });
});

test("encrypts the CA's key with the passphrase, in a format that openssl reads", async () => {
  const folder = testFolder();
  const spec = exampleSpec(folder);
  const purposes: string[] = [];
  const passphrase = async (purpose: string): Promise<Secret> => {
    purposes.push(purpose);
    return new Secret("correct horse ✓");
  };
  await openAuthority(spec, { passphrase }).issue("kube-node1");
  const text = readFileSync(keyFile(folder), "utf8");
  expect(text).toMatch(/^-----BEGIN ENCRYPTED PRIVATE KEY-----/);
  const structure = openssl(folder, "asn1parse", "-in", keyFile(folder));
  expect(structure).toContain(":PBES2");
  expect(structure).toContain(":scrypt");
  expect(structure).toContain(":aes-256-cbc");
  const plain = openssl(folder, "pkey", "-in", keyFile(folder), "-passin", "pass:correct horse ✓");
  expect(plain).toContain("BEGIN PRIVATE KEY");
  expect(() => openssl(folder, "pkey", "-in", keyFile(folder), "-passin", "pass:x")).toThrow();
  await openAuthority(spec, { passphrase }).issue("kube-node2");
  expect(purposes).toEqual(["protect", "unlock"]);
  await expect(openAuthority(spec, { passphrase: async () => "x" }).issue("kube-node3")).rejects.toMatchObject({
    code: "E_CA_PASSPHRASE",
  });
  const error: unknown = await openAuthority(spec)
    .issue("kube-node3")
    .catch((thrown: unknown) => thrown);
  expect(error).toMatchObject({
    code: "E_CA_PASSPHRASE",
    message: expect.stringContaining("no passphrase was supplied"),
  });
  expect(await openAuthority(spec).stored("kube-node1")).toBeDefined();
});

test("encrypts CA keys of every algorithm", async () => {
  for (const algorithm of ["ecdsa-p384", "ed25519", "rsa-4096"] as const) {
    const folder = testFolder();
    const authority = openAuthority(exampleSpec(folder, { algorithm }), { passphrase: async () => "p" });
    await authority.issue("kube-node1");
    const key = createPrivateKey({ key: readFileSync(keyFile(folder), "utf8"), passphrase: "p" });
    expect(openssl(folder, "x509", "-in", caFile(folder), "-noout", "-pubkey")).toContain("PUBLIC KEY");
    expect(key.type).toBe("private");
  }
}, 120_000);

test("refuses leaf certificates that would outlive a new CA", async () => {
  const folder = testFolder();
  const authority = openAuthority(exampleSpec(folder, { caDays: 100, leafDays: 101 }));
  await expect(authority.issue("kube-node1")).rejects.toMatchObject({ code: "E_CERT_LIFETIME" });
  expect(existsSync(caFile(folder))).toBe(false);
  await openAuthority(exampleSpec(folder, { caDays: 100, leafDays: 100 })).issue("kube-node1");
});

test("limits a leaf certificate to the validity of its CA, and warns", async () => {
  const folder = testFolder();
  const day = 24 * 60 * 60 * 1000;
  const spec = exampleSpec(folder, { caDays: 400 });
  const start = Date.UTC(2030, 0, 1);
  await openAuthority(spec, { clock: { now: () => start } }).issue("kube-node1");
  const warnings: string[] = [];
  const late = openAuthority(spec, { clock: { now: () => start + 300 * day }, warn: (line) => warnings.push(line) });
  const trust = await late.issue("kube-node2");
  const server = Buffer.from(await trust.files[1]!.bytes()).toString();
  expect(warnings).toEqual([
    "demo: certificates expire with their CA on 2031-02-05T00:00:00.000Z, earlier than the requested 365 days",
  ]);
  writeFileSync(join(folder, "server.pem"), server);
  const dates = (file: string): string => openssl(folder, "x509", "-noout", "-enddate", "-startdate", "-in", file);
  expect(dates("server.pem")).toContain("notAfter=Feb  5 00:00:00 2031 GMT");
  const behind = openAuthority(spec, { clock: { now: () => start - 60 * 60 * 1000 } });
  await behind.issue("kube-node3");
  const early = dates(join(folder, "pki", "members", "kube-node3", "live", "server.pem"));
  expect(early).toContain("notBefore=Dec 31 23:50:00 2029 GMT");
});

/** Issues certificates in a separate process. Resolves with its exit code. */
function issueInChildProcess(folder: string, member: string): Promise<number | null> {
  const program = fileURLToPath(new URL("issuing-process.ts", import.meta.url));
  const child = spawn(process.execPath, [program, folder, member], {
    stdio: ["ignore", "ignore", "inherit"],
  });
  onTestFinished(() => void child.kill("SIGKILL"));
  return new Promise((resolve) => child.once("exit", (code) => resolve(code)));
}

test("concurrent processes create one CA", async () => {
  const folder = testFolder();
  const members = ["kube-node1", "kube-node2", "kube-node3"];
  expect(await Promise.all(members.map((member) => issueInChildProcess(folder, member)))).toEqual([0, 0, 0]);
  const ca = readFileSync(caFile(folder), "utf8");
  for (const member of members) {
    const live = join(folder, "pki", "members", member, "live");
    expect(readFileSync(join(live, "ca.pem"), "utf8")).toBe(ca);
    expect(openssl(folder, "verify", "-x509_strict", "-CAfile", caFile(folder), join(live, "peer.pem"))).toContain(
      "OK",
    );
  }
}, 120_000);

test("removes temporary files of killed processes after a day, and no other files", async () => {
  const folder = testFolder();
  const spec = exampleSpec(folder);
  await openAuthority(spec).issue("kube-node1");
  const longAgo = new Date(Date.now() - 25 * 60 * 60 * 1000);
  const plant = (...path: string[]): string => {
    const file = join(folder, "pki", ...path);
    writeFileSync(file, "left over", { mode: 0o600 });
    return file;
  };
  const old = [plant(".ca-key.pem.0123456789ab"), plant("members", "kube-node1", ".0123456789abcdef.0123456789ab")];
  const kept = [plant(".ca-key.pem.ba9876543210"), plant("notes.txt")];
  for (const file of [...old, kept[1]!, keyFile(folder)]) utimesSync(file, longAgo, longAgo);
  const later = openAuthority(spec, { clock: { now: () => Date.now() + 300 * 24 * 60 * 60 * 1000 } });
  await later.issue("kube-node1");
  expect(old.filter((file) => existsSync(file))).toEqual([]);
  expect([...kept, keyFile(folder)].filter((file) => !existsSync(file))).toEqual([]);
});
