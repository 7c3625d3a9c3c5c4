/** @module-tag slow */
import { generateX25519Identity, identityToRecipient, Decrypter, armor } from "age-encryption";
import { createPrivateKey, createPublicKey } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, readdir, readFile, writeFile } from "node:fs/promises";
import { hostname, userInfo } from "node:os";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { issueClient } from "../../src/adapters/pki/issue-client.ts";
import { issuedClients } from "../../src/adapters/pki/issued-clients.ts";
import { makeNextCa } from "../../src/adapters/pki/next-ca.ts";
import { openAuthority } from "../../src/adapters/pki/open-authority.ts";
import { writeRevocations } from "../../src/adapters/pki/revocation-record.ts";
import { openPasswords, type PasswordOptions } from "../../src/adapters/pki/user-passwords.ts";
import { parseBundle } from "../../src/adapters/records/bundle.ts";
import { parseSpec } from "../../src/cluster-file/load.ts";
import type { Spec } from "../../src/cluster-file/spec.ts";
import { actorOf, asSignedIn } from "../../src/world/actor.ts";
import { quorate } from "../cli/memory-terminal.ts";
import { serialOf } from "../pki/inspect-pem.ts";
import { describe, verify } from "../pki/openssl.ts";
import { testFolder } from "../pki/test-folder.ts";

const clusterFile = "name: etcd\nmembers:\n  m0: 10.64.3.7\n  m1: 10.64.3.8\n  m2: 10.64.3.9\n";
const dayMs = 86_400_000;

const specIn = (cwd: string): Spec => parseSpec(clusterFile, { file: join(cwd, "cluster.yaml"), cwd, env: {} });
const inDays = (days: number) => ({ clock: { now: () => Date.now() + days * dayMs } });

async function put(path: string, text: string): Promise<void> {
  await mkdir(dirname(path), { recursive: true });
  await writeFile(path, text, { mode: 0o600 });
}

/** A laptop with the records of a cluster, and an empty directory of a colleague. */
async function team() {
  const folder = testFolder();
  const [here, there, file] = [join(folder, "here"), join(folder, "there"), join(folder, "out.age")];
  await put(join(here, "cluster.yaml"), clusterFile);
  await mkdir(there);
  const identity = await generateX25519Identity();
  await put(join(folder, "identity"), `${identity}\n`);
  const recipient = await identityToRecipient(identity);
  const [laptop, colleague] = [specIn(here), specIn(there)];
  const authority = openAuthority(laptop);
  await authority.client();
  for (const { name } of laptop.members) await authority.issue(name);
  const exporting = (...flags: string[]) =>
    quorate(["state", "export", file, "--recipient", recipient, ...flags], { cwd: here });
  const importing = (...flags: string[]) =>
    quorate(["state", "import", file, "--identity", join(folder, "identity"), ...flags], { cwd: there });
  async function handOver(...flags: string[]): Promise<void> {
    for (const { code, err } of [await exporting(...flags), await importing()]) expect(code, err).toBe(0);
  }
  async function exported(): Promise<Map<string, string>> {
    const decrypter = new Decrypter();
    decrypter.addIdentity(identity);
    const { entries } = parseBundle(await decrypter.decrypt(armor.decode(await readFile(file, "utf8")), "text"), file);
    return new Map(entries.map((one) => [one.path, "link" in one ? "" : Buffer.from(one.base64, "base64").toString()]));
  }
  return { folder, here, file, laptop, colleague, exporting, importing, handOver, exported };
}

const keysIn = (files: Map<string, string>): string[] =>
  [...files]
    .flatMap(([path, text]) => (text.includes("PRIVATE KEY") ? path.replace(/[0-9a-f]{16}/, "SET") : []))
    .sort();

const ownOf = async (spec: Spec, days = 0): Promise<string> => (await openAuthority(spec, inDays(days)).client())!.cert;

test("gives the person a certificate of the user root, which the exporting machine records without its key", async () => {
  const { folder, laptop, colleague, handOver } = await team();
  await handOver("--for", "ci");
  const own = (await openAuthority(colleague).client())!;
  expect(describe(own.cert)).toMatch(/Subject: CN=root,OU=ci\b/);
  expect(describe(own.cert)).toMatch(/1\.3\.6\.1\.5\.5\.7\.3\.36|Document Signing/i);
  expect(verify(folder, "sslclient", own.ca, own.cert)).toBe("leaf.pem: OK");
  expect(own.isBorrowed).toBeUndefined();
  expect(await issuedClients(laptop)).toEqual([{ name: "ci", cert: own.cert, isCurrent: true }]);
  expect(await readdir(join(laptop.stateDir, "pki/clients/ci/live"))).toEqual(["ca.pem", "client.pem"]);
});

test("has no other key, no password and no unknown file", async () => {
  const { laptop, exporting, exported } = await team();
  await issueClient(laptop, "app");
  const secrets = ["passwords/app", "service.env", "notes.txt", "pki/peer-probe/a/probe-key.pem", "runs/key"];
  for (const path of secrets) await put(join(laptop.stateDir, path), "a secret\n");
  for (const path of ["shared.json", "formed.json", "runs/r.jsonl"]) await put(join(laptop.stateDir, path), "{}\n");
  expect(await exporting("--for", "ci")).toMatchObject({ code: 0 });
  const files = await exported();
  expect(keysIn(files)).toEqual(["pki/client/SET/root-key.pem", "signing/key.pem"]);
  expect([...files.values()].filter((text) => text.includes("a secret"))).toEqual([]);
  expect([...files.keys()]).toEqual(
    expect.arrayContaining(["shared.json", "formed.json", "runs/r.jsonl", "pki/clients/app/live", "pki/issued-m0.pem"]),
  );
  await exporting("--for", "ann", "--with-ca-key");
  expect(keysIn(await exported())).toEqual(["pki/ca-key.pem", "pki/client/SET/root-key.pem", "signing/key.pem"]);
});

test("shares the key that signs backups, also before the first backup", async () => {
  const { laptop, colleague, handOver } = await team();
  await handOver("--for", "backup-host");
  const key = createPrivateKey(await readFile(join(colleague.stateDir, "signing/key.pem")));
  expect(createPublicKey(key).export({ type: "spki", format: "pem" })).toBe(
    await readFile(join(laptop.stateDir, "signing/key.pub"), "utf8"),
  );
});

test.each(["root", "ca", "m0", "app", "export-flannel", "a/b", ""])("refuses the name %j", async (name) => {
  const { laptop, file, exporting } = await team();
  await issueClient(laptop, "app");
  expect((await exporting("--for", name)).err).toContain("E_CLIENT_NAME");
  expect(existsSync(file)).toBe(false);
});

test("keeps a person's name from a client, whose certificate would be revoked with it", async () => {
  const { laptop, exporting } = await team();
  await exporting("--for", "ann");
  await expect(issueClient(laptop, "ann")).rejects.toMatchObject({ code: "E_CLIENT_NAME" });
});

test("issues nothing for an export that cannot be written", async () => {
  const { here, laptop } = await team();
  const recipient = await identityToRecipient(await generateX25519Identity());
  for (const flags of [
    ["out.age", "--recipient", "nobody"],
    ["missing/out.age", "--recipient", recipient],
    [".quorate", "--recipient", recipient],
  ])
    expect((await quorate(["state", "export", "--for", "ci", ...flags], { cwd: here })).code).toBe(1);
  expect(await issuedClients(laptop)).toEqual([]);
});

test.each([["--with-ca-key"], ["--for", "ci", "--with-ca-key", "--without-ca-key"]])("refuses %s", async (...flags) => {
  expect((await (await team()).exporting(...flags)).err).toContain("E_USAGE");
});

test("keeps the certificate on a machine without the CA's key, also after its end", async () => {
  const { colleague, handOver } = await team();
  await handOver("--for", "ci");
  const first = await ownOf(colleague);
  expect([await ownOf(colleague, 300), await ownOf(colleague, 400)]).toEqual([first, first]);
});

test("renews the certificate under the same person where the CA's key is, and records it", async () => {
  const { colleague, handOver } = await team();
  await handOver("--for", "ann", "--with-ca-key");
  const first = await ownOf(colleague);
  const second = await ownOf(colleague, 300);
  expect(second).not.toBe(first);
  expect(describe(second)).toMatch(/Subject: CN=root,OU=ann\b/);
  expect(await issuedClients(colleague)).toContainEqual({ name: "ann", cert: second, isCurrent: true });
});

test("never replaces a certificate that was revoked", async () => {
  const { colleague, handOver } = await team();
  await handOver("--for", "ann", "--with-ca-key");
  const first = await ownOf(colleague);
  const revoked = [{ serial: serialOf(first), name: "ann", reason: "withdrawn", at: "2027-01-01T00:00:00Z" }] as const;
  await writeRevocations(join(colleague.stateDir, "pki"), { revoked, before: [] });
  expect([await ownOf(colleague), await ownOf(colleague, 300)]).toEqual([first, first]);
});

test("a change of the CA waits for the person, whose next export has a certificate of the new CA", async () => {
  const { folder, laptop, colleague, handOver } = await team();
  await handOver("--for", "ci");
  await makeNextCa(laptop);
  await openAuthority(laptop).adoptCa();
  expect(await openAuthority(laptop).trustAnchors()).toMatchObject({ waiting: ["ci"], waitingPeople: ["ci"] });
  await handOver("--for", "ci");
  const newCa = await readFile(join(laptop.stateDir, "pki/ca-2.pem"), "utf8");
  expect(verify(folder, "sslclient", newCa, await ownOf(colleague))).toBe("leaf.pem: OK");
  expect((await openAuthority(laptop).trustAnchors()).waiting).toEqual([]);
});

test("a newer export for the same person needs no flag, and what only that machine has stays in use", async () => {
  const { laptop, colleague, handOver } = await team();
  await handOver("--for", "ci");
  const own = ["backups/etcd/b.db.gz", "backup-notes/n.json", "snapshots/s.db", "service.env", "runs/own.jsonl"];
  for (const path of own) await put(join(colleague.stateDir, path), path);
  await put(join(laptop.stateDir, "drills.json"), "[]\n");
  await handOver("--for", "ci");
  for (const path of own) expect(await readFile(join(colleague.stateDir, path), "utf8")).toBe(path);
  expect(await readFile(join(colleague.stateDir, "drills.json"), "utf8")).toBe("[]\n");
  expect(await issuedClients(laptop)).toContainEqual({ name: "ci", cert: await ownOf(colleague), isCurrent: true });
});

test.each([
  ["the shared certificate", []],
  ["another person's certificate", ["--for", "ann"]],
  ["the CA's key", ["--for", "ci", "--with-ca-key"]],
])("records with %s are replaced only on request, and their backups stay", async (_, first) => {
  const { colleague, handOver, exporting, importing } = await team();
  await handOver(...first);
  await put(join(colleague.stateDir, "backups/b"), "a backup");
  await exporting("--for", "ci");
  expect((await importing()).err).toContain("E_STATE_EXISTS");
  expect(await importing("--replace")).toMatchObject({ code: 0 });
  expect(await readFile(join(colleague.stateDir, "backups/b"), "utf8")).toBe("a backup");
  expect(existsSync(join(colleague.stateDir, "pki/ca-key.pem"))).toBe(false);
});

const withUsers = (spec: Spec): Spec => {
  const users = {
    app: { roles: [], password: { kind: "generated" } },
    typed: { roles: [], password: { kind: "prompt" } },
    named: { roles: [], password: { kind: "env", name: "NAMED" } },
  } as const;
  return { ...spec, auth: { enabled: true, exclusive: false, roles: {}, users } };
};

async function generate(spec: Spec, anew: string[] = []): Promise<string | undefined> {
  const passwords = openPasswords(withUsers(spec), { anew });
  const password = await passwords.of("app", true);
  await passwords.record("app", password);
  return password?.reveal();
}

test("a password that the person's machine cannot know counts as set, unless a new one is asked for", async () => {
  const { laptop, colleague, handOver } = await team();
  await generate(laptop);
  await handOver("--for", "ci");
  const current = (options: PasswordOptions): Promise<boolean[]> =>
    Promise.all(["app", "typed", "named"].map((user) => openPasswords(withUsers(colleague), options).isCurrent(user)));
  expect(await current({ env: {} })).toEqual([true, true, true]);
  expect(await current({ env: { NAMED: "given" }, anew: ["app", "typed"] })).toEqual([false, false, false]);
});

test("a password that the person has generated outlasts an import, until another machine has replaced it", async () => {
  const { laptop, colleague, handOver } = await team();
  await handOver("--for", "ci");
  const own = await generate(colleague);
  const stored = async () => (await openPasswords(withUsers(colleague), {}).of("app"))?.reveal();
  await handOver("--for", "ci");
  expect([await stored(), await openPasswords(withUsers(colleague), {}).isCurrent("app")]).toEqual([own, true]);
  await generate(laptop, ["app"]);
  await handOver("--for", "ci");
  expect(await stored()).toBeUndefined();
});

test("reads the passphrase of the CA's key from a file of its own", async () => {
  const { folder, laptop, exporting } = await team();
  const keyFile = join(laptop.stateDir, "pki/ca-key.pem");
  const key = createPrivateKey(await readFile(keyFile));
  await put(keyFile, key.export({ type: "pkcs8", format: "pem", cipher: "aes-256-cbc", passphrase: "of CA" }));
  expect((await exporting("--for", "ci")).err).toContain("--ca-passphrase-file");
  await put(join(folder, "ca-passphrase"), "of CA\n");
  expect(await exporting("--for", "ci", "--ca-passphrase-file", join(folder, "ca-passphrase"))).toMatchObject({
    code: 0,
  });
});

test("the actor is the page's user, else the person of the certificate, else the user of the machine", async () => {
  const { laptop, colleague, handOver } = await team();
  await handOver("--for", "ci");
  expect(actorOf(laptop)).toEqual({ operator: userInfo().username, machine: hostname() });
  expect(actorOf(colleague).operator).toBe("ci");
  expect(await asSignedIn("ann", async () => actorOf(colleague).operator)).toBe("ann");
});
