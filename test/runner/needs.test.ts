import { expect, test } from "vitest";
import { filesOf, tierOf } from "./files.ts";
import { needsOf, provideFor } from "./needs.ts";

test("a file that lacks a program is named, no other one is, and each need is provided once", async () => {
  const asked: string[] = [];
  const files = ["test/metrics/promtool.test.ts", "test/etcd/health.e2e.test.ts", "test/etcd/cluster.e2e.test.ts"];
  const lacks = await provideFor(files, async (need) => {
    asked.push(need);
    return need === "program promtool" ? "it is not here" : undefined;
  });
  expect([...lacks]).toEqual([[files[0], { need: "program promtool", why: "it is not here" }]]);
  expect(asked).toEqual(["program promtool", "etcd"]);
});

test("`npm test` has no unit test that needs a program or a download", () => {
  expect(filesOf("quick").filter((file) => tierOf(file) === "unit" && needsOf(file).length > 0)).toEqual([]);
});

test("CI runs each unit file once", () => {
  const isUnit = (file: string) => ["unit", "slow"].includes(tierOf(file));
  expect([...filesOf("quick"), ...filesOf("gate")].filter(isUnit).sort()).toEqual(filesOf("all").filter(isUnit));
});
