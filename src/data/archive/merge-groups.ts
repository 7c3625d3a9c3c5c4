/** Which segments of one vault are merged, and which objects a merged segment replaces. Pure. */
import type { Listing, Segment } from "./listing.ts";
import type { Span } from "./segment-name.ts";

/** A segment of this size is worth its two requests. */
const fullBytes = 1 << 20;
/** With the lines between the pieces, a merged segment then fits into one upload of 8 MiB. */
const mostBytes = 7 << 20;
const largestGroup = 10_000;
const fewestSegments = 4;
/** While a writer adds to a group, its new segments are merged in steps, and the results of these steps seldom. */
export const segmentsPerStep = 120;
const mostSteps = 64;
/** These stay as they are. So a listing that a merge overtakes ends behind a gap, and is known to be incomplete. */
const newestKept = 12;

/**
 * No two segments replace each other, so of two merges at once, neither removes what the other relies on.
 * @param other a segment, or one of its objects
 */
export const replaces = (merged: Span, other: Span & { readonly isMerged: boolean }): boolean =>
  merged.first <= other.first &&
  other.last <= merged.last &&
  !(other.isMerged && merged.first === other.first && merged.last === other.last);

/** The merged segments that no other one replaces, in order. */
export function outermostIn(listing: Listing): Segment[] {
  const merged: Segment[] = [];
  for (const segment of listing) if (segment.isMerged) merged.push(segment);
  merged.sort((one, other) => Number(one.first - other.first) || Number(other.last - one.last));
  const outermost: Segment[] = [];
  for (const segment of merged) if (segment.last > (outermost.at(-1)?.last ?? 0n)) outermost.push(segment);
  return outermost;
}

/** In order, without the newest segments and those that are replaced. */
function* candidatesIn(listing: Listing): Generator<Segment> {
  const outermost = outermostIn(listing);
  const keptFrom = listing.at(-newestKept)?.first ?? 0n;
  let index = 0;
  for (const segment of listing) {
    if (segment.last >= keptFrom) continue;
    while ((outermost[index + 1]?.first ?? Infinity) <= segment.first) index += 1;
    const merged = outermost[index];
    if (merged === undefined || !replaces(merged, segment)) yield segment;
  }
}

/**
 * Groups of small segments without a gap, each by first revision.
 * @param isComplete no writer adds to the chain, so its last group does not wait for more
 * @param mostSegments in one group
 */
export function* groupsIn(listing: Listing, isComplete: boolean, mostSegments = largestGroup): Generator<Segment[]> {
  let group: Segment[] = [];
  let bytes = 0;
  let end = 0n;
  for (const segment of candidatesIn(listing)) {
    const isFull = segment.bytes >= fullBytes;
    if (isFull || segment.first > end + 1n || bytes + segment.bytes > mostBytes || group.length === mostSegments) {
      if (group.length >= fewestSegments) yield group;
      group = [];
      bytes = 0;
    }
    if (isFull) continue;
    group.push(segment);
    bytes += segment.bytes;
    if (segment.last > end) end = segment.last;
  }
  const steps = group.findLastIndex(({ isMerged }) => isMerged) + 1;
  if (isComplete ? group.length >= fewestSegments : steps >= mostSteps) yield group;
  else if (group.length - steps >= segmentsPerStep) yield group.slice(steps);
}
