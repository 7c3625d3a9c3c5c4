/**
 * The outline of a database that lies on another machine: a sparse file with only those pages that say at which entry
 * and revision it is, and who its members are. That is enough to read its state and to patch it. Every other page reads
 * as damaged.
 */
import { open, type FileHandle } from "node:fs/promises";
import { headBytes, metaIn, type BoltMeta } from "./bolt-meta.ts";
import { corrupt, entriesIn } from "./bolt-tree.ts";
import { elementBytes, headerBytes, pageKind, u16, u32, u64 } from "./pages.ts";

export interface Part {
  readonly offset: number;
  readonly length: number;
}

/** Gives all parts in one round trip. A part ends where the file does. */
export type PartReader = (parts: readonly Part[]) => Promise<readonly Uint8Array[]>;

/** How much of a tree is wanted. buckets: all of it, and what is wanted of each bucket that it names. */
type Reach = "buckets" | "all" | "last" | "first";

type Reaches = ReadonlyMap<string, Reach>;

const reachOfBucket: Reaches = new Map([
  ["meta", "all"],
  ["auth", "all"],
  ["cluster", "all"],
  ["members", "all"],
  ["members_removed", "all"],
  ["key", "last"],
  ["lease", "first"],
]);

interface Wanted {
  readonly page: number;
  readonly reach: Reach;
  /** Of the whole node, once its header has told that. */
  readonly bytes?: number;
}

/** Most nodes fit into this, and so need no second round trip. */
const firstGuessBytes = 16 << 10;
/** Below the limit for one answer of a host. */
const largestNodeBytes = 7 << 20;
/** A sound database needs about twenty. The limit also ends a cycle of pages. */
const mostReads = 500;

/**
 * @param to path of the new file @param buckets further ones that are wanted whole
 * @throws RangeError when these pages are damaged or too large; the errors of `read`
 */
export async function writeOutline(read: PartReader, to: string, buckets: readonly string[] = []): Promise<BoltMeta> {
  const [head = new Uint8Array()] = await read([{ offset: 0, length: headBytes }]);
  const meta = metaIn(Buffer.from(head));
  const file = await open(to, "w", 0o600);
  try {
    await file.writeFile(head.subarray(0, 2 * meta.pageBytes));
    await file.truncate(meta.pages * meta.pageBytes);
    await copyTrees(read, meta, file, new Map([...reachOfBucket, ...buckets.map((name) => [name, "all"] as const)]));
    return meta;
  } finally {
    await file.close();
  }
}

/** One level of all trees is read in each round trip. */
async function copyTrees(read: PartReader, meta: BoltMeta, file: FileHandle, reaches: Reaches): Promise<void> {
  const partOf = ({ page, bytes = Math.max(firstGuessBytes, meta.pageBytes) }: Wanted): Part => ({
    offset: page * meta.pageBytes,
    length: bytes,
  });
  let reads = 0;
  let level: Wanted[] = [{ page: meta.root, reach: "buckets" }];
  while (level.length > 0) {
    reads += level.length;
    if (reads > mostReads) throw new RangeError("the state of the database is on too many pages");
    const answers = await read(level.map(partOf));
    const next: Wanted[] = [];
    for (const [index, wanted] of level.entries()) {
      const { offset } = partOf(wanted);
      const found = Buffer.from(answers[index] ?? []);
      const bytes = nodeBytes(meta, wanted.page, found);
      if (found.length >= bytes) {
        await file.write(found, 0, bytes, offset);
        next.push(...wantedBelow(meta, wanted.reach, found.subarray(0, bytes), offset, reaches));
      } else if (wanted.bytes === undefined) next.push({ ...wanted, bytes });
      else throw corrupt(offset, "a page is truncated");
    }
    level = next;
  }
}

function nodeBytes(meta: BoltMeta, page: number, found: Buffer): number {
  if (found.length < headerBytes || Number(u64(meta, found, 0)) !== page)
    throw corrupt(page * meta.pageBytes, "a page has a wrong header");
  const bytes = (1 + u32(meta, found, 12)) * meta.pageBytes;
  if (bytes > largestNodeBytes) throw new RangeError("a page of the database is too long to be read alone");
  return bytes;
}

function wantedBelow(meta: BoltMeta, reach: Reach, node: Buffer, position: number, reaches: Reaches): Wanted[] {
  const toPage = (bytes: Buffer, at: number): number => {
    const page = Number(u64(meta, bytes, at));
    if (page >= meta.pages) throw corrupt(position, "a page is outside of the data");
    return page;
  };
  if (u16(meta, node, 8) === pageKind.branch) {
    const children = Array.from({ length: u16(meta, node, 10) }, (_, index) => ({
      page: toPage(node, headerBytes + index * elementBytes + 8),
      reach,
    }));
    if (reach === "first") return children.slice(0, 1);
    return reach === "last" ? children.slice(-1) : children;
  }
  if (reach !== "buckets") return [];
  return [...entriesIn(meta, { value: node, position }, false)].flatMap(({ key, value }) => {
    const ofBucket = reaches.get(key.toString("latin1"));
    const page = toPage(value, 0);
    // A small bucket has no page of its own.
    return ofBucket === undefined || page === 0 ? [] : [{ page, reach: ofBucket }];
  });
}
