/**
 * The replacement of a dead host, where the spare or the old host does not behave as planned.
 * @module-tag mocks
 * @module-tag slow
 */
import { afterEach, expect, test } from "vitest";
import { metricsText } from "../../src/serve/monitor/metrics/text.ts";
import { graceMs, Site } from "./site.ts";

let site: Site;
afterEach(() => site.close());

const machine = (name: string) => site.world.machine(name);
const bar = (from: string, to: string, result: string): void =>
  void machine(from).barred.set(machine(to).member.peer.address, result);

async function start(): Promise<void> {
  site = await Site.create();
  await site.serve();
  await site.pass(graceMs);
}

test.each([
  ["a", "d", "refused"],
  ["d", "c", "no answer within 4 s"],
])("a spare is not usable when %s cannot connect to %s", async (from, to, result) => {
  site = await Site.create();
  bar(from, to, result);
  await site.serve();
  await site.until(() => site.state.healing?.spares.every(({ checkedAt }) => checkedAt !== undefined) === true);
  expect(site.state.healing?.spares).toMatchObject([
    { usable: false, why: `${from} cannot connect to port 2380 of ${to} at ${machine(to).member.address}: ${result}` },
    { usable: true },
  ]);
  expect(metricsText([site.state])).toMatch(/^quorate_spare_usable\{.*"d".*\} 0$/m);
});

test("the dead member stays when the spares' ports were closed after their last check", async () => {
  await start();
  for (const spare of ["d", "e"]) bar("a", spare, "refused");
  machine("b").powerOff();
  await site.decided("not-acting no-spare");
  expect([site.listed, await site.changes()]).toEqual([["a", "b", "c"], []]);
});

test.each([
  ["removed", ["a", "c"]],
  ["joined by a learner", ["(d)", "a", "c"]],
])("a replacement is done although the old host returns when its member is %s", async (_, listed) => {
  await start();
  machine("b").powerOff();
  site.faults.afterChange = () => {
    if (!machine("b").powered && site.listed.join() === listed.join()) machine("b").powerOn();
  };
  await site.decided("done retire");
  expect(site.decisions.filter((one) => /^(done|failed)/.test(one))).toEqual(["done replace", "done retire"]);
  expect(site.listed).toEqual(["a", "c", "d"]);
});

test("the alerts of a replaced member end by naming its spare", async () => {
  await start();
  machine("b").powerOff();
  await site.decided("done replace");
  await site.until(() => site.state.alerts.every(({ subject }) => subject !== "b"));
  const resolved = site.lines.filter((line) => /resolved: .*\bb\b/.test(line)).map((line) => line.replace(/^\d+ /, ""));
  expect([...new Set(resolved)]).toEqual(["resolved: b was replaced by the spare d"]);
  const past = site.state.pastAlerts?.find(({ kind }) => kind === "member-down");
  expect(past?.message).toMatch(/^b is not healthy.*; b was replaced by the spare d$/);
});

test("a spare replaces a member that is down on a read-only disk, whose host is cleaned up when it can be", async () => {
  await start();
  machine("b").readOnly = true;
  machine("b").supervisor.sabotage = ["open /var/lib/etcd/member/snap/db: read-only file system"];
  machine("b").supervisor.crash("read-only file system");
  await site.decided("done replace");
  await site.pass(3 * graceMs);
  expect([site.listed, (await site.changes()).length]).toEqual([["a", "c", "d"], 1]);
  machine("b").readOnly = false;
  await site.decided("done retire");
});
