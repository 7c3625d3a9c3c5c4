import { appendFile, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { hasRecord, snapshotRecordAt } from "../../src/adapters/etcd/wal/awaited-record.ts";
import { firstSegment } from "../../src/adapters/etcd/wal/write-log.ts";

/** A frame's length, and a record of type 5 with a checksum, for a snapshot of term 1 at this index. */
const recordAt = (index: string) => Buffer.from(`1400000000000084080510d5b3e0a90b1a0508${index}1001`, "hex");
const [at300, at301] = [recordAt("ac02"), recordAt("ad02")];

async function walWith(content: Buffer) {
  const directory = await mkdtemp(join(tmpdir(), "wal-"));
  onTestFinished(() => rm(directory, { recursive: true }));
  await writeFile(join(directory, firstSegment), content);
  return { directory, record: await snapshotRecordAt(directory, [301n, 302n], 1n) };
}

test("only the record at an awaited index ends the wait, without any .snap file", async () => {
  const { directory, record } = await walWith(Buffer.alloc(64));
  await appendFile(join(directory, firstSegment), at300);
  expect(await hasRecord(directory, record)).toBe(false);
  await appendFile(join(directory, firstSegment), at301);
  expect(await hasRecord(directory, record)).toBe(true);
});

test("the same bytes in a value do not count, and those in a later segment do", async () => {
  const { directory, record } = await walWith(at301);
  expect(await hasRecord(directory, record)).toBe(false);
  await writeFile(join(directory, "0000000000000001-000000000000012e.wal"), at301);
  expect(await hasRecord(directory, record)).toBe(true);
});
