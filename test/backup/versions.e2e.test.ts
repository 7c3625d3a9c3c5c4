/** A backup of each line of etcd is proven in every state of its database, and an archive continues it. */
import { randomBytes } from "node:crypto";
import { expect, onTestFinished, test } from "vitest";
import { readContext } from "../../src/data/backup/fetch.ts";
import { takeBackup } from "../../src/jobs/backup/take-backup.ts";
import { everyVersion } from "../support/etcd-binaries.ts";
import { explores } from "../support/matrix.ts";
import { startBackupSite } from "./site.ts";

test.each(explores ? everyVersion : ["3.4.23", "3.5.30", "3.7.3"])("etcd %s, with authentication", async (version) => {
  const site = await startBackupSite(version, {
    auth: { roles: { app: [] }, users: { app: { roles: ["app"], certificate: true } } },
  });
  onTestFinished(() => site.leave());
  await site.inWorld(async (spec, world, member) => {
    const { kv, lease } = await member.keys();
    const proven = async (expected: object) => {
      const { backup, verified } = await takeBackup(spec, world);
      expect(verified).toMatchObject({ proven: [{}], problems: [] });
      expect(backup.manifest).toMatchObject({ version, ...expected });
      return backup;
    };
    await proven({ revision: "1", source: { keys: 0 } });
    await lease.grant(900n, 77n);
    await kv.put("leased", "", { lease: 77n });
    expect(await readContext(await world.backups(), await proven({ revision: "2" }))).toMatchObject({
      auth: { enabled: true, users: [{ name: "app", roles: ["app"] }, { name: "root" }] },
      leases: [{ id: "77", grantedSeconds: 900 }],
      members: [{ name: "only", version }],
      certificates: { "ca.pem": expect.stringContaining("BEGIN"), "only/peer.pem": expect.stringContaining("BEGIN") },
    });
    await Promise.all(Array.from({ length: 300 }, (_, index) => kv.put(`k${index}`, randomBytes(index * 50))));
    await kv.deleteRange("k7");
    await proven({ revision: "303", compactRevision: "0", source: { keys: 300 } });
    await member.compact(303n, 60_000);
    await proven({ revision: "303", compactRevision: "303" });
    await kv.put("k8", "later");
    await member.defragment(60_000);
    await proven({ revision: "304", compactRevision: "303" });
    const ended = new AbortController();
    const writer = async (): Promise<void> => {
      while (!ended.signal.aborted) await kv.put("busy", randomBytes(100));
    };
    const [, { manifest }] = await Promise.all([writer(), proven({}).finally(() => ended.abort())]);
    expect(manifest.source.revision).toBe(manifest.revision);
    await kv.put("leased", "only in the archive", { lease: 77n });
    await site.must("archive", "--once");
    await site.prints(0, "only in the archive", "keys", "get", "--from", "latest", "leased", "--revision", "latest");
    await site.must("archive", "verify", "--revision", "latest");
  });
});
