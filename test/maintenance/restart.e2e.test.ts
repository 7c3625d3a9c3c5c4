import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { said } from "../support/ended.ts";
import { op } from "../etcd-client/client.ts";
import { LocalCluster } from "../harness/local/cluster.ts";
import { lastStagesOf } from "../harness/local/runs.ts";

describe("members that are restarted without a change", () => {
  const cluster = new LocalCluster("3.5.30");
  beforeAll(() => cluster.start());
  afterAll(() => cluster.leave());

  const processOf = (member: string): string =>
    readFileSync(join(cluster.dataOf(member), "..", "state", "etcd.pid"), "utf8");

  test("have new process IDs, and the cluster accepts writes during the restart", async () => {
    const second = await cluster.nameOf("leader");
    const others = (await cluster.members()).map(({ member }) => member).filter((name) => name !== second);
    const [first = "", third = ""] = others;
    const before = [first, second, third].map(processOf);
    let writes = 0;
    const ended = await cluster.withClient(async ({ kv }) => {
      const restart = cluster.quorate("restart", second, third, "--yes", "--json");
      let isRunning = true;
      void restart.finally(() => (isRunning = false));
      while (isRunning) {
        // etcd may drop a request that arrives while leadership is transferred; clients repeat it.
        const put = kv.txn({ success: [op.put("restart", Buffer.from(String(writes)))] });
        await put.then(
          () => (writes += 1),
          () => undefined,
        );
      }
      return restart;
    });
    expect(ended.code, said(ended)).toBe(0);
    expect([first, second, third].map((member, index) => processOf(member) === before[index])).toEqual([
      ...[true, false, false],
    ]);
    expect(writes).toBeGreaterThan(100);
    expect(await lastStagesOf(cluster)).toEqual([
      `restart ${third}`,
      `transfer leadership from ${second} before it is restarted`,
      `restart ${second}`,
    ]);
    expect(ended.stdout).toContain("run-finished");
    expect(ended.stdout).not.toContain("quorum-lost");
  });

  test("must run, and be in the cluster file", async () => {
    const stopped = await cluster.nameOf("follower");
    await cluster.stopMember(stopped);
    const refused = await cluster.quorate("restart", stopped, "--yes");
    expect(refused.code, said(refused)).toBe(1);
    expect(refused.stderr).toContain(`${stopped} does not run`);
    const unknown = await cluster.quorate("restart", "nobody", "--yes");
    expect(unknown.stderr).toContain("nobody: no such member in the cluster file");
  });
});
