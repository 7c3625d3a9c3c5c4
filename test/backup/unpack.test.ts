/**
 * Whatever holds a database becomes a snapshot.
 * @module-tag slow
 */
import { execFileSync } from "node:child_process";
import { createHash, randomUUID } from "node:crypto";
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { unpackLimits } from "../../src/data/backup/unpack/extract.ts";
import { unpackSnapshot, type UnpackOptions } from "../../src/data/backup/unpack/unpack-snapshot.ts";
import { writeBoltFile } from "../../src/adapters/etcd/database/bolt-writer.ts";
import { revisionKey } from "../../src/adapters/etcd/database/mvcc.ts";
import { KeyValue } from "../../src/adapters/etcd/proto/kv.ts";
import { messageOf } from "../../src/adapters/etcd/wal/fields.ts";
import { testFolder } from "../pki/test-folder.ts";
import { segmentsOf, state } from "../recovery/sample-log.ts";

/** A database that has applied this many entries, each with one key. */
async function database(index: number): Promise<Buffer> {
  const path = join(tmpdir(), `quorate-unpack-${randomUUID()}`);
  const stored = (n: bigint): KeyValue => ({
    key: Buffer.from(`key-${n}`),
    value: createHash("shake256", { outputLength: 3_000 }).update(String(n)).digest(),
    createRevision: n,
    modRevision: n,
    version: 1n,
    lease: 0n,
  });
  const keys = Array.from({ length: index }, (_, n) => BigInt(n + 2)).map((n) => ({
    key: revisionKey(n),
    value: Buffer.from(KeyValue.encode(stored(n)).finish()),
  }));
  const meta = [{ key: Buffer.from("consistent_index"), value: revisionKey(BigInt(index)).subarray(0, 8) }];
  await writeBoltFile(path, new Map(Object.entries({ key: keys, meta })));
  const bytes = readFileSync(path);
  rmSync(path);
  return bytes;
}

const withDigest = (bytes: Buffer) => Buffer.concat([bytes, createHash("sha256").update(bytes).digest()]);
const db = await database(60);
const newer = await database(70);
const snapshot = withDigest(db);

const zip = (name: string, ...paths: string[]) => `"$NODE" "$MAKE_ZIP" ${name} ${paths.join(" ")}`;
const env = { ...process.env, NODE: process.execPath, MAKE_ZIP: join(import.meta.dirname, "make-zip.mjs") };

/** Writes the files, runs the script beside them, and unpacks `in`. Checks that nothing else is left or changed. */
async function unpacked(files: Record<string, Buffer>, script: string, options: UnpackOptions = {}) {
  const root = testFolder();
  const [given, work] = ["given", "work"].map((name) => join(root, name)) as [string, string];
  for (const [name, bytes] of Object.entries(files)) {
    mkdirSync(dirname(join(given, name)), { recursive: true });
    writeFileSync(join(given, name), bytes);
  }
  mkdirSync(work);
  const shell = (text: string) => execFileSync("sh", ["-ec", text], { cwd: given, env, encoding: "utf8" });
  shell(script);
  const content = () => shell("find . -type f -exec sha256sum {} +");
  const before = content();
  try {
    const result = await unpackSnapshot(join(given, "in"), work, options);
    const bytes = readFileSync(result.file);
    if (result.file.startsWith(work)) rmSync(result.file);
    return { ...result, bytes };
  } finally {
    expect(content()).toBe(before);
    expect(readdirSync(root).sort()).toEqual(["given", "work"]);
    expect(shell("find ../work ! -type d")).toBe("");
  }
}

const skip = { skipHashCheck: true };
const folder = { "data/member/snap/db": Buffer.concat([db, Buffer.alloc(1 << 16)]), "data/notes": Buffer.from("x") };

test.each([
  "mv a in",
  "gzip < a > in",
  "mkdir BM-etcd; cp a BM-etcd; tar cf in BM-etcd",
  "tar cf in a other",
  "tar czf in other a",
  zip("in", "a", "other"),
  `gzip a; ${zip("b", "a.gz")}; tar czf in b`,
  "mv a db; tar cf in db",
  "tar cPf in --transform s,^,../../, a",
  "ln -s .. link; tar cPf in link $PWD/a",
])("a snapshot needs no flag: %s", async (script) => {
  const { bytes, notes } = await unpacked({ a: snapshot, other: Buffer.from("text") }, script);
  expect(bytes.equals(snapshot)).toBe(true);
  expect(notes).toEqual([]);
});

test.each([
  "cp data/member/snap/db in",
  "gzip < data/member/snap/db > in",
  "mv data in",
  "mv data/member in",
  "mkdir in; mv data in",
  "tar cf in data",
  "tar czf in -C data .",
  zip("in", ...Object.keys(folder)),
])("a database gets a digest, and only with the flag: %s", async (script) => {
  await expect(unpacked(folder, script)).rejects.toMatchObject({ next: expect.stringContaining("--skip-hash-check") });
  expect((await unpacked(folder, script, skip)).bytes.equals(snapshot)).toBe(true);
});

test("a snapshot with a changed value needs the flag too, and is reported as changed", async () => {
  const changed = Buffer.from(snapshot);
  changed[changed.indexOf("key-30") + 100]! ^= 1;
  await expect(unpacked({ in: changed }, "")).rejects.toThrow("does not end with its SHA-256");
  expect((await unpacked({ in: changed }, "", skip)).notes).toEqual([expect.stringContaining("has changed")]);
});

test.each([
  ["head -c -4096 a > in", "is cut"],
  ["head -c 65536 a > in", "is cut"],
  ["head -c 65536 a | gzip > in", "is cut"],
  ["gzip < a | head -c -4 > in", "is cut or damaged"],
  ["tar cf - a | head -c 100000 > in", "is cut or damaged"],
  ["tar czf - a | head -c 150000 > in", "is cut or damaged"],
  ["tar czf - a | head -c -4 > in", "is cut or damaged"],
  ["tar cf - -b 1 a | head -c -1024 > in", "the end of the tar is missing"],
  [`${zip("b", "a")}; head -c -30 b > in`, "is cut or damaged"],
  [`${zip("in", "a")}; printf ABCD | dd of=in bs=1 seek=90000 conv=notrunc status=none`, "damaged"],
  ["cp a in; dd if=/dev/zero of=in bs=4096 seek=2 count=20 conv=notrunc status=none", "damaged at byte"],
  [": > in", "is empty"],
  ["echo text > in", "is no snapshot"],
  ["printf 'BZh9' > in", "bzip2"],
  ["mkfifo in", "neither a regular file nor a directory"],
  ["true", "there is no file"],
  ["mkdir in", "has no member/snap/db"],
  ["ln -s a db; tar cf in db", "holds no snapshot"],
  ["cp a b; tar cf in a b", 'holds several: "a", "b"'],
  ["mkdir x y; cp a x/db; cp a y/db; tar cf in x y", "several members"],
  ["gzip < a | gzip | gzip | gzip > in", "more than 3 archives"],
])("is refused even with the flag: %s", async (script, message) => {
  await expect(unpacked({ a: snapshot }, script, skip)).rejects.toMatchObject({
    code: "E_RESTORE_SOURCE",
    message: expect.stringContaining(message),
  });
});

test.each(["tar czf in zeros a", zip("in", "zeros", "a")])("ends at the limits: %s", async (script) => {
  const files = { a: snapshot, zeros: Buffer.alloc(4 << 20) };
  const within = (limits: object) => unpacked(files, script, { limits: { ...unpackLimits, ...limits } });
  await expect(within({ bytes: 1 << 20 })).rejects.toThrow("more than 1048576 bytes");
  await expect(within({ entries: 1 })).rejects.toThrow("more than 1 entries");
});

/** A gzip may have many members, so a gibibyte need not be packed. */
const zeros = "head -c 16M /dev/zero | gzip > part; for n in $(seq 64); do cat part; done >> in";

test.each([
  ["a gzip", zeros],
  ["a file in a tar", `truncate -s 1G big; tar cf - big | head -c 512 | gzip > in; rm big; ${zeros}`],
  ["the padding of a tar", `tar czf in a; ${zeros}`],
  ["the end of a database", `gzip < a > in; ${zeros}`],
  ["a zip", `truncate -s 700M big; ${zip("in", "big")}; rm big`],
])("packed zeros are refused before their end: %s", async (_, script) => {
  await expect(unpacked({ a: snapshot }, script, skip)).rejects.toThrow("more than 200 times its size");
});

test("a snapshot whose digest is cut needs the flag", async () => {
  await expect(unpacked({ a: snapshot }, "head -c -1 a > in")).rejects.toThrow("is cut, but has every page");
  expect((await unpacked({ a: snapshot }, "head -c -1 a > in", skip)).bytes.equals(snapshot)).toBe(true);
});

const pending = "in/member/snap/0000000000000046.snap.db";
const segment = "in/member/wal/0000000000000000-0000000000000000.wal";

test("a database that the leader has sent is used if it is newer and whole", async () => {
  const bytesOf = async (own: Buffer, sent: Buffer) =>
    (await unpacked({ "in/member/snap/db": own, [pending]: sent }, "", skip)).bytes;
  expect((await bytesOf(db, newer)).equals(withDigest(newer))).toBe(true);
  expect((await bytesOf(newer, db)).equals(withDigest(newer))).toBe(true);
  expect((await bytesOf(db, newer.subarray(0, 65_536))).equals(snapshot)).toBe(true);
  await expect(bytesOf(db.subarray(0, 65_536), newer)).rejects.toThrow("has a damaged database");
});

test("names the writes that only the log has", async () => {
  const put = (index: bigint, key: string) =>
    [2n, messageOf(0n, 2n, index, Buffer.from([0x22, key.length + 2, 0x0a, key.length, ...Buffer.from(key)]))] as const;
  const [log] = segmentsOf([put(60n, "in"), put(61n, "a"), put(62n, "gone"), put(62n, "b"), state(2n, 61n)]);
  const { notes } = await unpacked({ "in/member/snap/db": db, [segment]: log! }, "", skip);
  expect(notes).toContain(
    'the log has 2 writes beyond the database (1 known to be committed), which a restore loses: "a", "b"',
  );
});

test("only the changes that follow a full snapshot of Gardener are named", async () => {
  const given = testFolder();
  const names = [
    "Full-00000000-00000061-1798761600",
    "Incr-00000050-00000061-1798761500",
    "Incr-00000062-00000070-1798761900",
  ];
  for (const name of names) writeFileSync(join(given, name), snapshot);
  const { notes } = await unpackSnapshot(join(given, names[0]!), testFolder());
  expect(notes).toEqual([expect.stringContaining(`after revision 61 are in "${names[2]}" beside it`)]);
});
