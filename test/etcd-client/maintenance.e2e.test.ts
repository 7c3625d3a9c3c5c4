/** @module-tag promise/versions */
import { execFileSync } from "node:child_process";
import { createWriteStream, existsSync } from "node:fs";
import { join } from "node:path";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { AlarmType, etcdErrorName, openClient, type EtcdClient } from "./client.ts";
import { EtcdError } from "../../src/adapters/etcd/cluster.ts";
import { openCluster } from "../../src/adapters/etcd/grpc-cluster.ts";
import { etcdFolder, testedVersions } from "../support/etcd-binaries.ts";
import { realEtcd, type RealEtcd } from "../support/real-etcd.ts";

describe.each(testedVersions)("maintenance of etcd %s", (version) => {
  let etcd: RealEtcd;
  let client: EtcdClient;

  beforeAll(async () => {
    etcd = await realEtcd({ version });
    client = openClient(etcd.members[0]?.clientUrl ?? "", { tls: async () => etcd.tls });
    for (let index = 0; index < 40; index += 1) await client.kv.put(`k${index}`, Buffer.alloc(100_000, index));
  });
  afterAll(async () => {
    await client?.close();
    await etcd?.remove();
  });

  it("streams a snapshot that etcdutl or etcdctl can read", async () => {
    const file = join(etcd.folder, "snapshot.db");
    await pipeline(Readable.from(client.maintenance.snapshot()), createWriteStream(file));
    const newTool = join(etcdFolder(version), "etcdutl");
    const tool = existsSync(newTool) ? newTool : join(etcdFolder(version), "etcdctl");
    const status = JSON.parse(execFileSync(tool, ["snapshot", "status", file, "-w", "json"], { encoding: "utf8" })) as {
      totalKey: number;
    };
    expect(status.totalKey).toBeGreaterThanOrEqual(40);
  });

  it("stops a snapshot when the reader leaves the loop, and continues to serve", async () => {
    for await (const part of client.maintenance.snapshot()) {
      expect(part.length).toBeGreaterThan(0);
      break;
    }
    expect((await client.maintenance.status()).version).toBe(version);
  });

  it("returns the hash of the keys at a revision", async () => {
    const { header } = await client.kv.put("hashed", "x");
    const revision = header?.revision ?? 0n;
    const first = await client.maintenance.hashKv(revision);
    await client.kv.put("later", "x");
    expect(await client.maintenance.hashKv(revision)).toMatchObject({
      hash: first.hash,
      compactRevision: first.compactRevision,
    });
    expect((await client.maintenance.hashKv(0n)).hash).not.toBe(first.hash);
  });

  it("reduces the size of the database by defragmentation", async () => {
    const { header } = await client.kv.deleteRange("k", { rangeEnd: "l" });
    await client.kv.compact(header?.revision ?? 0n, { physical: true });
    const before = await client.maintenance.status();
    await client.maintenance.defragment();
    expect((await client.maintenance.status()).dbSize).toBeLessThan(before.dbSize);
  });

  it("activates an alarm, reports it, and disarms it", async () => {
    const { header } = await client.maintenance.status();
    const memberId = header?.memberId ?? 0n;
    await client.maintenance.activateAlarm(memberId, AlarmType.NOSPACE);
    const cluster = openCluster({ tls: async () => etcd.tls });
    try {
      const member = cluster.member(client.url);
      expect(await member.alarms(5000)).toEqual([{ memberId: memberId.toString(16), kind: "NOSPACE" }]);
      // Reads still succeed, also that of etcdctl's health check.
      await member.proveQuorum(5000);
      expect((await member.status(5000)).errors).toEqual([expect.stringContaining("NOSPACE")]);
    } finally {
      await cluster.close();
    }
    const refused: unknown = await client.kv.put("more", "x").catch((error: unknown) => error);
    expect(refused instanceof EtcdError && etcdErrorName(refused)).toBe("NoSpace");
    await client.maintenance.deactivateAlarm(memberId, AlarmType.NOSPACE);
    expect((await client.maintenance.alarms()).alarms).toEqual([]);
    await client.kv.put("more", "x");
  });

  it("refuses unsupported and invalid requests", async () => {
    const name = async (promise: Promise<unknown>): Promise<unknown> => {
      const error: unknown = await promise.catch((reason: unknown) => reason);
      return error instanceof EtcdError ? (etcdErrorName(error) ?? error.status) : error;
    };
    expect(await name(client.maintenance.moveLeader(42n))).toBe("BadLeaderTransferee");
    // 3.4 does not support this RPC.
    expect(await name(client.maintenance.downgrade("validate", "nonsense"))).toBe(
      version.startsWith("3.4") ? 12 : "WrongDowngradeVersionFormat",
    );
  });
});
