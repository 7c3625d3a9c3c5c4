/** Reads a segment: a signed header, and content that is compressed and encrypted like a backup. */
import type { KeyObject } from "node:crypto";
import { basename } from "node:path";
import * as z from "zod/mini";
import { asFailure } from "../backup/failure.ts";
import { partShape } from "../backup/manifest.ts";
import { storedBytes } from "../backup/parts.ts";
import { readSigned } from "../backup/signed.ts";
import type { Store } from "../backup/store.ts";
import { adviceWord } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { wholeOf } from "../../adapters/vault/whole.ts";
import type { Chain } from "./chain.ts";
import type { Segment } from "./listing.ts";
import { decodePiece, pieceOf, splitPieces, type Piece } from "./pieces.ts";
import { contains } from "./segment-name.ts";
import type { Content } from "./transactions.ts";

/** The signature also covers the name, with the backup and the revisions. Time and fingerprint are of the last one. */
export const headerShape = z.object({ seenAt: z.iso.datetime(), fingerprint: z.string(), part: partShape });
export type Header = z.infer<typeof headerShape>;

/** A keyring reads its files at each call, which would take longer than the rest of a small segment. */
export const trusting = (store: Store, keys: readonly KeyObject[]): Store => ({
  ...store,
  keys: { ...store.keys, trusted: async () => keys },
});

/** Needs no identity. @throws like `readSigned` */
export const readHeader = (store: Store, { vault, name }: Segment): Promise<Header> =>
  readSigned(store, vault, name, headerShape);

/**
 * The content, after it was compared with its header. Needs no identity. Each iteration splits it again, since
 * thousands of small pieces take much more memory than their bytes.
 * @throws QuorateError E_VAULT; E_BACKUP_DAMAGED, also from the iteration
 */
export async function readPieces({ vault, isMerged }: Segment, { part }: Header): Promise<Iterable<Piece>> {
  const stored = await wholeOf(storedBytes(vault, part), part.size);
  if (isMerged) return { [Symbol.iterator]: () => splitPieces(part.name, stored) };
  return [pieceOf(basename(part.name), stored, part.plainSize)];
}

/** The content of the earliest writer that has this revision. @throws like `decodePiece` */
export async function contentAt(store: Store, pieces: Iterable<Piece>, revision: bigint): Promise<Content> {
  const found: Piece[] = [];
  for (const piece of pieces) if (contains(piece, revision)) found.push(piece);
  let failure: QuorateError | undefined;
  for (const piece of found.sort((one, other) => one.epoch - other.epoch)) {
    const content = await decodePiece(store, piece).catch(asFailure);
    if (!(content instanceof QuorateError)) return content;
    failure ??= content;
  }
  throw failure ?? new QuorateError("E_BACKUP_DAMAGED", `a segment lacks revision ${revision}, which its name has`);
}

/** A merge can replace a segment, and a later merge that one. */
const mostListings = 3;

/**
 * Tries every segment that has this revision, in every vault, and then those that have taken their place.
 * @param order of the attempts; by default that of `Segments.containing`
 * @throws QuorateError E_ARCHIVE_BROKEN, E_VAULT, E_BACKUP_KEY, E_BACKUP_FORMAT
 */
export async function fromAnySegment<T>(
  { segments }: Chain,
  revision: bigint,
  read: (segment: Segment) => Promise<T>,
  order: (one: Segment, other: Segment) => number = () => 0,
): Promise<T> {
  const tried: Segment[] = [];
  let failure = new QuorateError("E_NOT_ARCHIVED", `no segment has revision ${revision}`);
  for (let listings = 1; ; listings += 1) {
    const failures: QuorateError[] = [];
    for (const segment of segments.containing(revision).sort(order)) {
      if (tried.some((one) => isSameSegment(one, segment))) continue;
      tried.push(segment);
      const result = await read(segment).catch(asFailure);
      if (!(result instanceof QuorateError)) return result;
      failures.push(inArchive(result, segment));
    }
    failure = failures[0] ?? failure;
    if (listings === mostListings || !failures.some(({ code }) => code === "E_VAULT")) throw failure;
    await segments.listAgain();
  }
}

export const isSameSegment = (one: Segment, other: Segment): boolean =>
  one.vault === other.vault && one.name === other.name;

function inArchive(error: QuorateError, { vault, first }: Segment): QuorateError {
  if (error.code !== "E_BACKUP_DAMAGED" && error.code !== "E_BACKUP_SIGNATURE") return error;
  return new QuorateError("E_ARCHIVE_BROKEN", error.message, {
    where: vault.url,
    next: `choose \`--revision ${adviceWord(String(first - 1n))}\` or an earlier one, or a later backup`,
  });
}

/** When the last revision of a chain was received, in ISO 8601. @throws like `fromAnySegment` */
export async function endTime(store: Store, chain: Chain): Promise<string> {
  const { revision, takenAt } = chain.backup.manifest;
  if (chain.end === BigInt(revision)) return takenAt;
  return (await fromAnySegment(chain, chain.end, (segment) => readHeader(store, segment))).seenAt;
}
