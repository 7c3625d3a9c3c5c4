/** A laptop with the CA's key and a runner with a certificate of its own work on one cluster over SSH. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { openssl } from "../pki/openssl.ts";
import { createLab, tutorialHosts, type Lab } from "./lab.ts";
import { expectExit } from "./listed-clients.ts";
import { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

describe("a runner with an export of its own", () => {
  const members = tutorialHosts.map(({ name }) => name);
  const more = "tls: { revocation: true }\nauth: { enabled: true, users: { app: { password: generated } } }";
  let lab: Lab;
  let laptop: Operator;
  let runner: Operator;
  const recordsOf = ({ folder }: Operator): string => join(folder, ".quorate", "lab");
  const valueOf = async (key: string): Promise<string> =>
    (await laptop.etcdctl(["get", key, "--print-value-only"])).stdout.trim();
  const installed = (): Promise<string[]> =>
    Promise.all(
      members.map(
        async (name) => (await lab.ssh(`root@${name}`, "cat /etc/etcd/ssl/lab/live/*.pem | sha256sum")).stdout,
      ),
    );

  beforeAll(async () => {
    lab = await createLab({ hosts: [...tutorialHosts, { name: "etcd-host3", address: "10.64.3.9" }] });
    [laptop, runner] = [await Operator.of(lab, { members, more }), await Operator.of(lab, { members, more })];
    await expectExit(laptop, 0, "up", "--yes");
    const passphrase = ["--passphrase-file", join(lab.folder, "passphrase")];
    writeFileSync(join(lab.folder, "passphrase"), "correct horse battery staple\n", { mode: 0o600 });
    await expectExit(laptop, 0, "state", "export", "ci.age", "--for", "ci", ...passphrase);
    await expectExit(runner, 0, "state", "import", join(laptop.folder, "ci.age"), ...passphrase);
  }, 900_000);
  afterAll(() => lab.destroy());

  test("rolls a setting out under its own name, and touches no certificate", async () => {
    const subject = openssl(recordsOf(runner), "x509", "-in", "pki/client/live/root.pem", "-noout", "-subject");
    expect(subject).toMatch(/OU ?= ?ci, CN ?= ?root/);
    const before = await installed();
    expect(new Set(before).size).toBe(3);
    for (const { file } of [runner, laptop])
      writeFileSync(
        file,
        readFileSync(file, "utf8").replace("3.5.30 }", "3.5.30, settings: { snapshot-count: 20000 } }"),
      );
    await expectExit(runner, 0, "up", "--yes");
    expect(await installed()).toEqual(before);
    expect(await expectExit(laptop, 0, "log", "--hosts")).toContain("ci@");
    for (const operator of [laptop, runner]) await expectExit(operator, 0, "plan");
    await expectExit(runner, 0, "doctor");
  }, 900_000);

  test("is refused a new member before anything starts", async () => {
    const text = readFileSync(runner.file, "utf8");
    writeFileSync(runner.file, text.replace("members:\n", "allow-even: true\nmembers:\n  etcd-host3: 10.64.3.9\n"));
    const refused = await runner.quorate(["up", "--yes"]);
    writeFileSync(runner.file, text);
    expect([refused.code, said(refused)]).toEqual([1, expect.stringContaining("E_CA_KEY_ABSENT")]);
    expect((await laptop.etcdctl(["member", "list"])).stdout.trim().split("\n")).toHaveLength(3);
  }, 900_000);

  test("restores its backup and recovers a lost quorum, and the generated password stays", async () => {
    const before = await installed();
    await runner.etcdctl(["put", "key", "backed up"]);
    await expectExit(runner, 0, "backup");
    await runner.etcdctl(["put", "key", "later"]);
    await expectExit(runner, 0, "restore", "latest", "--yes", "--name", "lab");
    expect(await valueOf("key")).toBe("backed up");

    await runner.etcdctl(["put", "key", "before the loss"]);
    for (const name of members.slice(1))
      await lab.ssh(`root@${name}`, "systemctl stop etcd && rm -r /var/lib/etcd/member");
    await expectExit(runner, 0, "recover", "--yes", "--name", "lab");
    expect(await valueOf("key")).toBe("before the loss");
    await expectExit(runner, 0, "up", "--yes");
    expect(await installed()).toEqual(before);
    const password = readFileSync(join(recordsOf(laptop), "passwords", "app"), "utf8").trim();
    const login = await laptop.etcdctl(["user", "get", "app"], { ETCDCTL_USER: `app:${password}` });
    expect(login.code, said(login)).toBe(0);
  }, 1_500_000);

  test("is alone in being shut out by its revocation, and says why", async () => {
    const asRunner = await runner.exportedEtcdctl();
    const behind = lab.host(members[0]!);
    const crl = "/etc/etcd/ssl/lab/revoked.crl";
    await behind.must(`cp ${crl} /root/before.crl`);
    expect(await expectExit(laptop, 0, "certs", "revoke", "ci", "--yes")).toMatch(/ci keeps any SSH login/);
    expect((await asRunner(["put", "key", "refused"])).code).not.toBe(0);
    expect((await laptop.etcdctl(["put", "key", "served"])).code).toBe(0);
    const expectTold = async (): Promise<void> => {
      for (const command of ["backup", "status", "doctor", "plan"]) {
        const text = await expectExit(runner, 1, command);
        expect(text, command).toMatch(/certificate \(ci\).*revoked/);
        expect(text, command).not.toContain("E_NO_QUORUM");
      }
    };
    // One host with the CRL from before still accepts the runner.
    await behind.must(`cp ${crl} /root/after.crl && cat /root/before.crl > ${crl}`);
    await expectTold();
    await behind.must(`cat /root/after.crl > ${crl}`);
    await expectTold();
  }, 900_000);
});
