/** Database files as a recovery reads and changes them. */
import { mkdtempSync, readFileSync, rmSync, statSync, truncateSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { withBoltFile } from "../../src/adapters/etcd/database/bolt-file.ts";
import { metaChecksum } from "../../src/adapters/etcd/database/bolt-meta.ts";
import { patchBoltFile } from "../../src/adapters/etcd/database/bolt-patch.ts";
import { writeBoltFile } from "../../src/adapters/etcd/database/bolt-writer.ts";
import { revisionKey } from "../../src/adapters/etcd/database/mvcc.ts";
import { KeyValue } from "../../src/adapters/etcd/proto/kv.ts";
import { snapshotContent } from "../../src/data/backup/snapshot-content.ts";
import { contentOf } from "../../src/data/salvage/gather.ts";
import { storeIn } from "../../src/engine/recovery/read-store.ts";

const folder = mkdtempSync(join(tmpdir(), "quorate-database-"));
afterAll(() => rmSync(folder, { recursive: true }));
let files = 0;

const pair = (key: string, value: string) => ({ key: Buffer.from(key), value: Buffer.from(value) });

const change = (revision: number) => ({
  key: revisionKey(BigInt(revision)),
  value: Buffer.from(
    KeyValue.encode(KeyValue.fromPartial({ key: Buffer.from(`k${revision}`), value: Buffer.alloc(3_000) })).finish(),
  ),
});

async function database(keys: number): Promise<string> {
  const path = join(folder, String((files += 1)));
  const changes = Array.from({ length: keys }, (_, index) => change(index + 2));
  await writeBoltFile(
    path,
    new Map([
      ["alarm", [pair("full", "")]],
      ["key", changes],
      ["lease", [pair("kept", "1")]],
    ]),
  );
  return path;
}

function changeMetaPages(path: string, edit: (page: Buffer) => void): void {
  const bytes = readFileSync(path);
  for (const page of [bytes.subarray(0), bytes.subarray(4096)]) {
    edit(page);
    page.writeBigUInt64LE(metaChecksum(page), 72);
  }
  writeFileSync(path, bytes);
}

it.each([0, 1, 7, 3_000])("a patch of a file with %i keys writes a few pages, and keeps all else", async (keys) => {
  const path = await database(keys);
  const before = statSync(path).size;
  const replaced = { alarm: [], members_removed: [pair("a", "x".repeat(9_000)), pair("b", "y")] };
  patchBoltFile(path, { replaced, appended: { key: change(1e9) } });
  expect(statSync(path).size - before).toBeLessThan(80_000);
  withBoltFile(path, (file) => {
    file.check();
    const pairsOf = (bucket: string) => Array.from(file.entries(bucket), ({ key, value }) => ({ key, value }));
    expect(["alarm", "lease", "members_removed"].map(pairsOf)).toEqual([
      [],
      [pair("kept", "1")],
      replaced.members_removed,
    ]);
    expect(pairsOf("key")).toHaveLength(keys + 1);
    expect(pairsOf("key").at(-1)).toEqual(change(1e9));
  });
});

it("a file that has lost only unused pages still gives its keys", async () => {
  const path = await database(7);
  changeMetaPages(path, (page) => page.writeUInt32LE(page.readUInt32LE(56) + 2, 56));
  expect(storeIn(path)).toMatchObject({ store: { revision: 8n }, damage: { kind: "truncated-database" } });
  truncateSync(path, statSync(path).size - 1);
  expect(storeIn(path)).toEqual({ damage: { kind: "truncated-database", detail: expect.any(String) } });
});

it("another version of bbolt is an unknown format", async () => {
  const path = await database(1);
  changeMetaPages(path, (page) => page.writeUInt32LE(3, 20));
  expect(storeIn(path).damage).toMatchObject({ kind: "unknown-format" });
});

it("a nested bucket is an unknown format", async () => {
  const path = await database(1);
  const bytes = readFileSync(path);
  // The only element of its page lies right before the key, and begins with its flags.
  bytes.writeUInt32LE(1, bytes.indexOf("kept") - 16);
  writeFileSync(path, bytes);
  expect(storeIn(path).damage).toEqual({ kind: "unknown-format", detail: expect.stringContaining('"lease"') });
});

it("a bucket among the keys is an unknown format too", async () => {
  const path = await database(1);
  const bytes = readFileSync(path);
  bytes.writeUInt32LE(1, bytes.indexOf(revisionKey(2n)) - 16);
  writeFileSync(path, bytes);
  expect(storeIn(path).damage).toEqual({ kind: "unknown-format", detail: expect.stringContaining('"key"') });
});

it("an old change that etcd could not decode is damage", async () => {
  const path = await database(300);
  const bytes = readFileSync(path);
  bytes.writeUInt8(0x0f, bytes.indexOf(change(5).value));
  writeFileSync(path, bytes);
  expect(storeIn(path).damage).toEqual({ kind: "damaged-database", detail: expect.stringContaining("decoded") });
});

it("a recovery leaves a damaged cluster version for etcd to refuse, and a restore ignores it", async () => {
  const path = join(folder, "version");
  await writeBoltFile(path, new Map([["cluster", [pair("clusterVersion", "3.5.x")]]]));
  expect([contentOf(path).clusterVersion, snapshotContent(path).clusterVersion]).toEqual(["3.5.x", undefined]);
});
