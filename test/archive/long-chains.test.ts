/**
 * Retention and the catalogue beside long chains, in S3.
 * @module-tag slow
 */
import { expect, onTestFinished, test, vi } from "vitest";
import { chainFolder, stemOf } from "../../src/data/archive/segment-name.ts";
import { readCatalogue } from "../../src/data/backup/catalogue.ts";
import { backupState } from "../../src/jobs/backup/backup-state.ts";
import { pruneBackups } from "../../src/jobs/backup/prune-backups.ts";
import { putBackup, storeWith } from "../backup/stores.ts";
import { mockEnvironment, MockS3 } from "../vault/mock-s3.ts";
import { range } from "./chains.ts";

/** Two backups with 1,500 segments each, of which `keep` removes the older. */
async function twoChains() {
  const s3 = await MockS3.start();
  for (const [name, value] of Object.entries(mockEnvironment)) vi.stubEnv(name, value);
  const { store, world } = await storeWith({ to: [s3.url("v")], keep: { last: 1 } });
  onTestFinished(async () => {
    await store.close();
    s3.stop();
    vi.unstubAllEnvs();
  });
  const backups = [await putBackup(store, 1), await putBackup(store, 2)];
  for (const backup of backups)
    for (const number of range(8, 1_507)) {
      const stem = stemOf({ epoch: 1, first: BigInt(number), last: BigInt(number), id: number });
      for (const ending of [".events.gz", ".jsonl"])
        s3.put(`v/${chainFolder(backup)}${stem}${ending}`, { body: Buffer.of(1), at: number });
    }
  s3.requests = {};
  const keysOf = (index: number) => [...s3.objects.keys()].filter((key) => key.includes(backups[index] ?? ""));
  return { s3, store, world, keysOf };
}

test.each([false, true])("3,000 objects are pruned with fewer than 60 requests (versions: %s)", async (versions) => {
  const { s3, store, world, keysOf } = await twoChains();
  s3.quirks = { versions };
  await readCatalogue(store);
  expect(s3.requests["ListObjectsV2"]).toBe(1);
  s3.requests = {};
  const bytes = keysOf(0).reduce((sum, key) => sum + (s3.objects.get(key)?.body.length ?? 0), 0);
  expect(await pruneBackups(world)).toMatchObject({ decisions: [{}, { bytes, keptFor: [] }], problems: [] });
  expect([keysOf(0).length, keysOf(1).length, s3.hidden]).toEqual([0, 3_004, []]);
  expect(s3.total).toBeLessThan(60);
});

test("a long chain whose last segment is locked is kept whole", async () => {
  const { s3, world, keysOf } = await twoChains();
  const lockedUntil = new Date(Date.now() + 1e8).toISOString();
  s3.put(keysOf(0).at(-1) ?? "", { body: Buffer.of(1), at: 1_507, lockedUntil });
  expect(await pruneBackups(world)).toMatchObject({ decisions: [{}, { keptFor: ["locked"] }], problems: [] });
  expect(keysOf(0)).toHaveLength(3_004);
});

test("a backup in GLACIER is listed without an RTO, and retention still counts it", async () => {
  const { s3, world, keysOf } = await twoChains();
  for (const key of keysOf(1).filter((one) => one.includes("snapshot.db")))
    s3.put(key, { body: s3.objects.get(key)?.body as Buffer, storageClass: "GLACIER" });
  const { backups } = await backupState({ ...world, clock: { now: Date.now } as never });
  expect(backups).toMatchObject([{ rtoMs: undefined, copies: [{ offlineIn: "GLACIER" }] }, { rtoMs: 900 }]);
  const { decisions } = await pruneBackups(world, { dryRun: true });
  expect(decisions[0]?.keptFor).toContain("last");
});
