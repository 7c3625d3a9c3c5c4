/** Checks a database file that has no valid digest, and makes a snapshot of it. */
import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import { appendFile, stat, truncate } from "node:fs/promises";
import { withBoltFile, type BoltFile } from "../../../adapters/etcd/database/bolt-file.ts";
import { DamagedDatabase, metaIn, type BoltMeta } from "../../../adapters/etcd/database/bolt-meta.ts";
import { leasesIn } from "../../../adapters/etcd/database/leases.ts";
import { storeState } from "../../../adapters/etcd/database/mvcc.ts";
import { scanChanges } from "../../../adapters/etcd/database/scan-changes.ts";
import { digestBytes } from "../../../base/files/snapshot-digest.ts";
import { writeStream } from "../../../base/files/write-stream.ts";
import { withinRoom } from "./extract.ts";
import { readHead, Unusable, type FoundFile } from "./found-file.ts";
import { again, byHand } from "../../../base/errors/advice.ts";
import { generally } from "../../../base/errors/instructions.ts";

export interface CheckedDatabase {
  readonly file: FoundFile;
  readonly meta: BoltMeta;
  /** The last entry of the Raft log that it contains. */
  readonly index: bigint;
  /** It is as long as a snapshot, so its last bytes were meant as a digest. */
  readonly hasDigestBytes: boolean;
  /** It ends early, but has every page that is in use. */
  readonly isCut: boolean;
  /** Why only its keys could be checked; undefined when all pages were. */
  readonly unchecked: string | undefined;
}

/** Every size of a page is a multiple of this; etcdutl recognizes a digest in the same way. */
const sectorBytes = 512;

/** Reads every page in use, and every key. @returns the damage, if there is any @throws Unusable */
export async function checkDatabase(file: FoundFile): Promise<CheckedDatabase | DamagedDatabase> {
  let meta: BoltMeta | undefined;
  try {
    meta = metaIn(await readHead(file.path));
    const { index, unchecked, missingBytes } = await readWhole(file.path);
    const rest = (await stat(file.path)).size % sectorBytes;
    const isCut = missingBytes > 0 || (rest !== 0 && rest !== digestBytes);
    if (isCut && unchecked !== undefined)
      return new DamagedDatabase("truncated", "the file ends early, and not all of its pages can be checked");
    return { file, meta, index, unchecked, isCut, hasDigestBytes: !isCut && rest === digestBytes };
  } catch (error) {
    if (!(error instanceof DamagedDatabase)) throw error;
    if (meta !== undefined) await demandUnchanged(file, meta);
    return error;
  }
}

async function readWhole(
  path: string,
): Promise<Pick<CheckedDatabase, "index" | "unchecked"> & Pick<BoltFile, "missingBytes">> {
  const { authIn } = await import("../../../adapters/etcd/database/stored-auth.ts");
  const read = (bolt: BoltFile) => {
    demandEtcdBuckets(bolt);
    const unchecked = checkPages(bolt);
    scanChanges(bolt, () => undefined);
    leasesIn(bolt);
    authIn(bolt);
    return { index: storeState(bolt).consistentIndex, unchecked, missingBytes: bolt.missingBytes };
  };
  return withBoltFile(path, read, { mayBeCut: true });
}

/** @throws DamagedDatabase */
export function demandEtcdBuckets(bolt: BoltFile): void {
  if (["key", "meta"].every((bucket) => bolt.buckets().includes(bucket))) return;
  throw new DamagedDatabase("not-a-database", "it is a bbolt file of another program, without etcd's buckets");
}

/** What a newer etcd may have written is no damage. @returns what that is */
function checkPages(bolt: BoltFile): string | undefined {
  try {
    bolt.check("key");
    return undefined;
  } catch (error) {
    if (error instanceof DamagedDatabase && error.damage === "unknown-format") return error.message;
    throw error;
  }
}

/**
 * Append the digest to the pages in use, as etcd does. Free pages that are cut off become zeros. A file outside the work
 * folder is copied for that.
 * @param copy where to write that copy, in `folder`
 * @returns the path of the snapshot
 */
export async function makeSnapshot({ file, meta }: CheckedDatabase, folder: string, copy: string): Promise<string> {
  const length = meta.pages * meta.pageBytes;
  const hash = createHash("sha256");
  async function* hashed(): AsyncGenerator<Buffer> {
    let missing = length;
    for await (const chunk of createReadStream(file.path, { end: length - 1, highWaterMark: 1 << 20 })) {
      missing -= (chunk as Buffer).length;
      hash.update(chunk as Buffer);
      yield chunk as Buffer;
    }
    for (; missing > 0; missing -= 1 << 20) {
      const zeros = Buffer.alloc(Math.min(missing, 1 << 20));
      hash.update(zeros);
      yield zeros;
    }
  }
  if (file.isCopy) {
    for await (const _ of withinRoom(hashed(), folder));
    await truncate(file.path, length);
  } else {
    await writeStream(copy, withinRoom(hashed(), folder));
    await demandUnchanged(file, meta);
  }
  const path = file.isCopy ? file.path : copy;
  await appendFile(path, hash.digest());
  return path;
}

/** A running etcd reuses pages, so a copy could mix several states. @throws Unusable */
export async function demandUnchanged({ path }: FoundFile, { transaction }: BoltMeta): Promise<void> {
  if (metaIn(await readHead(path)).transaction === transaction) return;
  throw new Unusable("has changed while it was read", generally(byHand`stop the etcd that uses it`, again));
}
