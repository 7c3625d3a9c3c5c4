/**
 * Certificates that the operator supplies. Each problem has its own code and names the file.
 * @module-tag slow
 */
import { chmodSync, copyFileSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import type { ErrorCode } from "../../src/base/errors/errors.ts";
import { checkSupplied } from "../../src/adapters/pki/supplied.ts";
import { openAuthority } from "../../src/adapters/pki/open-authority.ts";
import { Secret } from "../../src/adapters/pki/secret.ts";
import { exampleMembers, exampleSpec } from "./example-spec.ts";
import { openssl, opensslCa, opensslLeaf, type CertificateFiles } from "./openssl.ts";
import { testFolder } from "./test-folder.ts";

const allAddresses = `IP:127.0.0.1,${exampleMembers.map((member) => `IP:${member.address}`).join(",")}`;
const dayMilliseconds = 24 * 60 * 60 * 1000;

/** One CA, and one pair for all members. */
function tutorial(
  folder: string,
  leaf: Parameters<typeof opensslLeaf>[3] = {},
): { ca: CertificateFiles; etcd: CertificateFiles } {
  const ca = opensslCa(folder, "ca", ["-days", "365"]);
  return { ca, etcd: opensslLeaf(folder, "ca", "etcd", { names: allAddresses, ...leaf }) };
}

function sharedSpec(
  folder: string,
  files: { ca: CertificateFiles; etcd: CertificateFiles },
  caKey = false,
): ReturnType<typeof exampleSpec> {
  return exampleSpec(folder, {
    ca: { kind: "given", cert: files.ca.cert, key: caKey ? files.ca.key : undefined },
    supplied: Object.fromEntries(exampleMembers.map((member) => [member.name, files.etcd])),
  });
}

/** The codes and messages of all problems, without the path of the test's folder. */
async function found(spec: ReturnType<typeof exampleSpec>, now = Date.now()): Promise<[ErrorCode, string][]> {
  const problems = await checkSupplied(spec, { clock: { now: () => now } });
  return problems.map((problem) => [problem.code, problem.message.replaceAll(`${spec.stateDir}/`, "")]);
}

test("uses the tutorial's shared pair for every member, and for quorate when the CA's key is absent", async () => {
  const folder = testFolder();
  const files = tutorial(folder);
  const spec = sharedSpec(folder, files);
  expect(await found(spec)).toEqual([]);
  const authority = openAuthority(spec);
  const stored = await authority.stored("kube-node2");
  expect((await authority.issue("kube-node2")).generation).toBe(stored?.generation);
  const ca = readFileSync(files.ca.cert, "utf8");
  const leaf = readFileSync(files.etcd.cert, "utf8");
  expect(authority.judge("kube-node2", { ca, server: leaf, peer: leaf }, Date.now())).toMatchObject({
    state: "ok",
    reasons: [],
    foreignCa: false,
    renewable: false,
  });
  expect(await authority.client()).toMatchObject({ cert: leaf, probe: undefined, files: files.etcd });
});

test("accepts cfssl's key formats, SEC1 and PKCS#1", async () => {
  const folder = testFolder();
  const files = tutorial(folder);
  writeFileSync(files.etcd.key, openssl(folder, "ec", "-in", files.etcd.key), { mode: 0o600 });
  expect(readFileSync(files.etcd.key, "utf8")).toContain("BEGIN EC PRIVATE KEY");
  expect(await found(sharedSpec(folder, files))).toEqual([]);

  const rsa = testFolder();
  const second = tutorial(rsa, { newkey: ["-newkey", "rsa:2048"] });
  writeFileSync(second.etcd.key, openssl(rsa, "rsa", "-traditional", "-in", second.etcd.key), { mode: 0o600 });
  expect(readFileSync(second.etcd.key, "utf8")).toContain("BEGIN RSA PRIVATE KEY");
  expect(await found(sharedSpec(rsa, second))).toEqual([]);
});

test("accepts cfssl's label for Ed25519 keys, and replaces it with the standard one", async () => {
  const folder = testFolder();
  const files = tutorial(folder, { newkey: ["-newkey", "ed25519"] });
  const plain = readFileSync(files.etcd.key, "utf8");
  writeFileSync(files.etcd.key, plain.replaceAll("PRIVATE KEY", "Ed25519 PRIVATE KEY"), { mode: 0o600 });
  const spec = sharedSpec(folder, files);
  expect(await found(spec)).toEqual([]);
  expect((await openAuthority(spec).client())?.key).toBe(plain);
});

test("issues members' certificates with a supplied CA and its key", async () => {
  const folder = testFolder();
  const ca = opensslCa(folder, "kubernetes", ["-newkey", "rsa:2048", "-days", "365"]);
  const spec = exampleSpec(folder, { ca: { kind: "given", ...ca } });
  const authority = openAuthority(spec);
  expect(await checkSupplied(spec)).toEqual([]);
  const trust = await authority.issue("kube-node1");
  expect(await authority.trusted()).toBe(readFileSync(ca.cert, "utf8"));
  const live = join(folder, "pki", "members", "kube-node1", "live");
  expect(openssl(folder, "verify", "-x509_strict", "-CAfile", ca.cert, join(live, "peer.pem"))).toContain("OK");
  expect((await authority.stored("kube-node1"))?.generation).toBe(trust.generation);
  expect(await authority.client()).toMatchObject({ ca: readFileSync(ca.cert, "utf8") });
});

test("accepts an intermediate CA only with its root in the same file", async () => {
  const folder = testFolder();
  const root = opensslCa(folder, "root");
  const middle = opensslLeaf(folder, "root", "middle", { ca: true, usages: "" });
  const spec = exampleSpec(folder, { ca: { kind: "given", ...middle } });
  expect(await found(spec)).toEqual([
    ["E_CERT_CHAIN", "middle.pem: middle is an intermediate whose root is not in the file"],
  ]);
  writeFileSync(middle.cert, readFileSync(middle.cert, "utf8") + readFileSync(root.cert, "utf8"));
  expect(await found(spec)).toEqual([]);
  await openAuthority(spec).issue("kube-node1");
  const server = join(folder, "pki", "members", "kube-node1", "live", "server.pem");
  expect(openssl(folder, "verify", "-CAfile", middle.cert, server)).toContain("OK");
});

describe("the check of supplied files", () => {
  test("reports a leaf certificate in place of the CA", async () => {
    const folder = testFolder();
    const files = tutorial(folder);
    const spec = sharedSpec(folder, { ...files, ca: files.etcd });
    expect(await found(spec)).toContainEqual(["E_CA_IS_LEAF", "etcd.pem: etcd is not a CA certificate"]);
  });

  test("reports keys that do not match their certificates", async () => {
    const folder = testFolder();
    const files = tutorial(folder);
    const other = opensslLeaf(folder, "ca", "other");
    const crossed = { ca: { ...files.ca, key: other.key }, etcd: { ...files.etcd, key: files.ca.key } };
    expect(await found(sharedSpec(folder, crossed, true))).toEqual([
      ["E_KEY_MISMATCH", "other-key.pem: is not the key of ca.pem"],
      ["E_KEY_MISMATCH", "ca-key.pem: is not the key of etcd.pem"],
    ]);
  });

  test("reports expired and not yet valid certificates", async () => {
    const folder = testFolder();
    const spec = sharedSpec(folder, tutorial(folder));
    const [ca, leaf] = await found(spec, Date.now() + 400 * dayMilliseconds);
    expect(ca).toEqual(["E_CERT_EXPIRED", expect.stringMatching(/^ca\.pem: ca expired on 20/)]);
    expect(leaf).toEqual(["E_CERT_EXPIRED", expect.stringMatching(/^etcd\.pem: etcd expired on 20/)]);
    expect((await found(spec, Date.now() + 40 * dayMilliseconds)).map(([code]) => code)).toEqual(["E_CERT_EXPIRED"]);
    const early = await found(spec, Date.now() - dayMilliseconds);
    expect(early.map(([code]) => code)).toEqual(["E_CERT_NOT_YET_VALID", "E_CERT_NOT_YET_VALID"]);
    expect(early[0]?.[1]).toMatch(/is not valid before 20/);
  });

  test.each([
    ["serverAuth", "clientAuth"],
    ["clientAuth", "serverAuth"],
  ])("reports that a certificate for %s alone lacks %s", async (usages, missing) => {
    const folder = testFolder();
    const problems = await found(sharedSpec(folder, tutorial(folder, { usages })));
    expect(problems[0]).toEqual(["E_CERT_USAGE", `etcd.pem: etcd lacks the extended key usage ${missing}`]);
    expect(new Set(problems.map(([code]) => code))).toEqual(new Set(["E_CERT_USAGE"]));
  });

  test("accepts a certificate without extended key usages", async () => {
    const folder = testFolder();
    expect(await found(sharedSpec(folder, tutorial(folder, { usages: "" })))).toEqual([]);
  });

  test("reports an address that the certificate does not cover", async () => {
    const folder = testFolder();
    const names = "IP:10.64.3.7,IP:10.64.3.8,DNS:kube-node3";
    expect(await found(sharedSpec(folder, tutorial(folder, { names })))).toEqual([
      ["E_CERT_NAMES", expect.stringMatching(/^etcd\.pem: etcd does not cover 10\.64\.3\.86 \(/)],
    ]);
  });

  test("reports RSA keys of 1024 bits and SHA-1 signatures", async () => {
    const folder = testFolder();
    const small = tutorial(folder, { newkey: ["-newkey", "rsa:1024"] });
    expect(await found(sharedSpec(folder, small))).toEqual([
      ["E_CERT_WEAK", "etcd.pem: etcd is too weak: its key is RSA 1024, less than 2048 bits"],
    ]);
    const old = testFolder();
    expect(await found(sharedSpec(old, tutorial(old, { sign: ["-sha1"] })))).toEqual([
      ["E_CERT_WEAK", "etcd.pem: etcd is too weak: it is signed with ecdsa-with-SHA1"],
    ]);
    const rsa = testFolder();
    opensslCa(rsa, "ca", ["-newkey", "rsa:2048"]);
    const etcd = opensslLeaf(rsa, "ca", "etcd", { names: allAddresses, sign: ["-sha1"] });
    const ca = { cert: join(rsa, "ca.pem"), key: join(rsa, "ca-key.pem") };
    expect(await found(sharedSpec(rsa, { ca, etcd }))).toEqual([
      ["E_CERT_WEAK", "etcd.pem: etcd is too weak: it is signed with sha1WithRSA"],
    ]);
  });

  test("reports a certificate of another CA", async () => {
    const folder = testFolder();
    const files = tutorial(folder);
    opensslCa(folder, "stranger");
    const etcd = opensslLeaf(folder, "stranger", "foreign", { names: allAddresses });
    expect(await found(sharedSpec(folder, { ...files, etcd }))).toEqual([
      ["E_CERT_CHAIN", "foreign.pem: does not chain up to the supplied CA"],
    ]);
  });

  test("reports a CA with the same name but another key", async () => {
    const folder = testFolder();
    const files = tutorial(folder);
    const again = testFolder();
    const namesake = opensslCa(again, "ca", ["-days", "365"]);
    copyFileSync(namesake.cert, files.ca.cert);
    expect((await found(sharedSpec(folder, files))).map(([code]) => code)).toEqual(["E_CERT_CHAIN"]);
  });

  test("reports keys that other users can read", async () => {
    const folder = testFolder();
    const files = tutorial(folder);
    chmodSync(files.ca.key, 0o640);
    chmodSync(files.etcd.key, 0o644);
    expect(await found(sharedSpec(folder, files, true))).toEqual([
      ["E_KEY_MODE", "ca-key.pem: this key can be read by others"],
      ["E_KEY_MODE", "etcd-key.pem: this key can be read by others"],
    ]);
    chmodSync(files.ca.key, 0o400);
    chmodSync(files.etcd.key, 0o640);
    expect(await found(sharedSpec(folder, files, true))).toEqual([]);
  });

  test("reports files that are missing, empty or malformed", async () => {
    const folder = testFolder();
    const files = tutorial(folder);
    const absent = { cert: join(folder, "no.pem"), key: join(folder, "no-key.pem") };
    expect(await found(sharedSpec(folder, { ...files, etcd: absent }))).toEqual([
      ["E_TLS_FILE", "no.pem: cannot be read (ENOENT)"],
      ["E_TLS_FILE", "no-key.pem: cannot be read (ENOENT)"],
    ]);
    writeFileSync(files.ca.cert, "");
    writeFileSync(files.etcd.cert, "hello\n");
    writeFileSync(files.etcd.key, "-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----\n");
    expect(await found(sharedSpec(folder, files))).toEqual([
      ["E_PEM", "ca.pem: holds no certificate"],
      ["E_PEM", "etcd.pem: holds no certificate"],
      ["E_PEM", "etcd-key.pem: contains no readable private key"],
    ]);
    writeFileSync(files.ca.cert, "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n");
    expect((await found(sharedSpec(folder, files)))[0]).toEqual([
      "E_PEM",
      "ca.pem: certificate number 1 in it cannot be read",
    ]);
  });

  test("reports a key in place of a certificate, without quoting the key", async () => {
    const folder = testFolder();
    const files = tutorial(folder);
    const problems = await checkSupplied(sharedSpec(folder, { ...files, ca: { ...files.ca, cert: files.ca.key } }));
    expect(problems[0]?.details.found).toBe("a PEM block of kind PRIVATE KEY");
    const secret = readFileSync(files.ca.key, "utf8").split("\n")[1]!;
    expect(JSON.stringify(problems)).not.toContain(secret);
  });

  test("reports an encrypted key of a member, because etcd cannot ask for a passphrase", async () => {
    const folder = testFolder();
    const files = tutorial(folder);
    const locked = join(folder, "locked-key.pem");
    openssl(folder, "pkey", "-in", files.etcd.key, "-aes256", "-passout", "pass:x", "-out", locked);
    chmodSync(locked, 0o600);
    expect(await found(sharedSpec(folder, { ...files, etcd: { ...files.etcd, key: locked } }))).toEqual([
      ["E_KEY_ENCRYPTED", "locked-key.pem: is encrypted, and etcd reads only plain keys"],
    ]);
  });

  test("reports certificates without their CA", async () => {
    const folder = testFolder();
    const { etcd } = tutorial(folder);
    expect(await found(exampleSpec(folder, { supplied: { "kube-node1": etcd } }))).toEqual([
      ["E_CERT_CHAIN", "certificates are supplied without their CA"],
    ]);
  });
});

test("opens an encrypted CA key only with the right passphrase, and never prints the passphrase", async () => {
  const folder = testFolder();
  const ca = opensslCa(folder, "ca");
  const locked = join(folder, "locked-key.pem");
  openssl(folder, "pkey", "-in", ca.key, "-aes256", "-passout", "pass:correct horse", "-out", locked);
  chmodSync(locked, 0o600);
  const spec = exampleSpec(folder, { ca: { kind: "given", cert: ca.cert, key: locked } });
  const codes = async (passphrase: string | undefined): Promise<string[]> => {
    const problems = await checkSupplied(spec, {
      passphrase: async () => (passphrase === undefined ? undefined : new Secret(passphrase)),
    });
    expect(JSON.stringify(problems)).not.toContain(passphrase ?? "\0");
    return problems.map((problem) => problem.code);
  };
  expect(await codes("correct horse")).toEqual([]);
  expect(await codes("wrong battery")).toEqual(["E_CA_PASSPHRASE"]);
  expect(await codes(undefined)).toEqual(["E_CA_PASSPHRASE"]);
  await openAuthority(spec, { passphrase: async () => "correct horse" }).issue("kube-node1");
  await expect(openAuthority(spec, { passphrase: async () => "wrong" }).issue("kube-node2")).rejects.toMatchObject({
    code: "E_CA_PASSPHRASE",
  });
});

test("refuses to issue certificates without the CA's key", async () => {
  const folder = testFolder();
  const ca = opensslCa(folder, "ca");
  const authority = openAuthority(exampleSpec(folder, { ca: { kind: "given", cert: ca.cert, key: undefined } }));
  await expect(authority.issue("kube-node1")).rejects.toMatchObject({ code: "E_CA_KEY_ABSENT" });
  await expect(authority.client()).rejects.toMatchObject({ code: "E_CA_KEY_ABSENT" });
  expect(await authority.storedClient()).toBeUndefined();
});

test("uses a supplied client pair for quorate, and also for the probe when it has no alternative names", async () => {
  const folder = testFolder();
  const files = tutorial(folder);
  const plain = opensslLeaf(folder, "ca", "operator", { usages: "clientAuth" });
  const spec = sharedSpec(folder, files);
  const withClient = { ...spec, tls: { ...spec.tls!, suppliedClient: plain } };
  expect(await found(withClient)).toEqual([]);
  const identity = await openAuthority(withClient).storedClient();
  expect(identity).toMatchObject({ cert: readFileSync(plain.cert, "utf8"), files: { ca: files.ca.cert, ...plain } });
  expect(identity?.probe?.cert).toBe(identity?.cert);
  const server = opensslLeaf(folder, "ca", "server-only", { usages: "serverAuth" });
  expect(await found({ ...spec, tls: { ...spec.tls!, suppliedClient: server } })).toEqual([
    ["E_CERT_USAGE", "server-only.pem: server-only lacks the extended key usage clientAuth"],
  ]);
});
