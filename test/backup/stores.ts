/** Stores in a temporary folder, and backups without a database, for tests that need no etcd. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import { folderOf, manifestOf, newName, proofOf } from "../../src/data/backup/names.ts";
import { writePart } from "../../src/data/backup/parts.ts";
import { writeSigned } from "../../src/data/backup/signed.ts";
import type { Vault } from "../../src/adapters/vault/vault.ts";
import { parseSpec } from "../../src/cluster-file/load.ts";
import type { Store, StoreOptions } from "../../src/data/backup/store.ts";
import { openBackups } from "../../src/world/open-backups.ts";

export function testFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), "quorate-store-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

export const specWith = (backup: object, folder = "/site") =>
  parseSpec(JSON.stringify({ name: "trial", hosts: "local", members: { a: {}, b: {}, c: {} }, backup }), {
    file: join(folder, "cluster.yaml"),
  });

export async function storeWith(backup: object = {}, options: StoreOptions = {}, folder = testFolder()) {
  const world = openBackups(options, specWith(backup, folder));
  const store = await world.backups();
  const vault = store.vaults[0] as Vault;
  return { world, store, vault, folder, at: (name: string): string => join(vault.url, name) };
}

/** @returns its name */
export async function putBackup(
  store: Store,
  number: number,
  {
    at = Date.now(),
    proven = true,
    cluster = "trial",
    stale = false,
    lineage = undefined as object | undefined,
    controlPlane = undefined as object | undefined,
    snapshot = undefined as Buffer | undefined,
  } = {},
): Promise<string> {
  const [name, takenAt] = [newName(number, at), new Date(at).toISOString()];
  const part = async (file: string, content: string | Buffer = name) =>
    (await writePart(store, store.vaults, folderOf(name) + file, [Buffer.from(content)])).part;
  const manifest = {
    ...{ cluster, clusterId: "c1", takenAt, member: "a", version: "3.5.30", tool: "0.1.0", revision: "7" },
    ...{ compactRevision: "0", raftTerm: "2", raftIndex: "9", source: { revision: "7", hashKv: 1, keys: 3 } },
    ...(stale && { format: 2, stale: "no quorum" }),
    lineage,
    parts: {
      snapshot: await part("snapshot.db", snapshot),
      context: await part("context.json"),
      ...(controlPlane && { controlPlane: await part("control-plane.json", JSON.stringify(controlPlane)) }),
    },
  };
  for (const vault of store.vaults) {
    await writeSigned(store, vault, manifestOf(name), manifest);
    if (proven) await writeSigned(store, vault, proofOf(name, 1), { at: takenAt, rtoMs: 900, fetchMs: 100 });
  }
  return name;
}
