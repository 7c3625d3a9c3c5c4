import { execFileSync } from "node:child_process";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { snapshotAt } from "../../src/data/archive/snapshot-at.ts";
import { compareWithManifest } from "../../src/data/backup/proof.ts";
import { op } from "../../src/adapters/etcd/keys/txn.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { onVersion } from "../support/matrix.ts";
import { smallDisk } from "../support/small-disk.ts";
import { until } from "../support/until.ts";
import { archivedCluster, rangeAt, type ArchivedCluster } from "./archived-cluster.ts";

describe.each(onVersion("3.5.30"))("a replay of etcd %s", (version) => {
  let cluster: ArchivedCluster;
  let beforeExpiry: bigint;

  beforeAll(async () => {
    cluster = await archivedCluster(version, undefined, { "max-txn-ops": "2000" });
    const { kv, lease } = cluster;
    await kv.put("old", "1");
    await kv.put("old", "2");
    await lease.grant(2n, 1n);
    const renewing = setInterval(() => void lease.keepAliveOnce(1n).catch(() => undefined), 200);
    await kv.put("short", "", { lease: 1n });
    await cluster.following(async (caughtUp) => {
      await kv.txn({ success: [op.put("z", "1"), op.deleteRange("old"), op.put(Buffer.of(0, 255), Buffer.of(200))] });
      await lease.grant(777n, -2n);
      await kv.put("old", "again", { lease: -2n });
      await kv.put("old", "", { ignoreValue: true, ignoreLease: true });
      await caughtUp();
      await kv.put("large", "x".repeat(1_400_000));
      await kv.txn({ success: Array.from({ length: 1500 }, (_, n) => op.put(`many/${n}`, "v".repeat(n % 700))) });
      await kv.deleteRange("many/1", { rangeEnd: "many/3" });
      beforeExpiry = await cluster.revision();
      clearInterval(renewing);
      await until(async () => (await kv.range("short")).count === 0n);
      await kv.put("z", "after the lease expired");
    });
  });
  afterAll(() => cluster?.leave());

  it("equals the cluster's range at every revision", async () => {
    expect(await cluster.revision()).toBe(12n);
    for (let revision = 1n; revision <= 12n; revision += 1n)
      expect(await cluster.keysAt({ revision })).toEqual(await rangeAt(cluster.kv, revision));
  });

  it("does not begin a snapshot for which there is no room", async () => {
    const disk = await smallDisk(1 << 20);
    onTestFinished(() => disk.unmount());
    const writing = snapshotAt(cluster.store, { revision: beforeExpiry }, join(disk.path, "replayed.db"));
    await expect(writing).rejects.toThrow("the replayed snapshot needs");
    expect(readdirSync(disk.path)).toEqual([]);
  });

  it("ends before its changes fill the disk of TMPDIR", async () => {
    const disk = await smallDisk(1 << 20);
    onTestFinished(() => disk.unmount());
    vi.stubEnv("TMPDIR", disk.path);
    onTestFinished(() => void vi.unstubAllEnvs());
    await expect(cluster.keysAt({ revision: beforeExpiry })).rejects.toThrow("replaying the archive needs more room");
  });

  it.each([0n, 2n])("is a snapshot that etcd serves, changes and defragments (%i after a deletion)", async (later) => {
    const [revision, file] = [beforeExpiry + later, join(cluster.operator.folder, `replayed-${later}`)];
    const { manifest } = await snapshotAt(cluster.store, { revision }, file);
    // This runs bbolt's own check of the pages.
    const tool = join(etcdFolder(version), version.startsWith("3.4") ? "etcdctl" : "etcdutl");
    const status = execFileSync(tool, ["snapshot", "status", file, "-w", "json"], { encoding: "utf8" });
    expect(JSON.parse(status)).toMatchObject({ revision: Number(revision) });
    const { member, stop } = await cluster.world.scratchEtcd(file, version);
    try {
      const { kv, lease } = await member.keys();
      await compareWithManifest(member, manifest);
      for (const at of [revision, revision - 1n]) expect(await rangeAt(kv, at)).toEqual(await rangeAt(cluster.kv, at));
      expect((await lease.timeToLive(-2n)).grantedTTL).toBe(777n);
      await lease.revoke(-2n);
      const { header } = await kv.deleteRange("large", { rangeEnd: "o" });
      await kv.compact(header?.revision ?? 0n, { physical: true });
      await member.defragment(60_000);
      expect((await rangeAt(kv)).map(({ key }) => key).filter((key) => key !== "short")).toEqual(["\0\xff", "z"]);
    } finally {
      await stop();
    }
  });
});
