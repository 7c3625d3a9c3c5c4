/** @module-tag slow */
import { cpSync, existsSync, readFileSync, rmSync } from "node:fs";
import { createPrivateKey, createPublicKey, X509Certificate } from "node:crypto";
import { join } from "node:path";
import { expect, test } from "vitest";
import { makeCa } from "../../src/adapters/pki/certificate.ts";
import { signingKey } from "../../src/adapters/pki/keys.ts";
import { makeNextCa } from "../../src/adapters/pki/next-ca.ts";
import { validityFor } from "../../src/adapters/pki/validity.ts";
import { recordAccess, recordEndorsements } from "../../src/adapters/records/shared/cache.ts";
import { issueClient } from "../../src/adapters/pki/issue-client.ts";
import { issuedClients } from "../../src/adapters/pki/issued-clients.ts";
import { issuePerson } from "../../src/adapters/pki/issue-person.ts";
import { issueSet } from "../../src/adapters/pki/leaf.ts";
import { openAuthority, successionOf } from "../../src/adapters/pki/open-authority.ts";
import { signAs } from "../../src/adapters/pki/operator-signature.ts";
import { probeProfile, rootProfile } from "../../src/adapters/pki/profile.ts";
import { readRevocations } from "../../src/adapters/pki/revocation-record.ts";
import { revoke } from "../../src/adapters/pki/revoke.ts";
import { publishSet } from "../../src/adapters/pki/sets.ts";
import { readUserRecords, writeUserRecords } from "../../src/adapters/pki/user-records.ts";
import { openLedger } from "../../src/adapters/records/folder-ledger.ts";
import { contentLine, fileText, parseSharedFile } from "../../src/adapters/records/shared/content.ts";
import { openSharedRecords } from "../../src/adapters/records/shared/open-shared-records.ts";
import type { HostCopy } from "../../src/adapters/records/shared/shared-records.ts";
import { parseSpec } from "../../src/cluster-file/load.ts";
import { testFolder } from "../pki/test-folder.ts";

const members = "members:\n  m0: 10.64.3.7\n  m1: 10.64.3.8\n  m2: 10.64.3.9\n";
const dayMs = 86_400_000;

/** Three hosts as their files, and machines with real records. */
async function team(more = "") {
  const root = testFolder();
  const hosts: Record<string, Omit<HostCopy, "member">> = {};
  for (const name of ["m0", "m1", "m2"]) hosts[name] = { records: "absent", cas: "absent", crl: "absent" };
  const clock = { days: 0, now: () => Date.now() + clock.days * dayMs };
  function machine(name: string, copyOf?: string) {
    const cwd = join(root, name);
    if (copyOf !== undefined) cpSync(join(root, copyOf), cwd, { recursive: true, verbatimSymlinks: true });
    const spec = parseSpec(`name: etcd\n${members}${more}`, { file: join(cwd, "cluster.yaml"), cwd, env: {} });
    const [ledger, authority] = [openLedger(spec.stateDir), openAuthority(spec, { clock })];
    const warnings: string[] = [];
    const { tls } = spec;
    const cas = tls && (() => successionOf(spec, tls, { clock }));
    const sources = { spec, ledger, cas, storedClient: () => authority.storedClient(), now: clock.now };
    const shared = openSharedRecords({ ...sources, warn: (line) => warnings.push(line), onChange: async () => {} });
    const pull = () => shared.take(Object.entries(hosts).map(([member, copy]) => ({ member, ...copy })));
    async function push(...only: string[]) {
      await pull();
      const { members: behind, text } = await shared.outgoing();
      const written = behind.filter((member) => only.length === 0 || only.includes(member));
      for (const member of written) hosts[member] = { ...hosts[member]!, records: Buffer.from(text) };
      return written;
    }
    async function revoking(what: string) {
      await revoke(spec, what, "unspecified", [], { clock });
      return Buffer.from((await authority.revocations()).bytes);
    }
    const pki = join(spec.stateDir, "pki");
    const revoked = () =>
      readRevocations(pki)
        .revoked.map((one) => one.name)
        .sort();
    const addresses = async () => (await ledger.knownMembers()).map(({ address }) => address);
    const signing = () => ({ spec, tls: tls!, ca: cas!().signing(), cas: cas!(), options: { clock } });
    return { spec, pki, ledger, authority, shared, warnings, pull, push, revoking, revoked, addresses, signing };
  }
  const laptop = machine("laptop");
  await laptop.authority.client();
  await laptop.ledger.recordFormed({ clusterId: "a1", at: new Date().toISOString() });
  await laptop.ledger.recordKnownMembers(laptop.spec.members);
  const cas = await laptop.authority.trusted();
  if (cas !== undefined)
    for (const name of Object.keys(hosts)) hosts[name] = { ...hosts[name]!, cas: Buffer.from(cas) };
  /** Gives m2 another machine on these hosts, in a later generation. */
  function forge(signer: { cert: string; key: string } | undefined, ...on: string[]) {
    const line = parseSharedFile(String(hosts["m0"]!.records))!.line;
    const forged = line.replaceAll("10.64.3.9", "10.64.3.66").replaceAll('"generation":', '"generation":9');
    const signature = signer && signAs({ certificate: signer.cert, key: createPrivateKey(signer.key) }, forged);
    for (const name of on) hosts[name] = { ...hosts[name]!, records: Buffer.from(fileText(forged, signature)) };
  }
  return { hosts, clock, machine, laptop, forge };
}

const own = ["10.64.3.7", "10.64.3.8", "10.64.3.9"];

test("only an operator's signature counts: not a member's, a client's named root, or one of another CA", async () => {
  const { laptop, machine, forge } = await team();
  await laptop.push();
  const client = await issueClient(laptop.spec, "api", { commonName: "root" });
  await laptop.authority.issue("m0");
  const ofMember = (name: string) => readFileSync(join(laptop.pki, "members/m0/live", name), "utf8");
  const forgers = {
    "are not signed": undefined,
    "is no operator": { cert: client.cert, key: readFileSync(client.files.key, "utf8") },
    "no operator": { cert: ofMember("server.pem"), key: ofMember("server-key.pem") },
    "of no CA that this machine trusts": (await (await team()).laptop.authority.client())!,
  };
  for (const [index, [fault, signer]] of Object.entries(forgers).entries()) {
    await laptop.push();
    forge(signer, "m0", "m1", "m2");
    const other = machine(`other-${index}`, "laptop");
    await other.pull();
    expect([await other.addresses(), other.warnings]).toEqual([own, [expect.stringContaining(fault)]]);
  }
  await laptop.push();
  forge(await laptop.authority.client(), "m1");
  const other = machine("other", "laptop");
  expect(await other.pull()).toBe(true);
  expect(await other.addresses()).toContain("10.64.3.66");
});

test("a revoked person's signature does not count, also for a machine that learns of it in the same reading", async () => {
  const { laptop, machine, forge, hosts } = await team();
  const person = await issuePerson({ name: "gone", hasCaKey: false }, laptop.signing());
  await laptop.push();
  const runner = machine("runner", "laptop");
  hosts["m2"] = { ...hosts["m2"]!, crl: await laptop.revoking("gone") };
  forge({ cert: person["root.pem"]!, key: person["root-key.pem"]! }, "m0");
  await runner.pull();
  expect([await runner.addresses(), runner.revoked()]).toEqual([own, ["gone"]]);
  expect(runner.warnings).toEqual([expect.stringMatching(/on m0 are ignored: .* is revoked/)]);
});

test("a run that drops the CA of the records' signer has taken them before, and does not call them ignored", async () => {
  const { laptop, machine, hosts } = await team();
  await laptop.push();
  await makeNextCa(laptop.spec, {}, (word) => recordEndorsements(laptop.spec, [word]));
  const changing = machine("laptop");
  await changing.pull();
  await changing.authority.adoptCa();
  await changing.authority.forgetCas();
  const cas = Buffer.from((await changing.authority.trusted())!);
  for (const name of Object.keys(hosts)) hosts[name] = { ...hosts[name]!, cas };
  expect(await changing.push()).toEqual(["m0", "m1", "m2"]);
  expect(changing.warnings).toEqual([]);
});

test("an operator revokes nothing without a CRL of the CA, and neither does a CRL of another CA", async () => {
  const { laptop, machine, hosts } = await team();
  const { cert } = await issueClient(laptop.spec, "app");
  await laptop.push();
  const serial = new X509Certificate(cert).serialNumber;
  const { content } = parseSharedFile(String(hosts["m0"]!.records))!;
  const line = contentLine({ ...content, revoked: [{ serial, name: "app", reason: "unspecified", at: "2026-01-01" }] });
  const { cert: certificate, key } = (await laptop.authority.client())!;
  const records = Buffer.from(fileText(line, signAs({ certificate, key: createPrivateKey(key) }, line)));
  hosts["m0"] = { ...hosts["m0"]!, records, crl: await (await team()).laptop.revoking(serial) };
  const other = machine("other", "laptop");
  await other.pull();
  expect(other.revoked()).toEqual([]);
});

test("a pending revocation outlives its signer's certificate, and the records are signed anew before that ends", async () => {
  const { laptop, machine, clock } = await team();
  await issueClient(laptop.spec, "app", { days: 3000 });
  const runner = machine("runner", "laptop");
  await laptop.revoking("app");
  expect([await laptop.push(), await laptop.push()]).toEqual([["m0", "m1", "m2"], []]);
  clock.days = laptop.spec.tls!.leafDays + 1;
  await runner.pull();
  expect([runner.revoked(), runner.warnings]).toEqual([["app"], [expect.stringContaining("expired")]]);
  clock.days = laptop.spec.tls!.leafDays * 0.9;
  expect(await laptop.push()).toEqual([]);
  await laptop.authority.client();
  expect(await laptop.push()).toEqual(["m0", "m1", "m2"]);
});

test("copies without shared records that have parted join, whichever has renewed its own certificate", async () => {
  const { laptop, machine, hosts } = await team();
  async function withEarlierCertificate(one: typeof laptop) {
    const profiles = { root: { ...rootProfile, isOperator: false }, probe: probeProfile(one.spec) };
    await publishSet(join(one.pki, "client"), await issueSet(profiles, one.signing()));
  }
  await withEarlierCertificate(laptop);
  const [colleague, runner] = [machine("colleague", "laptop"), machine("runner", "laptop")];
  rmSync(join(runner.pki, "ca-key.pem"));
  await withEarlierCertificate(colleague);
  for (const [one, name] of [
    [laptop, "a"],
    [colleague, "b"],
  ] as const) {
    await issueClient(one.spec, name);
    await issueClient(one.spec, `kept-${name}`);
    await one.ledger.recordExports([{ client: name }]);
    hosts["m0"] = { ...hosts["m0"]!, crl: await one.revoking(name) };
  }
  for (const one of [laptop, colleague, laptop, runner]) await one.push();
  await laptop.authority.revocations();
  for (const one of [laptop, colleague, runner]) await one.push();
  for (const one of [laptop, colleague, runner]) {
    expect(await one.push()).toEqual([]);
    expect([one.revoked(), one.warnings]).toEqual([["a", "b"], []]);
    expect((await issuedClients(one.spec)).map(({ name }) => name)).toEqual(["a", "b", "kept-a", "kept-b"]);
    expect((await one.ledger.exports()).map(({ client }) => client).sort()).toEqual(["a", "b"]);
  }
});

test("neither a host with an older disk nor a machine with older records sets a value back", async () => {
  const { laptop, machine, hosts } = await team();
  await laptop.push();
  const [older, firstDay] = [hosts["m0"]!, machine("first-day", "laptop")];
  await firstDay.ledger.recordFormed({ clusterId: "unshared", at: "2026-01-01T00:00:00.000Z" });
  await laptop.ledger.recordFormed({ clusterId: "b2", unreported: true, at: new Date().toISOString() });
  await laptop.push();
  hosts["m0"] = older;
  expect(await firstDay.push()).toEqual(["m0"]);
  await laptop.pull();
  expect(await firstDay.ledger.formed()).toEqual({ clusterId: "b2", at: expect.any(String) });
  expect(await laptop.ledger.formed()).toMatchObject({ clusterId: "b2", unreported: true });
});

test("without TLS a copy counts only if most hosts have it, and it never adds a machine", async () => {
  const { laptop, machine, forge } = await team("tls: off\n");
  await laptop.push();
  const other = machine("other", "laptop");
  await laptop.ledger.recordVersion("3.6.16");
  await laptop.push("m0");
  await other.pull();
  expect(await other.ledger.chosenVersion()).toBeUndefined();
  await laptop.push("m1");
  forge(undefined, "m0", "m1");
  await other.pull();
  expect([await other.ledger.chosenVersion(), await other.addresses()]).toEqual(["3.6.16", own.slice(0, 2)]);
});

test("a machine whose CA the members have dropped stores nothing, and takes no CA", async () => {
  const { laptop, hosts } = await team();
  const next = await team();
  await next.laptop.push();
  Object.assign(hosts, next.hosts);
  const before = await laptop.authority.trusted();
  expect([await laptop.push(), laptop.warnings]).toEqual([[], []]);
  expect([await laptop.authority.trusted(), existsSync(join(laptop.pki, "cas.json"))]).toEqual([before, false]);
});

test("during a change of the CA, a machine with the old one follows on its word, and on nobody else's", async () => {
  const { laptop, machine, hosts } = await team();
  await issueClient(laptop.spec, "app");
  await laptop.push();
  const [runner, unaware] = [machine("runner", "laptop"), machine("unaware", "laptop")];
  const before = await runner.authority.trusted();
  await makeNextCa(laptop.spec, {}, (word) => recordEndorsements(laptop.spec, [word]));
  const changing = machine("laptop");
  await changing.authority.adoptCa();
  for (const name of Object.keys(hosts))
    hosts[name] = { ...hosts[name]!, cas: Buffer.from((await changing.authority.trusted())!) };
  await changing.revoking("app");
  await changing.push();
  await runner.pull();
  expect([runner.revoked(), runner.warnings, await runner.authority.trusted()]).toEqual([["app"], [], before]);
  expect(await runner.push()).toEqual([]);

  // An operator's own certificate is signed by the old CA too.
  const own = (await runner.authority.client())!;
  const { content } = parseSharedFile(String(hosts["m0"]!.records))!;
  const key = createPrivateKey(own.key);
  const ca = await makeCa({
    ...{ commonName: "mine", subject: {}, validity: validityFor(1, Date.now()) },
    ...{ publicKey: createPublicKey(key), key: await signingKey(key, "") },
  });
  const line = contentLine({ ...content, endorsements: [{ ca, word: own.cert }] });
  for (const name of Object.keys(hosts))
    hosts[name] = { ...hosts[name]!, records: Buffer.from(fileText(line, undefined)) };
  await unaware.pull();
  expect(unaware.shared.successors()).toEqual([]);
});

test("the copy of a newer quorate is named and left as it is, and the records hold no key", async () => {
  const { laptop, hosts } = await team();
  await laptop.authority.issue("m0");
  await issueClient(laptop.spec, "app");
  hosts["m0"] = { ...hosts["m0"]!, records: Buffer.from('{"format":2}\n') };
  expect(await laptop.push()).toEqual(["m1", "m2"]);
  expect(laptop.warnings).toEqual([expect.stringContaining("a newer quorate")]);
  expect(String(hosts["m1"]!.records)).toContain('"kind":"member"');
  expect(String(hosts["m1"]!.records)).not.toContain("PRIVATE");
});

/** The laptop has run nothing since a runner, whose certificate has expired by now, stored a colleague's changes. */
async function afterExpiry() {
  const all = await team();
  const { laptop, machine, clock, hosts } = all;
  const ci = await issuePerson({ name: "ci", hasCaKey: false }, laptop.signing());
  await laptop.ledger.recordExports([{ client: "flannel" }]);
  await laptop.push();
  const [colleague, other] = [machine("colleague", "laptop"), machine("other", "laptop")];
  clock.days = 1;
  await issueClient(colleague.spec, "app", { days: 3000 });
  await recordAccess(colleague.spec, [{ ...issuing, at: new Date().toISOString() }]);
  await colleague.ledger.recordExports([{ client: "flannel" }, { client: "patroni" }]);
  await colleague.ledger.recordFormed({ clusterId: "b2", at: new Date().toISOString(), recovery: "10.64.3.66" });
  await colleague.ledger.recordKnownMembers(
    parseSpec(`name: etcd\n${members}`.replace("10.64.3.9", "10.64.3.66"), {
      file: colleague.spec.file,
      cwd: "/",
      env: {},
    }).members,
  );
  await colleague.push();
  const stored = () => parseSharedFile(String(hosts["m0"]!.records))!;
  function storeAsRunner(line = stored().line, on = Object.keys(hosts)) {
    const signature = signAs({ certificate: ci["root.pem"]!, key: createPrivateKey(ci["root-key.pem"]!) }, line);
    for (const name of on) hosts[name] = { ...hosts[name]!, records: Buffer.from(fileText(line, signature)) };
  }
  storeAsRunner();
  clock.days = laptop.spec.tls!.leafDays + 1;
  return { ...all, colleague, other, stored, storeAsRunner };
}

const issuing = { action: "issued", name: "app", operator: "colleague", machine: "desk" } as const;

test("the expiry of a signer loses no certificate, export, cluster ID or entry of the access log", async () => {
  const { laptop, other, stored } = await afterExpiry();
  await laptop.push();
  await other.pull();
  for (const one of [laptop, other]) {
    expect((await one.ledger.exports()).map(({ client }) => client)).toEqual(["flannel", "patroni"]);
    expect(await one.ledger.formed()).toEqual({ clusterId: "b2", at: expect.any(String) });
    await one.revoking("app");
    expect(one.revoked()).toEqual(["app"]);
  }
  expect([stored().content.access, other.warnings]).toEqual([[expect.objectContaining(issuing)], []]);
});

test("a machine that only an expired signer names is carried on, until one who knows it vouches for it", async () => {
  const { laptop, other, colleague, stored } = await afterExpiry();
  expect(await laptop.push()).toEqual(["m0", "m1", "m2"]);
  expect([await other.push(), await laptop.push()]).toEqual([[], []]);
  expect([await laptop.addresses(), await other.addresses()]).toEqual([own, own]);
  expect(JSON.stringify(stored().content)).not.toContain("10.64.3.66");
  expect(JSON.stringify(other.shared.claims("members"))).toContain("10.64.3.66");
  await colleague.push();
  await laptop.pull();
  const moved = [...own.slice(0, 2), "10.64.3.66"];
  expect([await colleague.addresses(), await laptop.addresses()]).toEqual([moved, moved]);
  expect([await laptop.push(), stored().line.includes("carried")]).toEqual([[], false]);
});

test("records that were never shared do not replace a carried value, and a later change does", async () => {
  const { laptop, colleague } = await afterExpiry();
  rmSync(join(laptop.spec.stateDir, "shared.json"));
  await laptop.push();
  await colleague.pull();
  expect(await colleague.addresses()).toContain("10.64.3.66");
  await laptop.ledger.recordKnownMembers(laptop.spec.members.slice(0, 1));
  await laptop.push();
  await colleague.pull();
  expect(await colleague.addresses()).toEqual(own.slice(0, 1));
});

test("an expired signer on one host changes no cluster ID, makes no operator and ends no revocation", async () => {
  const { laptop, colleague, hosts, stored, storeAsRunner, forge } = await afterExpiry();
  const client = await issueClient(colleague.spec, "api", { commonName: "root", days: 3000 });
  const crl = await colleague.revoking("app");
  const { serial } = readRevocations(colleague.pki).revoked[0]!;
  const line = contentLine({
    ...stored().content,
    certificates: [{ kind: "operator", name: "root", pem: client.cert }],
    revoked: [{ serial, name: "app", reason: "unspecified", at: "2026-01-01", ends: "2026-01-02" }],
  });
  for (const name of Object.keys(hosts)) hosts[name] = { ...hosts[name]!, records: "absent", crl };
  storeAsRunner(line, ["m0"]);
  await laptop.push();
  expect((await laptop.ledger.formed())?.clusterId).toBe("a1");
  expect(readRevocations(laptop.pki).revoked.map(({ ends }) => ends)).toEqual([undefined]);
  expect(laptop.shared.rootCertificates()).toContain(client.cert);
  forge({ cert: client.cert, key: readFileSync(client.files.key, "utf8") }, "m0");
  await laptop.pull();
  expect([await laptop.addresses(), laptop.warnings.at(-1)]).toEqual([own, expect.stringContaining("no operator")]);
});

test("a revoked signer counts for nothing after its end either, also by a CRL that was made since", async () => {
  const { laptop, colleague, hosts, stored } = await afterExpiry();
  hosts["m2"] = { ...hosts["m2"]!, crl: await colleague.revoking("ci") };
  await laptop.push();
  expect(laptop.warnings).toEqual([expect.stringMatching(/are ignored: .* is revoked/)]);
  expect((await issuedClients(laptop.spec)).map(({ name }) => name)).toEqual(["ci"]);
  expect(stored().line).not.toContain("10.64.3.66");
});

test("an expired signer's copy that was changed afterwards gives nothing", async () => {
  const { laptop, hosts } = await afterExpiry();
  for (const [name, copy] of Object.entries(hosts))
    hosts[name] = { ...copy, records: Buffer.from(String(copy.records).replace("patroni", "kubeadm")) };
  await laptop.pull();
  expect([await laptop.ledger.exports(), laptop.warnings]).toEqual([
    [{ client: "flannel" }],
    [expect.stringContaining("changed after they were signed")],
  ]);
});

test("an expired signer's copy removes a user, and neither creates one nor gives a hash", async () => {
  const { laptop, colleague, clock, storeAsRunner, stored } = await afterExpiry();
  const changes = new Map([
    ["gone", { at: 2, isCreated: true, isRemoved: true }],
    ["new", { at: 2, isCreated: true, hash: "aGFzaA==" }],
  ]);
  await writeUserRecords(colleague.spec.stateDir, { ...readUserRecords(colleague.spec), changes });
  clock.days = 2;
  await colleague.push();
  storeAsRunner();
  clock.days = laptop.spec.tls!.leafDays + 1;
  const users = () => [...readUserRecords(laptop.spec).changes.keys()];
  await laptop.push();
  expect([users(), stored().line.includes("aGFzaA==")]).toEqual([["gone"], false]);
  await colleague.push();
  await laptop.pull();
  expect(users()).toEqual(["gone", "new"]);
});
