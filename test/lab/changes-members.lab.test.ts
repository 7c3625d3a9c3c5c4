/** Follows docs/members.md to add and remove members while clients send requests. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { leadBy, members, underLoad, voters } from "./change.ts";
import { Guide } from "./guide.ts";
import { createLab, tutorialHosts, type Lab } from "./lab.ts";
import { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

const three = tutorialHosts.map(({ name }) => name);

describe("quorate under client load", () => {
  let lab: Lab;
  let operator: Operator;
  beforeAll(async () => {
    lab = await createLab({
      hosts: [
        ...tutorialHosts,
        { name: "etcd-host3", address: "10.66.3.87" },
        { name: "etcd-host4", address: "10.64.3.9" },
      ],
    });
    operator = await Operator.of(lab, { members: three.slice(0, 1), more: "allow-single: true" });
    const up = await operator.quorate(["up", "--yes"]);
    expect(up.code, said(up)).toBe(0);
  });
  afterAll(() => lab.destroy());

  const adding = new Guide("members", "Add members");

  test("adds two members to a cluster of one", async () => {
    await underLoad(operator, "one to three members", async (context) => {
      await adding.follow(operator, "From one to three", context);
    });
    expect(await voters(operator)).toEqual(three);
  });

  test("adds two members to a cluster of three, although a first run is killed", async () => {
    await underLoad(operator, "three to five members", async (context) => {
      await adding.follow(operator, "From three to five", async (act) => {
        const killed = await context(() => operator.killedAt(19, "up", "--yes"));
        expect(killed.code, said(killed)).toBe(255);
        expect(await voters(operator), "a member is added but not started").toContain(" (learner)");
        return context(act);
      });
    });
    expect(adding.left).toEqual([]);
    expect(await voters(operator)).toEqual([...three, "etcd-host3", "etcd-host4"]);
  });

  test("removes two of five members, one of them the leader", async () => {
    const guide = new Guide("members", "Remove members");
    await leadBy(operator, "etcd-host3");
    await underLoad(operator, "five to three members", async (context) => {
      await guide.follow(operator, "From five to three", context);
    });
    expect(guide.left).toEqual([]);
    expect(await voters(operator)).toEqual(three);
    expect((await members(operator)).map(({ host }) => host).sort()).toEqual(three);
    for (const name of ["etcd-host3", "etcd-host4"]) {
      const host = lab.host(name);
      expect((await host.exec("systemctl is-active etcd")).stdout.trim()).toBe("inactive");
      expect((await host.exec("test -e /etc/systemd/system/etcd.service")).code).toBe(1);
      await host.must("ls -d /var/lib/etcd.removed-*/member");
      expect((await host.must("find /etc/etcd -name '*-key.pem'")).trim()).toBe("");
    }
  });
});
