/** Supplied PEM is written anew: no key travels with a certificate, and etcd can read what it gets. */
import { createHash } from "node:crypto";
import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { MemberTrust } from "../../src/adapters/pki/authority.ts";
import { exportCfsslNames } from "../../src/adapters/pki/export-files.ts";
import { issueClient } from "../../src/adapters/pki/issue-client.ts";
import { issuedClients } from "../../src/adapters/pki/issued-clients.ts";
import { keptClient } from "../../src/adapters/pki/kept-client.ts";
import { openAuthority } from "../../src/adapters/pki/open-authority.ts";
import { withoutCaKeys } from "../../src/adapters/records/ca-keys.ts";
import { exampleMembers, exampleSpec } from "./example-spec.ts";
import { opensslCa, opensslLeaf } from "./openssl.ts";
import { testFolder } from "./test-folder.ts";

const read = (path: string) => readFileSync(path, "utf8");
const names = exampleMembers.map(({ address }) => `IP:${address}`).join(",");

function caInOneFile() {
  const folder = testFolder();
  const ca = opensslCa(folder, "ca", ["-days", "3650"]);
  const both = join(folder, "both.pem");
  writeFileSync(both, read(ca.cert) + read(ca.key), { mode: 0o600 });
  const spec = exampleSpec(join(folder, "records"), { ca: { kind: "given", cert: both, key: both } });
  return { folder, ca, both, spec, secret: read(ca.key).split("\n")[1]! };
}

const filesWith = (folder: string, text: string) =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && read(join(entry.parentPath, entry.name)).includes(text))
    .map(({ name }) => name);

async function textsOf({ files }: MemberTrust) {
  const texts = files.map(async ({ name, bytes }) => [name, Buffer.from(await bytes()).toString()] as const);
  return Object.fromEntries(await Promise.all(texts));
}

/** Stores a set as the releases did: in a folder that is named after its certificate files. */
function storeAsReleased(folder: string, files: Record<string, string>) {
  const digest = createHash("sha256");
  for (const name of Object.keys(files).sort())
    if (!name.endsWith("-key.pem")) digest.update(`${name}\0${files[name]!.length}\0${files[name]}`);
  const generation = digest.digest("hex").slice(0, 16);
  mkdirSync(join(folder, generation), { recursive: true });
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, generation, name), text);
  symlinkSync(generation, join(folder, "live"));
}

test(
  "the CA's key stays in the one file that it shares with its certificate",
  { tags: ["promise/supplied-keys"] },
  async () => {
    const { folder, ca, spec, secret } = caInOneFile();
    const authority = openAuthority(spec);
    await authority.client();
    await authority.issue("kube-node1");
    await authority.forgetCas();
    await issueClient(spec, "app", { out: join(folder, "app") });
    await exportCfsslNames(authority, ["kube-node1"], join(folder, "exported"));
    expect((await keptClient(spec, authority, "scraper", {}))["ca.pem"]).toBe(read(ca.cert));
    expect(read(join(folder, "app", "ca.pem"))).toBe(read(ca.cert));
    expect(filesWith(folder, secret).sort()).toEqual(["both.pem", "ca-key.pem"]);
  },
);

test("a key that a release has stored with certificates is not handed out, and is removed", async () => {
  const { folder, ca, both, spec, secret } = caInOneFile();
  const member = await textsOf(await openAuthority({ ...spec, stateDir: join(folder, "other") }).issue("kube-node1"));
  const app = read(opensslLeaf(folder, "ca", "app").cert);
  const pki = join(spec.stateDir, "pki");
  storeAsReleased(join(pki, "members", "kube-node1"), { ...member, "ca.pem": read(both) });
  storeAsReleased(join(pki, "clients", "app"), { "ca.pem": read(both), "client.pem": app });
  const warnings: string[] = [];
  const authority = openAuthority(spec, { warn: (line) => warnings.push(line) });
  const clean = { ...member, "ca.pem": read(ca.cert) };
  expect(await textsOf((await authority.stored("kube-node1"))!)).toEqual(clean);

  await authority.client();
  expect(filesWith(pki, secret)).toEqual([]);
  expect(warnings).toEqual([expect.stringContaining("change the CA")]);
  expect(await textsOf(await authority.issue("kube-node1"))).toEqual(clean);
  expect(await issuedClients(spec)).toEqual([{ name: "app", cert: app, isCurrent: true }]);
});

test("an export without the CA's key has none of a CA that came with a backup", () => {
  const { ca, both, spec } = caInOneFile();
  const entry = (path: string, file: string) => ({ path, base64: readFileSync(file, "base64") });
  const entries = [entry("pki/supplied-ca.pem", both), entry("pki/supplied-ca-key.pem", both)];
  expect(withoutCaKeys(spec, entries)).toEqual([entry("pki/supplied-ca.pem", ca.cert)]);
});

test("an earlier ca.pem in the folder of `certs issue` may differ in form, but may not hold a key", async () => {
  const { folder, ca, both, spec } = caInOneFile();
  const out = join(folder, "out");
  mkdirSync(out);
  writeFileSync(join(out, "ca.pem"), `subject=ca\n${read(ca.cert)}`);
  await issueClient(spec, "one", { out });
  writeFileSync(join(out, "ca.pem"), read(both));
  await expect(issueClient(spec, "two", { out })).rejects.toThrow("holds a private key");
  expect(read(join(out, "ca.pem"))).toBe(read(both));
});

function suppliedPair() {
  const folder = testFolder();
  const ca = opensslCa(folder, "ca");
  const pair = opensslLeaf(folder, "ca", "etcd", { names });
  const supplied = Object.fromEntries(exampleMembers.map(({ name }) => [name, pair]));
  const spec = exampleSpec(folder, { ca: { kind: "given", cert: ca.cert, key: undefined }, supplied });
  const installed = { ca: read(ca.cert), server: read(pair.cert), peer: read(pair.cert) };
  return { folder, ca, pair, installed, authority: openAuthority(spec) };
}

test.each([
  ["a byte order mark", (text: string) => `\uFEFF${text}`],
  ["Windows line ends", (text: string) => text.replaceAll("\n", "\r\n")],
  ["CR line ends", (text: string) => text.replaceAll("\n", "\r")],
  ["UTF-16", (text: string) => Buffer.from(`\uFEFF${text}`, "utf16le")],
  ["another key after it", (text: string, key: string) => text + key],
])("hosts get plain PEM of a file with %s", async (_, change) => {
  const { ca, pair, authority } = suppliedPair();
  const before = { "ca.pem": read(ca.cert), "peer.pem": read(pair.cert), "peer-key.pem": read(pair.key) };
  for (const file of [ca.cert, pair.cert, pair.key]) writeFileSync(file, change(read(file), read(ca.key)));
  expect(await textsOf(await authority.issue("kube-node1"))).toMatchObject(before);
});

test("files that a release has copied to a host with a key or a byte order mark are installed again", () => {
  const { ca, pair, installed, authority } = suppliedPair();
  const judge = (change: object) => authority.judge("kube-node1", { ...installed, ...change }, Date.now());
  expect(judge({ server: `subject=etcd\n${installed.server}` }).state).toBe("ok");
  expect(judge({ server: installed.server + read(ca.key) })).toMatchObject({ state: "wrong", foreignCa: false });
  expect(judge({ ca: `\uFEFF${installed.ca}` }).reasons).toEqual(["ca: the file has a byte order mark"]);
  writeFileSync(pair.key, `\uFEFF${read(pair.key)}`);
  expect(judge({ keyDigests: [createHash("sha256").update(read(pair.key)).digest("hex")] }).state).toBe("wrong");
});

test("a supplied certificate that was replaced supersedes the installed one", () => {
  const { folder, installed, authority } = suppliedPair();
  opensslLeaf(folder, "ca", "etcd", { names });
  expect(authority.judge("kube-node1", installed, Date.now())).toMatchObject({
    state: "outdated",
    superseded: "same-ca",
  });
});
