import { afterAll, beforeAll, expect, test } from "vitest";
import { createLab, type Lab } from "./lab.ts";
import { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

let lab: Lab;
let operator: Operator;
beforeAll(async () => {
  lab = await createLab();
  operator = await Operator.of(lab);
});
afterAll(async () => {
  await lab.destroy();
});

test("`up` names a file in a data directory that belongs to root, and prints a command that fixes it", async () => {
  const formed = await operator.quorate(["up", "--yes"]);
  expect(formed.code, said(formed)).toBe(0);
  const host = lab.host("etcd-host1");
  await host.must("systemctl stop etcd && chown root:root /var/lib/etcd/member/snap/db");
  const failed = await operator.quorate(["up", "--yes"]);
  expect(failed.code, said(failed)).toBe(1);
  const printed = failed.stderr.replaceAll(/\s+/g, " ");
  expect(printed).toContain("the user etcd has no permission for /var/lib/etcd/member/snap/db");
  await host.must(/chown -R [\w:]+ [\w/]+/.exec(printed)?.[0] ?? "false");
  const again = await operator.quorate(["up", "--yes"]);
  expect(again.code, said(again)).toBe(0);
});
