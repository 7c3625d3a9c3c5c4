/** What matters only with a large database: the cost of compression, and progress. */
import { randomBytes } from "node:crypto";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { gunzipSync } from "node:zlib";
import { expect, onTestFinished, test } from "vitest";
import { writeBoltFile } from "../../src/adapters/etcd/database/bolt-writer.ts";
import { revisionKey } from "../../src/adapters/etcd/database/mvcc.ts";
import { appendDigest } from "../../src/adapters/etcd/database/snapshot-writer.ts";
import { KeyValue } from "../../src/adapters/etcd/proto/kv.ts";
import { blocksOf } from "../../src/data/backup/blocks.ts";
import { gzipped } from "../../src/data/backup/gzip.ts";
import { openSnapshot } from "../../src/jobs/open-snapshot.ts";

const mebibyte = 2 ** 20;

test("blocks that do not compress are stored, others are compressed, and gzip reads both", async () => {
  const random = randomBytes(mebibyte);
  const content = [random, Buffer.alloc(mebibyte, "text"), Buffer.from("end")];
  const packed = await buffer(gzipped(content));
  expect(gunzipSync(packed).equals(Buffer.concat(content))).toBe(true);
  expect(packed.length).toBeLessThan(1.05 * mebibyte);
  expect(packed.includes(random.subarray(0, 30_000))).toBe(true);
});

test("a block that lies within one chunk is no copy, and the others are joined", async () => {
  const first = Uint8Array.of(1, 2, 3, 4, 5);
  const second = Uint8Array.of(6, 7, 8, 9);
  const cut: { block: Uint8Array; last: boolean }[] = [];
  for await (const one of blocksOf([first, new Uint8Array(), second], 3)) cut.push(one);
  expect(cut.map(({ block, last }) => `${block.join("")} ${last}`)).toEqual(["123 false", "456 false", "789 true"]);
  expect(cut[0]?.block.buffer).toBe(first.buffer);
  expect(cut[2]?.block.buffer).toBe(second.buffer);
});

test("du and a restore to a directory report their progress", async () => {
  const folder = mkdtempSync(join(tmpdir(), "quorate-large-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const keys = Array.from({ length: 20 }, (_, index) => {
    const revision = BigInt(index + 2);
    const stored = { key: Buffer.from(`k${index}`), value: Buffer.alloc(mebibyte, index), modRevision: revision };
    return { key: revisionKey(revision), value: Buffer.from(KeyValue.encode(KeyValue.create(stored)).finish()) };
  });
  const path = join(folder, "a.db");
  await writeBoltFile(path, new Map(Object.entries({ key: keys, meta: [] })));
  await appendDigest(path);

  const reported = new Set<string>();
  const snapshot = openSnapshot(path, {
    onEvent: (event) => event.type === "progress" && event.done > 0 && reported.add(event.what),
  });
  await snapshot.du();
  expect([...reported]).toEqual(["checking the SHA-256", "reading the database"]);
  reported.clear();
  await snapshot.restoreToFolder({ folder: join(folder, "new"), initialCluster: "a=http://a:2380" });
  expect([...reported]).toEqual(["checking the SHA-256", "writing the database"]);
});
