/** Stores several segments of one vault as one. It removes nothing. */
import pMap from "p-map";
import { asFailure, stopIfAborted } from "../backup/failure.ts";
import { readClaimed, writeSigned } from "../backup/signed.ts";
import type { Store } from "../backup/store.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { sha256Of } from "../../base/files/digest.ts";
import { concurrencyOf } from "../../adapters/vault/in-bulk.ts";
import type { Listing, Segment } from "./listing.ts";
import { replaces } from "./merge-groups.ts";
import { joinPieces, type Piece } from "./pieces.ts";
import { headerShape, readPieces, type Header } from "./read-segment.ts";
import { chainFolder, stemOf } from "./segment-name.ts";

interface Source {
  readonly segment: Segment;
  readonly header: Header;
  readonly pieces: readonly Piece[];
}

/** Sources without a gap, by first revision, and the one that has their last revision. */
interface Run {
  readonly sources: Source[];
  furthest: Source;
}

export interface MergeOptions {
  readonly signal?: AbortSignal | undefined;
  /** Gets the segments that are damaged. They are left out. */
  warn(error: QuorateError): void;
}

/**
 * Accepts no unsigned segment, even if the operator does.
 * @returns undefined for a segment of another key, and for a damaged one
 * @throws QuorateError E_VAULT, E_BACKUP_KEY, E_INTERRUPTED
 */
export async function readOwn(store: Store, segment: Segment, options: MergeOptions): Promise<Source | undefined> {
  stopIfAborted(options.signal);
  try {
    const { value: header, unsigned, isForeign } = await readClaimed(store, segment.vault, segment.name, headerShape);
    if (isForeign) return undefined;
    if (unsigned !== undefined) throw unsigned;
    return { segment, header, pieces: [...(await readPieces(segment, header))] };
  } catch (error) {
    const { code, message } = asFailure(error);
    if (code === "E_VAULT" || code === "E_BACKUP_KEY") throw error;
    options.warn(new QuorateError("E_ARCHIVE_BROKEN", message, { where: segment.vault.url }));
    return undefined;
  }
}

/** @returns the new segments: several where one of the group is left out @throws like `readOwn` */
export async function writeMerged(
  store: Store,
  listing: Listing,
  group: readonly Segment[],
  options: MergeOptions,
): Promise<Segment[]> {
  const sources = await pMap(group, (one) => readOwn(store, one, options), {
    concurrency: concurrencyOf(listing.vault),
  });
  const runs: Run[] = [];
  for (const source of sources.filter((one) => one !== undefined)) {
    const run = runs.at(-1);
    if (run === undefined || source.segment.first > run.furthest.segment.last + 1n)
      runs.push({ sources: [source], furthest: source });
    else {
      run.sources.push(source);
      if (source.segment.last > run.furthest.segment.last) run.furthest = source;
    }
  }
  const written: Segment[] = [];
  for (const run of runs) {
    const span = { first: run.sources[0]?.segment.first ?? 0n, last: run.furthest.segment.last };
    if (run.sources.length > 1 && run.sources.every(({ segment }) => replaces(span, segment)))
      written.push(await writeRun(store, listing, run, options.signal));
  }
  return written;
}

/** The name depends only on the content, so a merge that is repeated continues with the objects that it finds. */
async function writeRun(store: Store, listing: Listing, run: Run, signal?: AbortSignal): Promise<Segment> {
  const { vault, backup } = listing;
  const { sources, furthest } = run;
  const distinct = new Map(sources.flatMap(({ pieces }) => pieces).map((piece) => [piece.name, piece]));
  const pieces = [...distinct.values()].sort((one, other) => Number(one.first - other.first));
  const content = joinPieces(pieces);
  const sha256 = sha256Of(content);
  const first = pieces[0]?.first ?? 0n;
  const { last } = furthest.segment;
  const epoch = pieces.reduce((most, piece) => Math.max(most, piece.epoch), 0);
  const stem = chainFolder(backup) + stemOf({ epoch, first, last, id: Number.parseInt(sha256.slice(0, 8), 16) });
  const part = { name: `${stem}.merged`, size: content.length, plainSize: content.length, sha256 };
  const name = `${stem}.merged.jsonl`;
  await vault.create(part.name, [content], signal);
  await writeSigned(store, vault, name, { ...furthest.header, part }).catch((error: unknown) => {
    if (asFailure(error).code !== "E_VAULT_TAKEN") throw error;
  });
  return { vault, name, epoch, first, last, isMerged: true, bytes: content.length };
}
