/** Which backup doctor takes for the last one: that in the locations of the run, or that in this machine's note. */
import { rmSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parseVault } from "../../src/cluster-file/vault-url.ts";
import type { Connection } from "../../src/cluster-file/connection.ts";
import { readCatalogue } from "../../src/data/backup/catalogue.ts";
import { noteLastTaken } from "../../src/data/backup/last-taken.ts";
import type { Store } from "../../src/data/backup/store.ts";
import { knownBackupOf, type BackupSearch, type KnownBackup } from "../../src/jobs/doctor/known-backup.ts";
import { openBackups } from "../../src/world/open-backups.ts";
import { putBackup, storeWith, testFolder } from "../backup/stores.ts";

const found: Connection = {
  name: "trial",
  members: [],
  workload: { title: "container kv", key: "trial", members: [], helperImage: "busybox", env: () => ({}) },
};

const earlier = Date.UTC(2026, 0, 1);
const later = Date.UTC(2026, 0, 2);

/** The default location and another one, with the same records. */
async function twoLocations(): Promise<{ usual: Store; other: Store; url: string; records: string }> {
  const folder = testFolder();
  const url = join(folder, "elsewhere");
  const { store: usual } = await storeWith({}, {}, folder);
  const { store: other } = await storeWith({ to: [url] }, {}, folder);
  return { usual, other, url, records: join(folder, ".quorate", "trial") };
}

async function take(store: Store, at: number, { stale = false } = {}): Promise<void> {
  const name = await putBackup(store, at === earlier ? 1 : 2, { at, stale });
  const backup = (await readCatalogue(store)).backups.find((one) => one.name === name);
  if (backup !== undefined) await noteLastTaken({ ...store, keyWords: ["--signing-key", "/key.pem"] }, backup);
}

function search(store: Store, records: string, changes: Partial<BackupSearch> = {}): Promise<KnownBackup> {
  const world = { ...openBackups({}), backups: async () => store };
  return knownBackupOf(found, world, { isNamed: false, clusterIds: [], recordsFolders: [records], ...changes });
}

const takenAt = ({ manifest }: KnownBackup): number => Date.parse(manifest?.takenAt ?? "");

test("a later backup in another location wins, with the flags that lead to it", async () => {
  const { usual, other, url, records } = await twoLocations();
  await take(usual, earlier);
  await take(other, later);
  const known = await search(usual, records);
  expect([takenAt(known), known.elsewhere]).toEqual([later, ["--vault", url, "--signing-key", "/key.pem"]]);
});

test("a default location that was never used is no failure", async () => {
  const { usual, records } = await twoLocations();
  expect(await search(usual, records)).toEqual({ sources: [] });
});

test("a stale copy does not replace the note", async () => {
  const { usual, other, records } = await twoLocations();
  await take(other, earlier);
  await take(other, later, { stale: true });
  expect(takenAt(await search(usual, records))).toBe(earlier);
});

test("a location that the operator names wins over the note", async () => {
  const { usual, other, records } = await twoLocations();
  await take(usual, earlier);
  await take(other, later);
  const known = await search(usual, records, { isNamed: true });
  expect([takenAt(known), known.elsewhere]).toEqual([earlier, undefined]);
});

test("the note does not bring back a backup that its location no longer has", async () => {
  const { other, url, records } = await twoLocations();
  await take(other, later);
  rmSync(url, { recursive: true });
  expect((await search(other, records, { isNamed: true })).manifest).toBeUndefined();
});

test("in a location that clusters share, only the backups with this cluster's IDs count", async () => {
  const { other } = await twoLocations();
  await putBackup(other, 1, { at: later });
  const shared = { ...other, cluster: undefined };
  expect((await search(shared, testFolder(), { isNamed: true, clusterIds: ["c2"] })).manifest).toBeUndefined();
  expect(takenAt(await search(shared, testFolder(), { isNamed: true, clusterIds: ["c1"] }))).toBe(later);
});

test("a remote location that does not answer is reported, and the note stands in for it", async () => {
  const { other, records } = await twoLocations();
  await take(other, later);
  const remote = parseVault("s3://bucket/etcd", (path) => path);
  const silent: Store = {
    ...other,
    settings: { ...other.settings, to: typeof remote === "string" ? [] : [remote] },
    keys: { ...other.keys, trusted: () => new Promise(() => undefined) },
  };
  const known = await search(silent, records, { isNamed: true, deadlineMs: 10 });
  expect(takenAt(known)).toBe(later);
  expect(known.sources).toMatchObject([{ kind: "backups", state: "failed" }]);
});
