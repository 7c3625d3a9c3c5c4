import type { Store } from "../backup/store.ts";
import type { Chain } from "./chain.ts";
import type { Segment } from "./listing.ts";
import type { Found } from "./moment.ts";
import type { Piece } from "./pieces.ts";
import { contentAt, fromAnySegment, isSameSegment, readHeader, readPieces } from "./read-segment.ts";

/** Of two writers that have a revision, the earlier one has received it first. A merged segment has what both stored. */
const earliestFirst = (one: Segment, other: Segment): number =>
  Number(other.isMerged) - Number(one.isMerged) || one.epoch - other.epoch;

/**
 * The last revision that a writer had received at a time, by bisection.
 * @param time milliseconds since the epoch
 * @returns undefined when the chain has no later revision, so that it is unknown whether a writer still ran
 * @throws like `fromAnySegment`
 */
export async function revisionAt(store: Store, chain: Chain, time: number): Promise<Found | undefined> {
  let low = BigInt(chain.backup.manifest.revision) + 1n;
  let high = chain.end;
  let nextSeenAt: string | undefined;
  let last: { readonly segment: Segment; readonly pieces: Iterable<Piece> } | undefined;
  while (low <= high) {
    const middle = (low + high) / 2n;
    const read = async (segment: Segment) => {
      if (last === undefined || !isSameSegment(last.segment, segment))
        last = { segment, pieces: await readPieces(segment, await readHeader(store, segment)) };
      return contentAt(store, last.pieces, middle);
    };
    const { transactions } = await fromAnySegment(chain, middle, read, earliestFirst);
    const seenAt = transactions.find(({ revision }) => revision === middle)?.seenAt ?? time;
    if (seenAt <= time) low = middle + 1n;
    else {
      high = middle - 1n;
      nextSeenAt = new Date(seenAt).toISOString();
    }
  }
  return nextSeenAt === undefined ? undefined : { chain, revision: high, nextSeenAt };
}
