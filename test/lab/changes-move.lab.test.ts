/** Follows docs/members.md to move a cluster while clients send requests. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { leadBy, members, underLoad, voters } from "./change.ts";
import { Guide } from "./guide.ts";
import { createLab, tutorialHosts, type Lab } from "./lab.ts";
import { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

const three = tutorialHosts.map(({ name }) => name);
const newHosts = [
  { name: "new-host0", address: "10.66.3.87" },
  { name: "new-host1", address: "10.64.3.9" },
  { name: "new-host2", address: "10.66.3.88" },
];

describe("quorate under client load", () => {
  let lab: Lab;
  let operator: Operator;
  beforeAll(async () => {
    lab = await createLab({ hosts: [...tutorialHosts, ...newHosts] });
    operator = await Operator.of(lab, { members: three });
    const up = await operator.quorate(["up", "--yes"]);
    expect(up.code, said(up)).toBe(0);
    expect((await operator.etcdctl(["put", "greeting", "hello"])).code).toBe(0);
  });
  afterAll(() => lab.destroy());

  test("moves every member to a new host in one run", async () => {
    const guide = new Guide("members", "Move the cluster");
    await leadBy(operator, "etcd-host0");
    await underLoad(operator, "moved to new hosts", async (context) => {
      await guide.follow(operator, "New hosts for every member", context);
    });
    expect(guide.left).toEqual([]);
    expect(await voters(operator)).toEqual(three);
    expect((await members(operator)).map(({ host }) => host).sort()).toEqual(newHosts.map(({ name }) => name));
    expect((await operator.etcdctl(["get", "greeting", "--print-value-only"])).stdout).toBe("hello\n");
    for (const name of three) {
      const host = lab.host(name);
      expect((await host.exec("systemctl is-active etcd")).stdout.trim()).toBe("inactive");
      await host.must("ls -d /var/lib/etcd.removed-*/member");
    }
  });
});
