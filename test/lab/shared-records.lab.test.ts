import { generateX25519Identity, identityToRecipient } from "age-encryption";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { createLab, type Lab } from "./lab.ts";
import { expectExit } from "./listed-clients.ts";
import { Operator } from "./operator.ts";

interface Listing {
  certificates: { use: string; serial: string; revoked?: { pending?: true } }[];
}

const onHost = "/var/lib/quorate/lab/shared.json";

describe("the records that a team shares through the hosts", () => {
  let lab: Lab;
  let laptop: Operator;
  let more: string;
  let identity: string;
  let recipient: string;

  async function importing(name: string): Promise<Operator> {
    const operator = await Operator.of(lab, { more });
    await expectExit(operator, 0, "state", "import", join(lab.folder, `${name}.age`), "--identity", identity);
    return operator;
  }
  const exportFor = (name: string, ...flags: string[]) =>
    expectExit(
      laptop,
      0,
      "state",
      "export",
      join(lab.folder, `${name}.age`),
      "--for",
      name,
      "--recipient",
      recipient,
      ...flags,
    );
  const revocationOf = async (operator: Operator, name: string) =>
    (await operator.json<Listing>(["certs"])).certificates.find(({ use }) => use === `client ${name}`)?.revoked;
  const digests = () =>
    Promise.all(lab.hosts.map(async (host) => (await host.exec(`stat -c "%i %y" ${onHost}`)).stdout));

  /** By etcdctl, on each member. */
  async function acceptedBy(name: string): Promise<boolean[]> {
    const file = (ending: string) => join(lab.folder, name, ending);
    const login = ["--cacert", file("ca.pem"), "--cert", file(`${name}.pem`), "--key", file(`${name}-key.pem`)];
    const ask = (address: string) =>
      lab.run([
        join(laptop.etcd, "etcdctl"),
        ...login,
        "--command-timeout=2s",
        `--endpoints=https://${address}:2379`,
        "endpoint",
        "status",
      ]);
    return Promise.all(lab.hosts.map(async ({ address }) => (await ask(address)).code === 0));
  }
  const issue = (operator: Operator, name: string) =>
    expectExit(operator, 0, "certs", "issue", name, "--out", join(lab.folder, name));

  beforeAll(async () => {
    lab = await createLab();
    identity = join(lab.folder, "age-identity");
    const secret = await generateX25519Identity();
    writeFileSync(identity, `${secret}\n`, { mode: 0o600 });
    recipient = await identityToRecipient(secret);
    more = `tls: { revocation: true }\nbackup: { to: ${join(lab.folder, "backups")} }`;
    laptop = await Operator.of(lab, { more });
    await expectExit(laptop, 0, "up", "--yes");
    await exportFor("ci");
    await exportFor("laptop-2", "--with-ca-key");
  });
  afterAll(async () => {
    await lab.destroy();
  });

  test("two machines with the CA's key know what the other has issued and revoked, and reading writes nothing", async () => {
    const second = await importing("laptop-2");
    await issue(laptop, "one");
    await issue(second, "two");
    await expectExit(second, 0, "certs", "revoke", "one", "--yes");
    expect([await acceptedBy("one"), await acceptedBy("two")]).toEqual([
      [false, false, false],
      [true, true, true],
    ]);
    const before = await digests();
    const runner = await importing("ci");
    for (const operator of [laptop, runner]) {
      await expectExit(operator, 0, "plan");
      expect(await revocationOf(operator, "one")).toEqual({ at: expect.any(String), reason: "unspecified" });
      for (const command of ["status", "log"]) await expectExit(operator, 0, command);
      await expectExit(operator, 0, "up", "--yes");
    }
    expect(await digests()).toEqual(before);
    const { access } = await runner.json<{ access: Record<string, string>[] }>(["log", "--hosts"]);
    expect(access.map(({ operator, action, name }) => `${operator} ${action} ${name}`).slice(-3)).toEqual([
      "root issued one",
      "laptop-2 issued two",
      "laptop-2 revoked one",
    ]);
  });

  test("a runner that starts empty applies forward edits without a warning, and a laptop with an older file is refused", async () => {
    for (const count of [20_000, 30_000]) {
      const runner = await importing("ci");
      const text = readFileSync(runner.file, "utf8");
      writeFileSync(runner.file, text.replace("3.5.30 }", `3.5.30, settings: { snapshot-count: ${count} } }`));
      expect(await expectExit(runner, 0, "up", "--yes")).not.toMatch(/E_LATER_CHANGE|older than the applied/);
    }
    expect(await expectExit(laptop, 1, "plan")).toMatch(
      /E_LATER_CHANGE.* ci on \S+ at .* etcd.settings.snapshot-count/,
    );
    await expectExit(laptop, 0, "up", "--yes", "--accept-revert");
  });

  test("a revocation is pending while a host is away, and a runner without the CA's key completes it", async () => {
    const away = lab.host("etcd-host2");
    await issue(laptop, "three");
    await away.powerLoss();
    await expectExit(laptop, 3, "certs", "revoke", "three", "--yes");
    await away.boot();
    const runner = await importing("ci");
    expect(await revocationOf(runner, "three")).toMatchObject({ pending: true });
    await expect.poll(() => acceptedBy("three"), { timeout: 60_000 }).toEqual([false, false, true]);
    await expectExit(runner, 0, "up", "--yes");
    expect(await acceptedBy("three")).toEqual([false, false, false]);
    expect(await revocationOf(laptop, "three")).not.toHaveProperty("pending");
  });

  test("a replaced certificate leaves the list once the members refuse it", async () => {
    const replaced = async () =>
      (await laptop.json<Listing>(["certs"])).certificates.filter(({ use }) => use === "client twice (replaced)");
    for (const out of ["first", "second"]) await expectExit(laptop, 0, "certs", "issue", "twice", "--out", out);
    const [earlier] = await replaced();
    await expectExit(laptop, 0, "certs", "revoke", earlier!.serial, "--yes");
    expect(await replaced()).toEqual([]);
  });

  test("a copy that root has changed on one host is named, adds no machine, and is replaced", async () => {
    const host = lab.host("etcd-host0");
    const edit = 's/"generation":/"generation":9/g; s/10.66.3.86/10.66.3.99/g';
    expect(await host.exec(`sed -i '${edit}' ${onHost}`)).toMatchObject({ code: 0 });
    const runner = await importing("ci");
    const said = await expectExit(runner, 0, "plan");
    expect(said).toContain("the shared records on etcd-host0 are ignored: they were changed after they were signed");
    expect(readFileSync(join(runner.folder, ".quorate/lab/roster.json"), "utf8")).not.toContain("10.66.3.99");
    await expectExit(runner, 0, "up", "--yes");
    expect(await expectExit(laptop, 0, "plan")).not.toContain("ignored");
  });

  test("a machine does not list its copy of a member's certificate that another machine has renewed", async () => {
    await expectExit(await importing("laptop-2"), 0, "certs", "renew", "--force", "--yes");
    const { certificates } = await laptop.json<Listing>(["certs"]);
    expect(certificates.filter(({ use }) => use === "etcd-host0 server")).toHaveLength(1);
    await expectExit(laptop, 0, "plan");
  });

  test("a pause of healing reaches the other machines, and so does its end", async () => {
    const runner = await importing("ci");
    const paused = () => readFileSync(join(laptop.folder, ".quorate/lab/paused.json"), "utf8");
    await expectExit(runner, 0, "serve", "--pause");
    await expectExit(laptop, 0, "status");
    expect(paused()).toContain('"by"');
    await expectExit(runner, 0, "serve", "--resume");
    await expectExit(laptop, 0, "status");
    expect(paused).toThrow(/ENOENT/);
  });

  test("after the loss of all hosts, a restore from older records keeps a revocation that only the backup has", async () => {
    await issue(laptop, "four");
    const older = await Operator.of(lab, { more });
    cpSync(join(laptop.folder, ".quorate"), join(older.folder, ".quorate"), {
      recursive: true,
      verbatimSymlinks: true,
    });
    await expectExit(laptop, 0, "certs", "revoke", "four", "--yes");
    await expectExit(await importing("ci"), 0, "backup");
    await expectExit(laptop, 0, "stop", "--yes");
    const wipe =
      "rm -rf /var/lib/quorate /var/lib/etcd* /etc/etcd /etc/systemd/system/etcd*.service; systemctl daemon-reload";
    for (const host of lab.hosts) {
      expect(await host.exec(wipe)).toMatchObject({ code: 0 });
      expect((await host.exec("find /etc /var -name revoked.crl")).stdout).toBe("");
    }
    await expectExit(older, 0, "restore", "--yes");
    expect([await acceptedBy("four"), await acceptedBy("two")]).toEqual([
      [false, false, false],
      [true, true, true],
    ]);
    for (const operator of [laptop, await importing("ci")]) await expectExit(operator, 0, "plan");
  });

  test("after a change of the CA, a machine with the old key is told by whom, and changes nothing", async () => {
    await expectExit(laptop, 0, "certs", "rotate-ca", "--yes", "--drop-old-ca");
    const [before, second] = [await digests(), await importing("laptop-2")];
    for (const command of [["plan"], ["up", "--yes"], ["certs", "issue", "five"], ["certs", "rotate-ca", "--yes"]]) {
      const said = (await expectExit(second, 1, ...command)).replaceAll(/\s+/g, " ");
      expect(said).toMatch(/root on \S+ changed the CA at 20\d\d-.* state export --for laptop-2 --with-ca-key/);
    }
    expect(await digests()).toEqual(before);
    await exportFor("ci");
    await expectExit(await importing("ci"), 0, "plan");
  });
});
