import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { said } from "../support/ended.ts";
import { until } from "../support/until.ts";
import { onVersion } from "../support/matrix.ts";
import { fillQuota } from "../harness/faults.ts";
import { LocalCluster } from "../harness/local/cluster.ts";
import { fill } from "../harness/local/data.ts";
import { lastStagesOf } from "../harness/local/runs.ts";

const quota = 16 << 20;

describe.each(onVersion("3.5.30"))("a cluster of etcd %s that has no space left", (version) => {
  const cluster = new LocalCluster(version);
  beforeAll(() => cluster.start({ "quota-backend-bytes": String(quota) }));
  afterAll(() => cluster.leave());

  test("needs no recovery while there is space", async () => {
    const ended = await cluster.quorate("recover-space", "--yes");
    expect(ended.code, said(ended)).toBe(0);
    expect(ended.stdout).toContain("no NOSPACE alarm");
  });

  test("raises its alarm and refuses writes", async () => {
    await fillQuota(() => fill(cluster, 64, 64));
    await until(async () => (await cluster.members()).some(({ alarms }) => alarms.includes("NOSPACE")));
    await expect(cluster.etcdctl("put", "one", "more")).rejects.toThrow(/database space exceeded/);
  });

  test("accepts writes again after one command, with a small database on every member", async () => {
    const leader = await cluster.nameOf("leader");
    const ended = await cluster.quorate("recover-space", "--yes");
    expect(ended.code, said(ended)).toBe(0);
    expect(ended.stdout).toContain("trial is writable again.");
    expect((await cluster.etcdctl("alarm", "list")).trim()).toBe("");
    expect(await cluster.etcdctl("put", "one", "more")).toBe("OK\n");
    for (const { dbSize, member } of await cluster.members()) expect(Number(dbSize), member).toBeLessThan(quota / 4);
    const stages = await lastStagesOf(cluster);
    const defragmented = stages.flatMap((title) => (title.startsWith("defragment ") ? [title.slice(11)] : []));
    expect(stages[0]).toBe("compact history");
    expect(stages.at(-1)).toBe("disarm the NOSPACE alarm");
    expect(defragmented).toHaveLength(3);
    expect(defragmented.at(-1)).toBe(leader);
    expect(stages).toContain(`transfer leadership from ${leader} before it is defragmented`);
  });

  test("needs no second recovery", async () => {
    const ended = await cluster.quorate("recover-space", "--yes");
    expect(ended.stdout, said(ended)).toMatch(/^Nothing to do/);
  });
});
