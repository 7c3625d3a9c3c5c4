/** Reads the segments of a chain in order, and fetches the next ones meanwhile. */
import { asFailure } from "../backup/failure.ts";
import type { Store } from "../backup/store.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { awaitedLater } from "../../base/files/write-stream.ts";
import { concurrencyOf } from "../../adapters/vault/in-bulk.ts";
import type { Chain } from "./chain.ts";
import type { Segment } from "./listing.ts";
import { decodePiece, type Piece } from "./pieces.ts";
import { contentAt, fromAnySegment, isSameSegment, readHeader, readPieces, trusting } from "./read-segment.ts";
import { contains, type Span } from "./segment-name.ts";
import type { Content } from "./transactions.ts";

const mostBytesAhead = 4 << 20;

/** Each content has the revision after the one before it, and may have others too. @throws like `fromAnySegment` */
export async function* contentsIn(opened: Store, chain: Chain, { first, last }: Span): AsyncGenerator<Content> {
  const store = trusting(opened, await opened.keys.trusted());
  let next = first;
  let fetched: { readonly segment: Segment; readonly pieces: Promise<Iterable<Piece>> }[] = [];
  function fetch(segment: Segment): Promise<Iterable<Piece>> {
    const known = fetched.find((one) => isSameSegment(one.segment, segment));
    if (known !== undefined) return known.pieces;
    const pieces = awaitedLater(readHeader(store, segment).then((header) => readPieces(segment, header)));
    fetched.push({ segment, pieces });
    return pieces;
  }
  function fetchAhead(): void {
    fetched = fetched.filter(({ segment }) => segment.last >= next);
    let end = fetched.reduce((most, { segment }) => (segment.last > most ? segment.last : most), next - 1n);
    while (end < last && fetched.reduce((sum, { segment }) => sum + segment.bytes, 0) < mostBytesAhead) {
      const [segment] = chain.segments.containing(end + 1n);
      if (segment === undefined || fetched.length >= concurrencyOf(segment.vault)) return;
      void fetch(segment);
      end = segment.last;
    }
  }
  while (next <= last) {
    fetchAhead();
    const { pieces, content } = await fromAnySegment(chain, next, async (segment) => {
      const all = await fetch(segment);
      return { pieces: all, content: await contentAt(store, all, next) };
    });
    yield content;
    next = (content.transactions.at(-1)?.revision ?? next) + 1n;
    for (const piece of pieces) {
      if (next > last || !contains(piece, next)) continue;
      const later = await decodePiece(store, piece).catch(asFailure);
      // The next turn looks for another copy, or reports the failure.
      if (later instanceof QuorateError) break;
      yield later;
      next = piece.last + 1n;
    }
  }
}
