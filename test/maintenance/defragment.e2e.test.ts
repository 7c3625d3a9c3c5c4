import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { said } from "../support/ended.ts";
import { onVersion } from "../support/matrix.ts";
import { LocalCluster } from "../harness/local/cluster.ts";
import { fill } from "../harness/local/data.ts";
import { lastStagesOf } from "../harness/local/runs.ts";

describe.each(onVersion("3.6.16"))("a fragmented cluster of etcd %s", (version) => {
  const cluster = new LocalCluster(version);
  const quota = 20 << 20;
  // Half a MiB stays in use. The database is small, but is defragmented because it is near its quota.
  beforeAll(async () => {
    await cluster.start({ "quota-backend-bytes": String(quota) });
    const size = async (): Promise<number> =>
      Math.min(...(await cluster.members()).map(({ dbSize }) => Number(dbSize)));
    await fill(cluster, 64, 26);
    while ((await size()) < quota * 0.85) await fill(cluster, 64, 2);
  });
  afterAll(() => cluster.leave());

  test("has no free space before its history is compacted", async () => {
    const ended = await cluster.quorate("defrag", "--yes");
    expect(ended.code, said(ended)).toBe(0);
    expect(ended.stdout).toMatch(/^Nothing to do: no database file of trial is both large and fragmented enough/);
  });

  test("is left alone while it is below the operator's threshold, although it is over the usual one", async () => {
    await cluster.must("compact", "--keep", "0", "--yes");
    const ended = await cluster.quorate("defrag", "--free-above", "99%", "--yes");
    expect(ended.code, said(ended)).toBe(0);
    expect(ended.stdout).toMatch(/^Nothing to do: no database file of trial is both large and fragmented enough/);
    expect((await cluster.quorate("status")).stdout).toContain("much of its database file is free");
  });

  test("is defragmented member by member, the leader last and after a transfer of leadership", async () => {
    await cluster.must("compact", "--keep", "0", "--yes");
    const leader = await cluster.nameOf("leader");
    const before = await cluster.members();
    const ended = await cluster.quorate("defrag", "--yes");
    expect(ended.code, said(ended)).toBe(0);
    expect(ended.stdout).toContain("member unavailable meanwhile");
    const after = await cluster.members();
    for (const { member, dbSize } of after) {
      const was = before.find((one) => one.member === member)?.dbSize;
      expect(Number(dbSize), member).toBeLessThan(Number(was) / 2);
    }
    const stages = await lastStagesOf(cluster);
    expect(stages).toHaveLength(4);
    expect(stages.slice(2)).toEqual([
      `transfer leadership from ${leader} before it is defragmented`,
      `defragment ${leader}`,
    ]);
    expect(await cluster.etcdctl("get", "fill/63", "--print-value-only")).toMatch(/^\d+ 48 /);
  });

  test("needs no second defragmentation", async () => {
    const ended = await cluster.quorate("defrag", "--yes");
    expect(ended.code, said(ended)).toBe(0);
    expect(ended.stdout).toMatch(/^Nothing to do/);
  });

  test("is defragmented again with --force", async () => {
    const ended = await cluster.quorate("defrag", "--force", "--yes");
    expect(ended.code, said(ended)).toBe(0);
    expect((await lastStagesOf(cluster)).filter((title) => title.startsWith("defragment "))).toHaveLength(3);
  });

  test("is not defragmented while a member is down", { tags: ["promise/keeps-quorum"] }, async () => {
    const stopped = await cluster.nameOf("follower");
    await cluster.stopMember(stopped);
    const ended = await cluster.quorate("defrag", "--force", "--yes");
    expect(ended.code, said(ended)).toBe(1);
    expect(ended.stderr).toContain("E_NO_SPARE");
    expect(ended.stderr).toContain(stopped);
  });
});
