/** Several people with records of their own work on one cluster of real processes. etcdctl and openssl judge. */
import { generateX25519Identity, identityToRecipient } from "age-encryption";
import { cpSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, expect, test } from "vitest";
import { openAuthority } from "../../src/adapters/pki/open-authority.ts";
import { readSpecFile } from "../../src/cluster-file/load.ts";
import type { Spec } from "../../src/cluster-file/spec.ts";
import { exportRecords } from "../../src/index.ts";
import { openWorld } from "../../src/world/open.ts";
import { LocalOperator } from "../cli/quorate.ts";
import { said, type Ended } from "../support/ended.ts";
import { run } from "../export/handed-cluster.ts";
import { startReceiver } from "../monitor/receiver.ts";
import { eventually, startMonitor } from "../monitor/started.ts";
import { opensslCa } from "../pki/openssl.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { freePorts } from "../support/free-ports.ts";
import { acceptingWeakRoles } from "../support/weak-roles.ts";

const dayMs = 86_400_000;

class Machine extends LocalOperator {
  readonly file = join(this.folder, "cluster.yaml");
  readonly records = join(this.folder, ".quorate", "trust");

  async spec(): Promise<Spec> {
    return (await readSpecFile(this.file, { cwd: this.folder, env: process.env })).spec;
  }

  edit(from: string | RegExp, to: string): void {
    writeFileSync(this.file, readFileSync(this.file, "utf8").replace(from, to));
  }
}

/** The member's files lie outside the records, so that every copy of the cluster file names the same ones. */
class Team {
  readonly laptop = new Machine();
  readonly #others: Machine[] = [];
  #url = "";
  #version = "";

  async start(version: string, more: string, issuedDaysAgo = 0): Promise<void> {
    const [client, peer] = await freePorts(2);
    [this.#url, this.#version] = [`https://127.0.0.1:${client}`, version];
    const paths = ["data", "certificates", "binaries", "unit", "state"].map(
      (name) => `${name}: ${join(this.laptop.folder, "host", name)}`,
    );
    const lines = [
      ...["name: trust", "hosts: local", "allow-single: true", `etcd: { version: ${version} }`],
      `members: { m0: { client: { port: ${client} }, peer: { port: ${peer} }, paths: { ${paths.join(", ")} } } }`,
      `release: { sources: [given], from: ${etcdFolder(version)} }`,
    ];
    writeFileSync(this.laptop.file, `${[...lines, acceptingWeakRoles(more)].join("\n")}\n`);
    if (issuedDaysAgo > 0) {
      const spec = await this.laptop.spec();
      const earlier = (days: number) => openAuthority(spec, { clock: { now: () => Date.now() - days * dayMs } });
      await earlier(issuedDaysAgo).issue("m0");
      if (spec.tls?.revocation === true) await earlier(80).revocations();
    }
    await this.laptop.ends(0, "up", "--yes");
  }

  async give(name: string, { daysAgo = 0, to = new Machine(), withCaKey = false } = {}): Promise<Machine> {
    this.#others.push(to);
    const identity = await generateX25519Identity();
    writeFileSync(join(to.folder, "identity"), `${identity}\n`, { mode: 0o600 });
    const lock = { recipients: [await identityToRecipient(identity)] };
    const [path, now] = [join(to.folder, "state.age"), Date.now() - daysAgo * dayMs];
    await exportRecords(await this.laptop.spec(), {
      lock,
      path,
      now,
      withCaKey,
      ...(name !== "root" && { for: name }),
    });
    await to.ends(0, "state", "import", "state.age", "--identity", "identity");
    return to;
  }

  /** With the machine's own certificate, and the CAs that the laptop trusts. */
  etcdctl({ records }: Machine, ...args: readonly string[]): Promise<Ended> {
    return run(join(etcdFolder(this.#version), "etcdctl"), ["--command-timeout=3s", ...args], {
      ETCDCTL_ENDPOINTS: this.#url,
      ETCDCTL_CACERT: join(this.laptop.records, "pki/client/live/ca.pem"),
      ETCDCTL_CERT: join(records, "pki/client/live/root.pem"),
      ETCDCTL_KEY: join(records, "pki/client/live/root-key.pem"),
    });
  }

  async isServed(machine: Machine): Promise<boolean> {
    return (await this.etcdctl(machine, "put", "key", "value")).code === 0;
  }

  async end(): Promise<void> {
    await this.laptop.quorate("destroy", "--yes", "--name", "trust");
    for (const { folder } of [this.laptop, ...this.#others]) rmSync(folder, { recursive: true, force: true });
  }
}

let team: Team;
const start = async (...how: Parameters<Team["start"]>): Promise<Machine> => {
  team = new Team();
  await team.start(...how);
  return team.laptop;
};
afterEach(() => team.end());

const withUser = "auth: { enabled: true, users: { app: { password: generated } } }";

test("a runner changes settings, backs up and restores, and never replaces a generated password", async () => {
  const laptop = await start("3.5.30", withUser);
  const password = readFileSync(join(laptop.records, "passwords/app"), "utf8").trim();
  const runner = await team.give("ci");
  expect(await team.isServed(runner)).toBe(true);
  await runner.ends(0, "plan");
  runner.edit("version: 3.5.30", "version: 3.5.30, settings: { snapshot-count: 20000 }");
  expect(await runner.ends(0, "up", "--yes", "--accept-downtime")).not.toMatch(/user app|certificates/);
  expect(await runner.ends(0, "log")).toContain("ci@");
  await runner.ends(0, "backup");
  await runner.ends(0, "defrag", "--yes", "--accept-downtime");
  await team.etcdctl(runner, "put", "key", "later");
  await runner.ends(0, "restore", "latest", "--yes", "--name", "trust");
  expect((await team.etcdctl(runner, "get", "key", "--print-value-only")).stdout).toBe("value\n");
  await runner.ends(0, "up", "--yes");
  await runner.ends(0, "doctor");
  const asApp = await team.etcdctl(runner, "--user", `app:${password}`, "user", "get", "app");
  expect(asApp.code, said(asApp)).toBe(0);
  expect(await laptop.ends(0, "backups", "--vault", join(runner.records, "backups"))).not.toMatch(/unknown key/);
}, 600_000);

test("a plan that needs a signature is refused before it starts, and what is only due is a warning", async () => {
  const laptop = await start("3.6.16", "tls: { validity: { leaf: 365d } }", 400);
  const runner = await team.give("ci", { daysAgo: 340 });
  for (const edit of ["revocation: true", "sans: [etcd.example]"]) {
    cpSync(laptop.file, runner.file);
    runner.edit("tls: {", `tls: { ${edit},`);
    const refused = await runner.ends(1, "up", "--yes", "--accept-downtime");
    expect(refused).toMatch(/E_CA_KEY_ABSENT.*`quorate up` on a machine that has the CA's key.*Nothing was changed/);
  }
  cpSync(laptop.file, runner.file);
  for (const command of ["certs", "status", "plan"])
    expect(await runner.ends(0, command)).toMatch(/certificate \(ci\) ends on .*`quorate state export --for ci`/);
  expect(await laptop.ends(0, "certs")).toMatch(/client ci: it ends on .*`quorate state export --for ci`/);

  const late = await team.give("late", { daysAgo: 370 });
  expect(await team.isServed(late)).toBe(false);
  for (const command of ["status", "doctor", "plan", "backup"]) {
    const text = await late.ends(1, command);
    expect(text).toMatch(/certificate \(late\) expired on .*`quorate state export --for late`/);
    expect(text).not.toContain("E_NO_QUORUM");
  }
  await team.give("late", { to: late });
  await late.ends(0, "backup");

  const withKey = await team.give("ann", { daysAgo: 370, withCaKey: true });
  await withKey.ends(0, "plan");
  expect(await team.isServed(withKey)).toBe(true);
}, 600_000);

test("a renewal and a CRL that are only due hold up no other change", async () => {
  const laptop = await start("3.5.30", "tls: { revocation: true, renew-at: 0.05 }", 300);
  const runner = await team.give("ci");
  runner.edit(", renew-at: 0.05", "");
  runner.edit("version: 3.5.30", "version: 3.5.30, settings: { snapshot-count: 20000 }");
  const served = (): string => readFileSync(join(laptop.folder, "host/certificates/trust/live/server.pem"), "utf8");
  const before = served();
  const text = await runner.ends(0, "up", "--yes", "--accept-downtime");
  expect(text).toMatch(/E_CERT_DUE.*certificates of m0 end on .*the CRL is to be renewed by .*restart m0/);
  expect(await runner.ends(1, "certs", "renew", "--force", "--yes")).toContain("E_CA_KEY_ABSENT");
  expect(served()).toBe(before);
  await runner.ends(0, "plan");
}, 600_000);

test.each(["3.4.23", "3.7.3"])(
  "a revocation on etcd %s shuts out only that person, whose machine says so",
  { tags: ["promise/people"] },
  async (version) => {
    const laptop = await start(version, "tls: { revocation: true }");
    const [ann, bob] = [await team.give("ann", { withCaKey: true }), await team.give("bob")];
    expect(await ann.ends(1, "certs", "revoke", "ann", "--yes")).toContain("E_REVOKE_NEEDED");
    const revoked = await laptop.ends(0, "certs", "revoke", "ann", "--accept-downtime", "--yes");
    expect(revoked).toMatch(/ann has the CA's key.*`quorate certs rotate-ca`.*SSH.*signs backups/);
    expect(await Promise.all([ann, bob, laptop].map((one) => team.isServed(one)))).toEqual([false, true, true]);
    await bob.ends(0, "backup");

    for (const command of [["backup"], ["keys", "ls"], ["plan"], ["status"], ["doctor"]]) {
      const text = await ann.ends(1, ...command);
      expect(text).toMatch(/certificate \(ann\).*revoked/);
      expect(text).not.toContain("E_NO_QUORUM");
    }
    cpSync(join(laptop.records, "pki/revoked.json"), join(ann.records, "pki/revoked.json"));
    const day = new Date().toISOString().slice(0, 4);
    for (const command of [["up", "--yes"], ["backup"], ["status"], ["doctor"]])
      expect(await ann.ends(1, ...command)).toContain(`certificate (ann) was revoked on ${day}`);
    expect(await team.isServed(ann)).toBe(false);
  },
);

test("serve alerts that its certificate is refused, and not that the cluster is down", async () => {
  const laptop = await start("3.5.30", "tls: { revocation: true }");
  const host = await team.give("backup-host");
  const receiver = await startReceiver();
  const monitor = await startMonitor(host.folder, openWorld, { notify: { webhooks: [receiver.url] } });
  try {
    await eventually(() => monitor.state().health).toBe("healthy");
    await laptop.ends(0, "certs", "revoke", "backup-host", "--reason", "key-compromise", "--accept-downtime", "--yes");
    await eventually(() => receiver.about("own-certificate-refused").at(-1)).toBe("firing");
    await monitor.observeMore();
    await eventually(() => monitor.state().alerts.map(({ kind }) => kind)).not.toContain("cluster-down");
    expect([monitor.state().health, await team.isServed(laptop)]).toEqual(["unknown", true]);
  } finally {
    await monitor.close();
    receiver.close();
  }
}, 600_000);

test("the revocation of root warns of the copies that share it, and such a copy is told", async () => {
  const laptop = await start("3.5.30", "tls: { revocation: true }");
  const [copy, ann] = [await team.give("root"), await team.give("ann")];
  expect(await laptop.ends(0, "certs", "revoke", "root", "--accept-downtime", "--yes")).toContain(
    "share this certificate",
  );
  expect(await Promise.all([copy, ann, laptop].map((one) => team.isServed(one)))).toEqual([false, true, true]);
  expect(await copy.ends(1, "backup")).toMatch(/E_CERT_REFUSED.*certificate \(root\).*revoked/);
}, 600_000);

test("a change of the CA waits for a person's next export, and one who is left behind is told", async () => {
  const laptop = await start("3.5.30", "");
  const [ann, bob] = [await team.give("ann"), await team.give("bob")];
  const waits = await laptop.ends(3, "certs", "rotate-ca", "--yes", "--accept-downtime");
  expect(waits).toContain("give ann and bob a new export from `quorate state export --for NAME`");
  await team.give("ann", { to: ann });
  expect(await laptop.ends(3, "up", "--yes")).toContain("`quorate state export --for bob`");
  expect(await laptop.ends(0, "up", "--yes", "--drop-old-ca", "--accept-downtime")).not.toContain("are ignored");
  expect([await team.isServed(ann), await team.isServed(bob)]).toEqual([true, false]);
  await ann.ends(0, "backup");
  for (const command of ["backup", "status", "doctor"]) {
    const text = await bob.ends(1, command);
    expect(text).toMatch(/another CA.*`quorate state export --for bob`/);
    expect(text).not.toContain("E_NO_QUORUM");
  }
  expect(await bob.ends(1, "plan")).toMatch(/E_TRUST_REPLACED.*changed the CA at .*`quorate state export --for /);
}, 600_000);

test("a person needs no key of a supplied CA, although the cluster file names it", async () => {
  team = new Team();
  opensslCa(team.laptop.folder, "company", ["-days", "3650"]);
  await team.start("3.5.30", "tls: { ca: { cert: company.pem, key: company-key.pem } }\nauth: { enabled: true }");
  const runner = await team.give("ci");
  cpSync(join(team.laptop.folder, "company.pem"), join(runner.folder, "company.pem"));
  await runner.ends(0, "plan");
  await runner.ends(0, "backup");
  runner.edit("tls: {", "tls: { revocation: true,");
  expect(await runner.ends(1, "plan")).toContain("E_CA_KEY_ABSENT");
}, 600_000);
