/** The segments that one vault lists for one backup. A name is only a claim until the segment is read. */
import { pagesOf } from "../../adapters/vault/in-bulk.ts";
import type { Vault } from "../../adapters/vault/vault.ts";
import { NameTable } from "./name-table.ts";
import { chainFolder, headerEnding, isMergedEnding, parseName, stemOf } from "./segment-name.ts";
import type { ObjectName, Span } from "./segment-name.ts";

export interface Segment extends Span {
  readonly vault: Vault;
  /** The name of its signed header. */
  readonly name: string;
  readonly epoch: number;
  readonly isMerged: boolean;
  /** Of its content. */
  readonly bytes: number;
}

export interface ListedObject extends Span {
  readonly name: string;
  readonly isMerged: boolean;
}

/** The number of items at the start of a list for which `holds` is true; it must be false for all later ones. */
function countWhile(length: number, holds: (index: number) => boolean): number {
  let low = 0;
  for (let high = length; low < high;) {
    const middle = (low + high) >>> 1;
    if (holds(middle)) low = middle + 1;
    else high = middle;
  }
  return low;
}

export class Listing {
  /** The revisions that are in a segment, in order, with a gap between any two spans. */
  readonly spans: readonly Span[];
  readonly #table: NameTable;
  /** The rows of all objects, and those of the contents that have their header; both by first revision. */
  readonly #objects: Uint32Array;
  readonly #segments: Uint32Array;
  /** For each segment, the row with the highest last revision among it and those before it. */
  readonly #furthest: Uint32Array;
  readonly vault: Vault;
  readonly backup: string;

  constructor(vault: Vault, backup: string, table: NameTable) {
    this.vault = vault;
    this.backup = backup;
    const objects = table.sortedRows();
    const followsHeader = (row: number, before: number | undefined): boolean =>
      before !== undefined &&
      table.ending(before) === headerEnding(table.ending(row)) &&
      table.hasSameStem(row, before);
    this.#table = table;
    this.#objects = objects;
    this.#segments = objects.filter((row, index) => followsHeader(row, objects[index - 1]));
    const spans: { first: bigint; last: bigint }[] = [];
    let furthest = 0;
    this.#furthest = this.#segments.map((row) => {
      const span = spans.at(-1);
      if (span !== undefined && table.last(row) <= span.last) return furthest;
      if (span !== undefined && table.first(row) <= span.last + 1n) span.last = table.last(row);
      else spans.push({ first: table.first(row), last: table.last(row) });
      return (furthest = row);
    });
    this.spans = spans;
  }

  get length(): number {
    return this.#segments.length;
  }

  /** By first revision. */
  *[Symbol.iterator](): Generator<Segment> {
    for (const row of this.#segments) yield this.#segment(row);
  }

  at(index: number): Segment | undefined {
    const row = this.#segments.at(index);
    return row === undefined ? undefined : this.#segment(row);
  }

  covers({ first, last }: Span): boolean {
    const begun = countWhile(this.spans.length, (index) => (this.spans[index]?.first ?? 0n) <= first);
    return last <= (this.spans[begun - 1]?.last ?? -1n);
  }

  containing(revision: bigint): Segment[] {
    const found: Segment[] = [];
    for (let index = this.#begunBy(this.#segments, revision) - 1; index >= 0; index -= 1) {
      if (this.#table.last(this.#furthest[index] ?? 0) < revision) break;
      const row = this.#segments[index] ?? 0;
      if (this.#table.last(row) >= revision) found.push(this.#segment(row));
    }
    return found;
  }

  /** The latest first. A header without content, and content without a header, are among them. */
  *objectsWithin(span?: Span): Generator<ListedObject> {
    const end = span === undefined ? this.#objects.length : this.#begunBy(this.#objects, span.last);
    for (let index = end - 1; index >= 0; index -= 1) {
      const parsed = this.#table.name(this.#objects[index] ?? 0);
      const { first, last, ending } = parsed;
      if (span !== undefined && first < span.first) return;
      if (span === undefined || last <= span.last)
        yield { name: this.#path(parsed, ending), first, last, isMerged: isMergedEnding(ending) };
    }
  }

  #begunBy(rows: Uint32Array, revision: bigint): number {
    return countWhile(rows.length, (index) => this.#table.first(rows[index] ?? 0) <= revision);
  }

  #path(parsed: ObjectName, ending: string): string {
    return `${chainFolder(this.backup)}${stemOf(parsed)}${ending}`;
  }

  #segment(row: number): Segment {
    const parsed = this.#table.name(row);
    const { epoch, first, last, ending } = parsed;
    const name = this.#path(parsed, headerEnding(ending));
    const bytes = this.#table.size(row);
    return { vault: this.vault, name, epoch, first, last, isMerged: isMergedEnding(ending), bytes };
  }
}

/**
 * A listing takes time. Beside a merge it can miss both the new segment and those that it replaces, which looks like a
 * gap. The new segment was stored before the others were removed, so a second listing has it.
 * @param after the backup's revision; without it, the folder is listed only once
 * @throws QuorateError E_VAULT
 */
export async function readListing(
  vault: Vault,
  backup: string,
  after?: bigint,
  signal?: AbortSignal,
): Promise<Listing> {
  const table = new NameTable();
  const folder = chainFolder(backup);
  async function list(isWanted: (name: ObjectName) => boolean): Promise<Listing> {
    for await (const page of pagesOf(vault, folder, signal))
      for (const { name, size } of page) {
        const parsed = parseName(name.slice(folder.length));
        if (parsed !== undefined && isWanted(parsed)) table.add(parsed, size);
      }
    return new Listing(vault, backup, table);
  }
  const listing = await list(() => true);
  const last = listing.spans.at(-1)?.last;
  if (after === undefined || last === undefined || listing.covers({ first: after + 1n, last })) return listing;
  return list((name) => name.first <= last && !listing.covers(name));
}
