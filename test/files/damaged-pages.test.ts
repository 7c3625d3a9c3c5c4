/**
 * Damage to the structure of a database is never read as fewer or other keys.
 * @module-tag slow
 */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as fc from "fast-check";
import { afterAll, expect, test } from "vitest";
import { withBoltFile } from "../../src/adapters/etcd/database/bolt-file.ts";
import { DamagedDatabase } from "../../src/adapters/etcd/database/bolt-meta.ts";
import { checkDatabase } from "../../src/adapters/etcd/database/scan-changes.ts";
import { databaseOf, nodesIn, pageBytes, type Write } from "./sample-database.ts";

const folder = mkdtempSync(join(tmpdir(), "quorate-pages-"));
afterAll(() => rmSync(folder, { recursive: true }));

/** Two changes fill a leaf, and so the tree of the keys has three levels. */
const deep = await databaseOf(Array.from({ length: 1_100 }, (_, n): Write => [`/k/${n}`, "v".repeat(5_500)]));
const small = await databaseOf(Array.from({ length: 40 }, (_, n): Write => [`/k/${n % 9}`, "v".repeat(60 * n)]));

function isRefused(bytes: Buffer): boolean {
  const path = join(folder, "db");
  writeFileSync(path, bytes);
  try {
    withBoltFile(path, checkDatabase);
    return false;
  } catch (error) {
    if (error instanceof DamagedDatabase) return true;
    throw error;
  }
}

function changed(bytes: Buffer, change: (copy: Buffer) => unknown): Buffer {
  const copy = Buffer.from(bytes);
  change(copy);
  return copy;
}

const countAt = (bytes: Buffer, node: number): number => bytes.readUInt16LE(node + 10);

test("the sound databases are read", () => {
  expect([isRefused(small), isRefused(deep)]).toEqual([false, false]);
});

test("every other count of a page is refused", () => {
  for (const node of nodesIn(small, 1, 2))
    for (let count = 0; count <= countAt(small, node) + 2; count += 1) {
      if (count === countAt(small, node)) continue;
      const damaged = changed(small, (copy) => copy.writeUInt16LE(count, node + 10));
      expect(isRefused(damaged), `${count} entries at ${node}`).toBe(true);
    }
});

test("a branch that skips a level is refused", () => {
  const [lower = 0, , top = 0] = nodesIn(deep, 1);
  expect(deep.readUInt32LE(top + 24) * pageBytes).toBe(lower);
  expect(isRefused(changed(deep, (copy) => deep.copy(copy, top + 24, lower + 24, lower + 32)))).toBe(true);
});

test("a branch with a changed key is refused, since etcd would not find the keys below it", () => {
  const [branch = 0] = nodesIn(small, 1);
  const secondKey = branch + 32 + small.readUInt32LE(branch + 32);
  expect(isRefused(changed(small, (copy) => copy.writeUInt8(1, secondKey + 16)))).toBe(true);
});

test("a changed byte in the header or the elements of a page is refused", async () => {
  // The only entry of a small bucket may grow into the zeros behind it: bbolt can have written that page.
  const bytesOf = (node: number): number => (countAt(small, node) === 1 ? 24 : 16 + 16 * countAt(small, node));
  const offsets = nodesIn(small, 1, 2).flatMap((node) => Array.from({ length: bytesOf(node) }, (_, at) => node + at));
  const property = fc.property(fc.constantFrom(...offsets), fc.integer({ min: 1, max: 255 }), (at, bits) => {
    expect(isRefused(changed(small, (copy) => copy.writeUInt8(small.readUInt8(at) ^ bits, at)))).toBe(true);
  });
  await fc.assert(property, { seed: 1, numRuns: Number(process.env["QUORATE_LAW_RUNS"] ?? 2_000) });
});
