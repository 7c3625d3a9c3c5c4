/** What happens at the source while a snapshot is taken. */
import { randomBytes } from "node:crypto";
import { readdirSync } from "node:fs";
import { afterAll, expect, test } from "vitest";
import { EtcdError, type Member } from "../../src/adapters/etcd/cluster.ts";
import { readContext } from "../../src/data/backup/fetch.ts";
import { backupRound } from "../../src/jobs/backup/backup.ts";
import { backupState } from "../../src/jobs/backup/backup-state.ts";
import { takeBackup } from "../../src/jobs/backup/take-backup.ts";
import { verifyBackup } from "../../src/jobs/backup/verify-backup.ts";
import type { World } from "../../src/world/world.ts";
import { until } from "../support/until.ts";
import { startBackupSite } from "./site.ts";

const site = await startBackupSite("3.5.30", {
  etcd: { version: "3.5.30", settings: { "quota-backend-bytes": "16MiB" } },
});
afterAll(() => site.leave());

const through = (world: World, member: Member): World => ({
  ...world,
  cluster: { ...world.cluster, member: () => member },
});

test("a snapshot that breaks off is taken again, and leaves nothing", async () => {
  site.writeFile({ backup: { to: ["broken"], compress: "none" } });
  await site.inWorld(async (spec, world, member) => {
    let failures = 4;
    async function* snapshot(): AsyncGenerator<Uint8Array> {
      yield* member.snapshot();
      if (failures-- > 0) throw new EtcdError("unreachable", "the connection was lost");
    }
    await expect(takeBackup(spec, through(world, { ...member, snapshot }))).rejects.toMatchObject({
      code: "E_SNAPSHOT",
    });
    const { backup } = await takeBackup(spec, through(world, { ...member, snapshot }));
    expect(readdirSync(site.at("broken/backups"))).toEqual([backup.name]);
  });
});

test("a compaction during the transfer does not prevent the proof", () =>
  site.inWorld(async (spec, world, member) => {
    const { kv } = await member.keys();
    async function* snapshot(): AsyncGenerator<Uint8Array> {
      await kv.put("before", "");
      yield* member.snapshot();
      await member.compact((await kv.put("after", "")).header?.revision ?? 0n, 60_000);
    }
    expect((await takeBackup(spec, through(world, { ...member, snapshot }))).verified).toMatchObject({ proven: [{}] });
  }));

test("a proof fails when revision, key count or hash differ, and retention then removes nothing", async () => {
  site.writeFile({ backup: { to: ["differs"], keep: { last: 1 } } });
  await site.inWorld(async (spec, world, member) => {
    await (await member.keys()).kv.put("new", "");
    const { backup } = await takeBackup(spec, world);
    const { revision, source } = backup.manifest;
    for (const change of [{ revision: `${+revision - 1}` }, { revision: "999" }, { source: { ...source, keys: 99 } }]) {
      const claimed = { ...backup, signed: false, manifest: { ...backup.manifest, ...change } };
      expect(await verifyBackup(world, claimed)).toMatchObject({ proven: [], problems: [{ code: "E_BACKUP_PROOF" }] });
    }
    const hashKv: Member["hashKv"] = async (...request) => ({ ...(await member.hashKv(...request)), hash: 1 });
    await backupRound(spec, through(world, { ...member, hashKv }));
    // The false hash differs from the first backup's too.
    expect(await backupState(world)).toMatchObject({
      latest: { name: backup.name },
      problems: [{ code: "E_BACKUP_BREAK" }, { code: "E_BACKUP_DAMAGED", message: expect.stringContaining("HashKV") }],
    });
  });
});

test("many leases are all listed, without a request for each", () =>
  site.inWorld(async (spec, world, member) => {
    const client = await member.keys();
    const ids = Array.from({ length: 700 }, (_, index) => BigInt(1_000 + index));
    await Promise.all(ids.map((id) => client.lease.grant(900n, id)));
    const refuse = () => Promise.reject(new Error("a request for one lease or user"));
    const keys = async () => ({ ...client, lease: { ...client.lease, timeToLive: refuse } });
    const auth = { ...member.auth, rolesOf: refuse, grants: refuse };
    const { backup } = await takeBackup(spec, through(world, { ...member, keys, auth }), { verify: false });
    const { leases } = await readContext(await world.backups(), backup);
    expect(leases).toEqual(ids.map((id) => ({ id: `${id}`, grantedSeconds: 900, remainingSeconds: 900 })));
  }));

test("a file that is no snapshot is reported in etcd's words", () =>
  site.inWorld((spec, world) =>
    expect(world.scratchEtcd(spec.file, "3.5.30")).rejects.toThrow("snapshot missing hash"),
  ));

test("a cluster with a NOSPACE alarm is backed up", () =>
  site.inWorld(async (spec, world, member) => {
    const { kv } = await member.keys();
    await until(async () => {
      await kv.put("full", randomBytes(1 << 20)).catch(() => undefined);
      return (await member.alarms(60_000)).length > 0;
    });
    expect((await takeBackup(spec, world)).verified).toMatchObject({ proven: [{}], problems: [] });
  }));
