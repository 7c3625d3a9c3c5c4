/** Fills a directory with signed backups, without an etcd. */
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { openVault } from "../src/adapters/vault/open-vault.ts";
import type { Vault } from "../src/adapters/vault/vault.ts";
import { wholeOf } from "../src/adapters/vault/whole.ts";
import { loadSpec } from "../src/cluster-file/load.ts";
import type { Manifest, Part } from "../src/data/backup/manifest.ts";
import { folderOf, manifestOf, newName, proofOf } from "../src/data/backup/names.ts";
import { storeOf } from "../src/data/backup/open-store.ts";
import { writePart } from "../src/data/backup/parts.ts";
import { writeSigned } from "../src/data/backup/signed.ts";
import type { Store } from "../src/data/backup/store.ts";

const clusterFile = "{ name: bench, hosts: local, members: { a: {}, b: {}, c: {} }, backup: { compress: none } }";

/** Writes a cluster file into the directory, and opens its store. */
export async function storeIn(folder: string): Promise<Store> {
  const file = join(folder, "cluster.yaml");
  writeFileSync(file, clusterFile);
  return storeOf({}, await loadSpec(file));
}

/** Hourly backups, each with the result of a test restore. */
export async function putBackups(opened: Store, path: string, count: number, snapshot: Buffer): Promise<void> {
  const key = await opened.keys.signer();
  const store = { ...opened, keys: { ...opened.keys, signer: async () => key } };
  const vault: Vault = {
    ...(await openVault({ kind: "folder", url: path, path }, 60_000)),
    // Syncing 40,000 files would take minutes.
    async create(name, content) {
      mkdirSync(dirname(join(path, name)), { recursive: true });
      writeFileSync(join(path, name), await wholeOf(content, Infinity));
      return "created";
    },
  };
  for (let number = 1; number <= count; number += 1) {
    const at = Date.now() - (count - number) * 3_600_000;
    const name = newName(number, at);
    const revision = `${number}`;
    const put = async (file: string, content: Buffer): Promise<Part> =>
      (await writePart(store, [vault], folderOf(name) + file, [content])).part;
    const manifest: Manifest = {
      cluster: "bench",
      clusterId: "c1",
      takenAt: new Date(at).toISOString(),
      member: "a",
      version: "3.5.30",
      tool: "0.1.0",
      revision,
      compactRevision: "0",
      raftTerm: "2",
      raftIndex: `${number + 9}`,
      source: { revision, hashKv: number, keys: 3 },
      parts: { snapshot: await put("snapshot.db", snapshot), context: await put("context.json", Buffer.from("{}")) },
    };
    await writeSigned(store, vault, manifestOf(name), manifest);
    await writeSigned(store, vault, proofOf(name, 1), { at: manifest.takenAt, rtoMs: 900, fetchMs: 100 });
  }
}
