/** A full cluster whose quota was raised in the cluster file, but not yet by `up`. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { openWorld } from "../../src/world/open.ts";
import { said } from "../support/ended.ts";
import { eventually, startMonitor } from "../monitor/started.ts";
import { fillQuota } from "../harness/faults.ts";
import { LocalCluster } from "../harness/local/cluster.ts";
import { fill } from "../harness/local/data.ts";

const running = 8 * 2 ** 20;
const raised = 64 * 2 ** 20;

// Only the second has the quota in a member's status.
describe.each(["3.5.30", "3.6.16"])("etcd %s", (version) => {
  const cluster = new LocalCluster(version);

  async function quotasOfStatus() {
    const ended = await cluster.quorate("status", "--json");
    return (JSON.parse(ended.stdout) as { members: { dbSizeQuota: string }[] }).members.map((one) => one.dbSizeQuota);
  }

  beforeAll(async () => {
    await cluster.start({ "quota-backend-bytes": String(running) });
    await fillQuota(() => fill(cluster, 2000, 1));
    const file = join(cluster.folder, "cluster.yaml");
    writeFileSync(file, readFileSync(file, "utf8").replace(String(running), String(raised)));
  });
  afterAll(() => cluster.leave());

  test("status shows the quota that the members run with", async () => {
    expect(await quotasOfStatus()).toEqual([running, running, running].map(String));
  });

  test("the monitor judges by that quota", async () => {
    const monitor = await startMonitor(cluster.folder, openWorld);
    onTestFinished(() => monitor.close());
    const member = { quotaBytes: running };
    await eventually(() => monitor.state()).toMatchObject({ members: [member, member, member] });
  });

  test("recover-space does not call the cluster writable", async () => {
    const ended = await cluster.quorate("recover-space", "--yes");
    expect([ended.code, said(ended)]).toEqual([1, expect.stringContaining("E_FULL")]);
    await expect(cluster.etcdctl("put", "one", "more")).rejects.toThrow(/database space exceeded/);
  });

  test("after `up`, the new quota counts, and the alarm can be disarmed", async () => {
    const ended = await cluster.quorate("up", "--yes");
    expect([ended.code, said(ended)]).toEqual([3, expect.stringContaining("quorate recover-space")]);
    expect(await quotasOfStatus()).toEqual([raised, raised, raised].map(String));
    await cluster.must("recover-space", "--yes");
    expect(await cluster.etcdctl("put", "one", "more")).toBe("OK\n");
  });
});
