/** Follows docs/members.md to replace a host while clients send requests. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { harm } from "../harness/harms.ts";
import { members, nothingToDo, underLoad, voters } from "./change.ts";
import { ourUnits } from "./fault-places.ts";
import { Guide } from "./guide.ts";
import { createLab, tutorialHosts, type Lab } from "./lab.ts";
import { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

const three = tutorialHosts.map(({ name }) => name);

describe("quorate under client load", () => {
  const guide = new Guide("members", "Replace a host");
  let lab: Lab;
  let operator: Operator;
  const ids = async (): Promise<string[]> => {
    const listed = await operator.etcdctl(["member", "list"]);
    return three.map(
      (name) =>
        listed.stdout
          .split("\n")
          .find((line) => line.includes(`, ${name}, `))
          ?.split(",")[0] ?? name,
    );
  };
  beforeAll(async () => {
    lab = await createLab({ hosts: [...tutorialHosts, { name: "spare", address: "10.66.3.87" }] });
    operator = await Operator.of(lab, { members: three });
    const up = await operator.quorate(["up", "--yes"]);
    expect(up.code, said(up)).toBe(0);
  });
  afterAll(() => lab.destroy());

  test(
    "replaces a lost host with another one under the same member name",
    { tags: ["promise/lost-host"] },
    async () => {
      const before = await ids();
      await underLoad(operator, "dead host replaced", async (context) => {
        await lab.host("etcd-host1").powerLoss();
        const left = await operator.quorate(["plan"]);
        expect(left.stdout, "no member is replaced unless the cluster file changes").not.toMatch(/learner|is gone/);
        await guide.follow(operator, "Another host under the same name", context);
      });
      expect(await voters(operator)).toEqual(three);
      expect((await members(operator)).map(({ host }) => host).sort()).toEqual(["etcd-host0", "etcd-host2", "spare"]);
      const after = await ids();
      expect(after.map((id, index) => id === before[index])).toEqual([true, false, true]);
    },
  );

  test("keeps the old host out of the cluster when it comes back, and cleans it up", async () => {
    const old = lab.host("etcd-host1");
    await old.boot();
    const state = async (): Promise<string> => (await old.exec("systemctl is-active etcd")).stdout.trim();
    await expect.poll(state, { timeout: 120_000, interval: 1_000 }).toMatch(/^(inactive|failed)$/);
    await old.must("test -d /var/lib/etcd/member");
    expect(await voters(operator)).toEqual(three);
    await guide.follow(operator, "The old host comes back");
    expect(await voters(operator)).toEqual(three);
    const left = await old.exec("systemctl cat etcd; ls -d /var/lib/etcd /etc/etcd/pki/*; ls /var/lib");
    expect(left.stdout).toMatch(/^etcd\.removed-/m);
    expect(left.stdout).not.toMatch(/ExecStart|^\/var\/lib\/etcd$/m);
    await nothingToDo(operator);
  });

  test("replaces a member whose disk is empty, and never starts it under its old member ID", async () => {
    const before = await ids();
    await underLoad(operator, "disk lost", async (context) => {
      const host = lab.host("etcd-host2");
      await host.must("systemctl stop etcd");
      await harm(ourUnits, "emptied", [host]);
      // As at boot.
      await host.must("systemctl start etcd");
      expect(await host.must("ls -A /var/lib/etcd")).toBe("");
      await guide.follow(operator, "The same host with an empty disk", context);
    });
    const after = await ids();
    expect(after.map((id, index) => id === before[index])).toEqual([true, true, false]);
    const log = await lab.host("etcd-host2").must("journalctl -u etcd --no-pager -o cat");
    const started = [...log.matchAll(/"local-member-id":"([0-9a-f]+)"/g)].map(([, id]) => id);
    expect(started.lastIndexOf(before[2])).toBeLessThan(started.indexOf(after[2]));
    expect(guide.left).toEqual([]);
  });
});
