/** Reads a segment: a signed header, and content that is compressed and encrypted like a backup. */
import * as z from "zod/mini";
import { asFailure } from "../backup/failure.js";
import { partShape } from "../backup/manifest.js";
import { readPart } from "../backup/parts.js";
import { readSigned } from "../backup/signed.js";
import type { Store } from "../backup/store.js";
import { adviceWord } from "../errors/advice.js";
import { QuorateError } from "../errors/errors.js";
import { wholeOf } from "../vault/whole.js";
import type { Chain, Segment } from "./chain.js";
import { decodeContent, type Content } from "./transactions.js";

/** The signature also covers the name, with the backup and the revisions. Time and fingerprint are of the last one. */
const headerShape = z.object({ seenAt: z.iso.datetime(), fingerprint: z.string(), part: partShape });
export type Header = z.infer<typeof headerShape>;

/** Needs no identity. @throws like `readSigned` */
export const readHeader = (store: Store, { vault, name }: Segment): Promise<Header> =>
  readSigned(store, vault, name, headerShape);

/** @throws like `readSigned` and `readPart`; QuorateError E_ARCHIVE_BROKEN */
export async function readContent(store: Store, segment: Segment): Promise<Content> {
  const { part } = await readHeader(store, segment);
  const content = decodeContent(await wholeOf(readPart(store, segment.vault, part), part.plainSize + 1));
  if (content.transactions[0]?.revision === segment.first && content.transactions.at(-1)?.revision === segment.last)
    return content;
  throw new QuorateError("E_ARCHIVE_BROKEN", `${segment.name} does not contain the revisions of its name`);
}

/**
 * Tries every segment that has this revision, in every vault.
 * @throws QuorateError E_ARCHIVE_BROKEN, E_VAULT, E_BACKUP_KEY, E_BACKUP_FORMAT
 */
export async function fromAnySegment<T>(
  { segments }: Chain,
  revision: bigint,
  read: (segment: Segment) => Promise<T>,
): Promise<T> {
  let failure: QuorateError | undefined;
  for (const segment of segments.filter(({ first, last }) => first <= revision && revision <= last)) {
    const result = await read(segment).catch(asFailure);
    if (!(result instanceof QuorateError)) return result;
    const details = {
      where: segment.vault.url,
      next: `choose \`--revision ${adviceWord(String(segment.first - 1n))}\` or an earlier one, or a later backup`,
    };
    const isBroken = result.code === "E_BACKUP_DAMAGED" || result.code === "E_BACKUP_SIGNATURE";
    failure ??= isBroken ? new QuorateError("E_ARCHIVE_BROKEN", result.message, details) : result;
  }
  throw failure ?? new QuorateError("E_NOT_ARCHIVED", `no segment has revision ${revision}`);
}

/** When the last revision of a chain was received, in ISO 8601. @throws like `fromAnySegment` */
export async function endTime(store: Store, chain: Chain): Promise<string> {
  const { revision, takenAt } = chain.backup.manifest;
  if (chain.end === BigInt(revision)) return takenAt;
  return (await fromAnySegment(chain, chain.end, (segment) => readHeader(store, segment))).seenAt;
}
