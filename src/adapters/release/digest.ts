/** SHA-256 digests of files, and the format of SHA256SUMS. */
import { createHash } from "node:crypto";
import type { BigIntStats } from "node:fs";
import { open, type FileHandle } from "node:fs/promises";
import { LRUCache } from "lru-cache";
import { QuorateError } from "../../base/errors/errors.ts";

interface Digest {
  readonly sha256: string;
  readonly size: number;
}

const digests = new LRUCache<string, Promise<Digest>, FileHandle>({
  max: 64,
  memoMethod: (_state, _stale, { context }) => readDigest(context),
});

/**
 * Lower-case hex SHA-256 and size in bytes of a file. One that has not changed is read once in a process, also when its
 * directory was renamed. Every write moves its ctime, which no program can set back.
 */
export async function digestOf(file: string): Promise<Digest> {
  const handle = await open(file);
  try {
    const found = await handle.stat({ bigint: true });
    if (!found.isFile() || !wouldShowChange(found)) return await readDigest(handle);
    const state = [found.dev, found.ino, found.size, found.mtimeNs, found.ctimeNs].join();
    return await digests.memo(state, { context: handle }).catch((error: unknown) => {
      digests.delete(state);
      throw error;
    });
  } finally {
    await handle.close();
  }
}

/** A write in the same tick of the file system's clock as the last one leaves the times as they are. */
function wouldShowChange({ ctimeMs, ctimeNs }: BigIntStats): boolean {
  const tickMs = ctimeNs % 1_000_000_000n === 0n ? 2_000 : 20;
  return Date.now() - Number(ctimeMs) > tickMs;
}

async function readDigest(handle: FileHandle): Promise<Digest> {
  const hash = createHash("sha256");
  let size = 0;
  const buffer = Buffer.allocUnsafe(1 << 20);
  for (;;) {
    const { bytesRead } = await handle.read(buffer, 0, buffer.length, null);
    if (bytesRead === 0) return { sha256: hash.digest("hex"), size };
    hash.update(buffer.subarray(0, bytesRead));
    size += bytesRead;
  }
}

/** @param by source of the expected digest @throws QuorateError E_RELEASE_DIGEST naming both digests */
export function requireDigest(name: string, found: string, expected: string, by: string): void {
  if (found === expected) return;
  throw new QuorateError("E_RELEASE_DIGEST", `${name} is not the file that ${by} names`, {
    where: name,
    expected: `SHA-256 ${expected} (${by})`,
    found: `SHA-256 ${found}`,
  });
}

/**
 * Reads the format of `shasum -a 256`: lines of hex, two blanks (or blank and star), file name. Other lines are
 * ignored.
 */
export function parseChecksums(text: string): ReadonlyMap<string, string> {
  const sums = new Map<string, string>();
  for (const line of text.split(/[\r\n]/)) {
    const found = /^([0-9a-fA-F]{64}) [ *](?:\.\/)?(\S+)$/.exec(line);
    if (found?.[1] !== undefined && found[2] !== undefined) sums.set(found[2], found[1].toLowerCase());
  }
  return sums;
}
