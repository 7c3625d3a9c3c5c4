/** Follows docs/certificates.md to renew, revoke and change the CA in one cluster while clients send requests. */
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { underLoad } from "./change.ts";
import { Guide } from "./guide.ts";
import { createLab, type Lab } from "./lab.ts";
import { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

describe("quorate under client load", () => {
  let lab: Lab;
  let operator: Operator;
  const pids = (): Promise<string[]> =>
    Promise.all(lab.hosts.map((host) => host.must("systemctl show --value -p MainPID etcd")));
  /** Whether each member accepts a request from etcdctl with this client's certificate. */
  const access = (folder: string, client: string): Promise<string[]> =>
    Promise.all(
      lab.hosts.map(async ({ address }) => {
        const at = (name: string): string => join(operator.folder, folder, name);
        const trust = [`--cacert=${at("ca.pem")}`, `--cert=${at(`${client}.pem`)}`, `--key=${at(`${client}-key.pem`)}`];
        const words = [...trust, `--endpoints=https://${address}:2379`, "--command-timeout=3s", "get", "nothing"];
        const ended = await lab.run(["env", "ETCDCTL_API=3", join(operator.etcd, "etcdctl"), ...words]);
        return ended.code === 0 ? "yes" : "refused";
      }),
    );
  const [yes, refused] = [Array(3).fill("yes"), Array(3).fill("refused")];
  beforeAll(async () => {
    lab = await createLab();
    operator = await Operator.of(lab);
    const up = await operator.quorate(["up", "--yes"]);
    expect(up.code, said(up)).toBe(0);
  });
  afterAll(() => lab.destroy());

  test("renews members' certificates without a restart", async () => {
    const guide = new Guide("certificates", "Renew certificates");
    const before = await pids();
    await underLoad(operator, "certificates renewed", async (context) => {
      await guide.follow(operator, "What is due", context);
      await guide.follow(operator, "Force a renewal", context);
    });
    expect(guide.left).toEqual([]);
    expect(await pids()).toEqual(before);
  });

  test("revokes certificates on every member, and restarts each to end the connections", async () => {
    const guide = new Guide("certificates", "Revoke a certificate");
    for (const client of ["backup", "reports"]) {
      const issued = await operator.quorate(["certs", "issue", client, "--out", `./${client}-tls`]);
      expect(issued.code, said(issued)).toBe(0);
    }
    await underLoad(operator, "first revocation", async (context) => {
      await guide.follow(operator, "The first time", context);
    });
    expect(await access("backup-tls", "backup")).toEqual(refused);
    const before = await pids();
    await underLoad(operator, "second revocation", async (context) => {
      await guide.follow(operator, "Later revocations", async (act) => {
        expect(await access("reports-tls", "reports")).toEqual(yes);
        return context(act);
      });
    });
    expect(guide.left).toEqual([]);
    expect(await access("reports-tls", "reports")).toEqual(refused);
    expect((await pids()).filter((pid) => before.includes(pid))).toEqual([]);
  });

  test("rotates the CA while a CRL is in use", async () => {
    const guide = new Guide("certificates", "Change the CA");
    const issued = await operator.quorate(["certs", "issue", "backup", "--out", "./backup-tls-1"]);
    expect(issued.code, said(issued)).toBe(0);
    await underLoad(operator, "another CA", async (context) => {
      await guide.follow(operator, "Change it", context);
      expect(await access("backup-tls-1", "backup")).toEqual(yes);
      await guide.follow(operator, "Clients", context);
    });
    expect(guide.left).toEqual([]);
    expect(await access("backup-tls-2", "backup")).toEqual(yes);
    for (const [folder, client] of [
      ["backup-tls", "backup"],
      ["backup-tls-1", "backup"],
      ["reports-tls", "reports"],
    ] as const)
      expect(await access(folder, client), folder).toEqual(refused);
  });
});
