/** Leases run in the throw-away etcd of a proof, and may end before its first request. */
import { expect, onTestFinished, test } from "vitest";
import { compareWithManifest } from "../../src/data/backup/proof.ts";
import { fetchSnapshot } from "../../src/data/backup/fetch.ts";
import { takeBackup } from "../../src/jobs/backup/take-backup.ts";
import { onVersion } from "../support/matrix.ts";
import { startBackupSite } from "./site.ts";

test.each(onVersion("3.7.3"))("etcd %s: only an expired lease may change a proof's keys", async (version) => {
  const site = await startBackupSite(version);
  onTestFinished(() => site.leave());
  await site.inWorld(async (spec, world, member) => {
    const { kv, lease } = await member.keys();
    await kv.put("lasting", "1");
    await kv.put("lasting", "2");
    await kv.put("leased", "", { lease: (await lease.grant(900n, 5n)).ID });
    for (const state of ["with history", "compacted"]) {
      if (state === "compacted") await member.compact(4n, 60_000);
      const { backup } = await takeBackup(spec, world, { verify: false });
      const file = site.at(`${state}.db`);
      await fetchSnapshot(await world.backups(), backup, file);
      const scratch = await world.scratchEtcd(file, version);
      try {
        const restored = await scratch.member.keys();
        await restored.lease.revoke(5n);
        await expect(compareWithManifest(scratch.member, backup.manifest, file)).resolves.toBeUndefined();
        await restored.kv.deleteRange("lasting");
        await expect(compareWithManifest(scratch.member, backup.manifest, file)).rejects.toMatchObject({
          code: "E_BACKUP_PROOF",
        });
      } finally {
        await scratch.stop();
      }
    }
  });
});
