import type { Store } from "../backup/store.js";
import type { Chain, Segment } from "./chain.js";
import type { Found } from "./moment.js";
import { fromAnySegment, readContent } from "./read-segment.js";
import type { Content } from "./transactions.js";

/**
 * The last revision that a writer had received at a time, by bisection.
 * @param time milliseconds since the epoch
 * @returns undefined when the chain has no later revision, so that it is unknown whether a writer still ran
 * @throws like `fromAnySegment`
 */
export async function revisionAt(store: Store, chain: Chain, time: number): Promise<Found | undefined> {
  // Of two writers that have a revision, the earlier one has received it first.
  const earliest = { ...chain, segments: chain.segments.toSorted((one, other) => one.epoch - other.epoch) };
  let [low, high] = [BigInt(chain.backup.manifest.revision) + 1n, chain.end];
  let nextSeenAt: string | undefined;
  let last: { readonly segment: Segment; readonly content: Content } | undefined;
  while (low <= high) {
    const middle = (low + high) / 2n;
    last = await fromAnySegment(earliest, middle, async (segment) =>
      last?.segment === segment ? last : { segment, content: await readContent(store, segment) },
    );
    const seenAt = last.content.transactions[Number(middle - last.segment.first)]?.seenAt ?? time;
    if (seenAt <= time) low = middle + 1n;
    else [high, nextSeenAt] = [middle - 1n, new Date(seenAt).toISOString()];
  }
  return nextSeenAt === undefined ? undefined : { chain, revision: high, nextSeenAt };
}
