/** Writes a new bbolt file from sorted entries, with full pages, as etcd's defragmentation does. */
import { open } from "node:fs/promises";
import { KeptBytes } from "../../../base/files/kept-bytes.ts";
import { metaChecksum } from "./bolt-meta.ts";
import type { Entry } from "./bolt-tree.ts";
import { bucketFlag, elementBytes, headerBytes, magic, pageKind } from "./pages.ts";

export type Pair = Pick<Entry, "key" | "value">;

const pageBytes = 4096;
/** Two meta pages and an empty list of free pages come first. */
const firstDataPage = 3;
/** Bytes of entries per node. Nodes of several pages waste less space behind large values. */
const nodeBytes = 4 * pageBytes - headerBytes;
const bytesPerWrite = 2 ** 20;

/**
 * Creates a little-endian file with mode 0600, which is not synced.
 * @param buckets the entries of each bucket, in the order of their keys
 */
export async function writeBoltFile(path: string, buckets: ReadonlyMap<string, Iterable<Pair>>): Promise<void> {
  const file = await open(path, "wx", 0o600);
  const waiting: Buffer[] = [Buffer.alloc(firstDataPage * pageBytes)];
  const kept = new KeptBytes();
  let next = firstDataPage;
  let flushed = 0;
  const flush = (): Promise<void> => {
    flushed = next;
    return file.writeFile(Buffer.concat(waiting.splice(0)));
  };
  /** @returns the number of the root page, in the form of a bucket's header */
  const tree = async (entries: Iterable<Pair>, kind: number, flags = 0): Promise<Buffer> => {
    const parents: Pair[] = [];
    for (const group of groupsOf(entries)) {
      const page = nodePage(next, kind, flags, group);
      const header = Buffer.concat([page.subarray(0, 8)], headerBytes);
      parents.push({ key: kept.copy(group[0]?.key ?? Buffer.of()), value: kept.copy(header) });
      next += page.length / pageBytes;
      waiting.push(page);
      if ((next - flushed) * pageBytes >= bytesPerWrite) await flush();
    }
    return parents.length === 1 && parents[0] !== undefined ? parents[0].value : tree(parents, pageKind.branch);
  };
  try {
    const roots: Pair[] = [];
    for (const name of [...buckets.keys()].sort())
      roots.push({ key: Buffer.from(name, "latin1"), value: await tree(buckets.get(name) ?? [], pageKind.leaf) });
    const root = await tree(roots, pageKind.leaf, bucketFlag);
    await flush();
    await file.writev([metaPage(0, root, next), metaPage(1, root, next), emptyPage(2, pageKind.freelist)], 0);
  } finally {
    await file.close();
  }
}

/** A last single entry joins the group before it: bbolt panics when it rebalances below a branch with one child. */
function* groupsOf(entries: Iterable<Pair>): Generator<Pair[]> {
  let [full, group, bytes]: [Pair[], Pair[], number] = [[], [], 0];
  for (const entry of entries) {
    const size = elementBytes + entry.key.length + entry.value.length;
    if (group.length >= 2 && bytes + size > nodeBytes) {
      if (full.length > 0) yield full;
      [full, group, bytes] = [group, [], 0];
    }
    group.push(entry);
    bytes += size;
  }
  yield* full.length > 0 && group.length > 1 ? [full, group] : [[...full, ...group]];
}

function emptyPage(number: number, kind: number, bytes = pageBytes): Buffer {
  const pages = Math.ceil(bytes / pageBytes);
  const page = Buffer.alloc(pages * pageBytes);
  page.writeUInt32LE(number);
  page.writeUInt16LE(kind, 8);
  page.writeUInt32LE(pages - 1, 12);
  return page;
}

function nodePage(number: number, kind: number, flags: number, entries: readonly Pair[]): Buffer {
  const isLeaf = kind === pageKind.leaf;
  let dataAt = headerBytes + entries.length * elementBytes;
  const bytes = entries.reduce((sum, { key, value }) => sum + key.length + (isLeaf ? value.length : 0), dataAt);
  const page = emptyPage(number, kind, bytes);
  page.writeUInt16LE(entries.length, 10);
  for (const [index, { key, value }] of entries.entries()) {
    const at = headerBytes + index * elementBytes;
    const fields = isLeaf
      ? [flags, dataAt - at, key.length, value.length]
      : [dataAt - at, key.length, value.readUInt32LE()];
    for (const [offset, field] of fields.entries()) page.writeUInt32LE(field, at + 4 * offset);
    dataAt += key.copy(page, dataAt);
    if (isLeaf) dataAt += value.copy(page, dataAt);
  }
  return page;
}

function metaPage(number: number, root: Buffer, pages: number): Buffer {
  const page = emptyPage(number, pageKind.meta);
  const [version, freelist, transaction] = [2, 2, number];
  const byOffset = {
    16: magic,
    20: version,
    24: pageBytes,
    32: root.readUInt32LE(),
    48: freelist,
    56: pages,
    64: transaction,
  };
  for (const [offset, field] of Object.entries(byOffset)) page.writeUInt32LE(field, Number(offset));
  page.writeBigUInt64LE(metaChecksum(page), 72);
  return page;
}
