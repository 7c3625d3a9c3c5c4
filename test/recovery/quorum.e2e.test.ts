/** @module-tag promise/recover */
import { execFileSync } from "node:child_process";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { said } from "../support/ended.ts";
import { onVersion } from "../support/matrix.ts";
import { harm } from "../harness/harms.ts";
import { diagnosisOf, recover } from "./local-recovery.ts";
import { LocalCluster } from "../harness/local/cluster.ts";
import { contentOf, fill } from "../harness/local/data.ts";

const digestsIn = (folder: string): string =>
  execFileSync("sh", ["-c", "find . -type f | sort | xargs cksum"], { cwd: folder, encoding: "utf8" });

describe.each(onVersion("3.6.16"))("a lost quorum of etcd %s", (version) => {
  const cluster = new LocalCluster(version);
  beforeAll(() => cluster.start());
  afterAll(() => cluster.leave());

  test("is recovered from a running leader, without the write that it could not commit", async () => {
    await fill(cluster, 16, 2);
    if ((await cluster.nameOf("leader")) !== "etcd-0") await cluster.makeLeader("etcd-0");
    const before = await contentOf(cluster);
    await cluster.withClient(async ({ kv }) => {
      await kv.range("connect");
      await cluster.kill("etcd-1", "etcd-2");
      // etcd gets the same deadline, so either side may report it.
      const late = kv.put("too-late", "a secret", {}, { deadline: 1_000 });
      await expect(late).rejects.toThrow(/no answer|request timed out/);
    });
    await harm(cluster, "data removed", ["etcd-1", "etcd-2"]);
    const unnamed = said(await cluster.quorate("recover", "--yes"));
    expect(unnamed).toContain("E_NOT_CONFIRMED");
    expect(unnamed).toMatch(/entry \d+: put "too-late"/);
    expect(unnamed).not.toContain("a secret");
    await cluster.must(...recover);
    expect(await contentOf(cluster)).toEqual(before);
    await expect(cluster.etcdctl("get", "fill/0", "--rev", "3")).rejects.toThrow(/compacted/);
    await cluster.must("plan");
  });

  test("is recovered again, from the files of a killed member that had joined, of which a copy is kept", async () => {
    await fill(cluster, 16, 1);
    const before = await contentOf(cluster);
    const { members } = await cluster.json<{ members: { hash: number }[] }>("hash-check");
    await cluster.kill("etcd-0", "etcd-1", "etcd-2");
    await harm(cluster, "data removed", ["etcd-0"]);
    await harm(cluster, "database overwritten", ["etcd-1"]);
    const files = digestsIn(cluster.dataOf("etcd-2"));
    expect((await diagnosisOf(cluster)).survivors).toMatchObject([
      { damage: { kind: "lost-disk" } },
      { damage: { kind: "damaged-database" } },
      { source: "disk", hash: members[2]?.hash },
    ]);
    const { stdout } = await cluster.must(...recover);
    expect(await contentOf(cluster)).toEqual(before);
    expect(digestsIn(stdout.trim().split(" ").at(-1) ?? "")).toBe(files);
  });

  test("stays recovered when all members start again", async () => {
    await cluster.etcdctl("put", "later", "too");
    const before = await contentOf(cluster);
    await cluster.kill("etcd-0", "etcd-1", "etcd-2");
    expect((await cluster.must("recover", "--yes")).stdout).toContain("Done: nothing is left to do.");
    expect(await contentOf(cluster)).toEqual(before);
    await cluster.must("plan");
  });
});
