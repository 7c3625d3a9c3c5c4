/** The two meta pages at the start of a bbolt file. Layout: bbolt, internal/common/meta.go. */
import { headerBytes, magic, metaBytes, u32, u64 } from "./pages.ts";

/** A database file that etcd could not use. */
export class DamagedDatabase extends RangeError {
  readonly damage: "truncated" | "corrupt" | "not-a-database" | "unknown-format";

  constructor(damage: DamagedDatabase["damage"], message: string) {
    super(message);
    this.name = "DamagedDatabase";
    this.damage = damage;
  }
}

export interface BoltMeta {
  readonly littleEndian: boolean;
  readonly pageBytes: number;
  /** Number of the page that lists all buckets. */
  readonly root: number;
  /** Number of pages that the file must have. */
  readonly pages: number;
  readonly transaction: bigint;
}

/** FNV-1a of the fields of a meta page. */
export const metaChecksum = (page: Buffer): bigint =>
  page
    .subarray(headerBytes, metaBytes - 8)
    .reduce((hash, byte) => BigInt.asUintN(64, (hash ^ BigInt(byte)) * 0x100000001b3n), 0xcbf29ce484222325n);

const pageSizes = [1024, 2048, 4096, 8192, 16_384, 32_768, 65_536];
/** Bytes at the start of a file that contain both meta pages. */
export const headBytes = 65_536 + metaBytes;

/** The newer of the valid meta pages, which bbolt would use too. @throws DamagedDatabase when neither is valid */
export function metaIn(head: Buffer): BoltMeta {
  const first = parsed(head);
  const sizes = first === undefined ? pageSizes : [first.pageBytes];
  const second = sizes.map((size) => parsed(head.subarray(size))).find((meta) => meta !== undefined);
  const newer = (second?.transaction ?? -1n) > (first?.transaction ?? -1n) ? second : first;
  if (newer !== undefined) return newer;
  if (head.length < metaBytes) throw new DamagedDatabase("truncated", `the database file has ${head.length} bytes`);
  throw new DamagedDatabase("not-a-database", "the database file has no valid meta page");
}

function parsed(page: Buffer): BoltMeta | undefined {
  if (page.length < metaBytes) return undefined;
  const order = { littleEndian: page.readUInt32LE(headerBytes) === magic };
  const pageBytes = u32(order, page, 24);
  if (u32(order, page, headerBytes) !== magic || !pageSizes.includes(pageBytes)) return undefined;
  if (u64(order, page, metaBytes - 8) !== metaChecksum(page)) return undefined;
  const version = u32(order, page, 20);
  if (version !== 2)
    throw new DamagedDatabase("unknown-format", `the database has the unknown format ${version} of bbolt`);
  const [root, pages] = [Number(u64(order, page, 32)), Number(u64(order, page, 56))];
  return { ...order, pageBytes, root, pages, transaction: u64(order, page, 64) };
}
