/** Writes a changed copy of a database as a snapshot that etcd's tools accept. */
import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import { appendFile } from "node:fs/promises";
import type { BoltFile } from "./bolt-file.ts";
import { writeBoltFile, type Pair } from "./bolt-writer.ts";
import { revisionKey } from "./mvcc.ts";

type Replaced = Readonly<Record<string, Iterable<Pair>>>;

/** @param replaced new content of some buckets, sorted by key; the other buckets are copied */
export async function writeDatabase(path: string, source: BoltFile, replaced: Replaced): Promise<void> {
  const copied = source.buckets().map((name): [string, Iterable<Pair>] => [name, source.entries(name)]);
  await writeBoltFile(path, new Map([...copied, ...Object.entries(replaced)]));
}

/** The same with its digest. */
export async function writeSnapshot(path: string, source: BoltFile, replaced: Replaced): Promise<void> {
  await writeDatabase(path, source, replaced);
  await appendDigest(path);
}

export async function appendDigest(path: string): Promise<void> {
  const hash = createHash("sha256");
  for await (const chunk of createReadStream(path, { highWaterMark: 1 << 20 })) hash.update(chunk as Buffer);
  await appendFile(path, hash.digest());
}

export const sortedByKey = (pairs: Pair[]): Pair[] => pairs.sort((one, other) => one.key.compare(other.key));

/** The bucket `meta` after a finished compaction. */
export function compactedMeta(source: BoltFile, revision: bigint): Pair[] {
  const names = ["finishedCompactRev", "scheduledCompactRev"];
  const others = [...source.entries("meta")].filter(({ key }) => !names.includes(key.toString()));
  return sortedByKey([...others, ...names.map((name) => ({ key: Buffer.from(name), value: revisionKey(revision) }))]);
}
