/** The segments of one backup in all of its vaults. They overlap where two writers ran, and during a merge. */
import { asFailure } from "../backup/failure.ts";
import { readListing, type Listing, type Segment } from "./listing.ts";
import type { Span } from "./segment-name.ts";

export class Segments {
  #listings: readonly Listing[];
  readonly #after: bigint;

  /** @param after the backup's revision */
  constructor(listings: readonly Listing[], after: bigint) {
    this.#listings = listings;
    this.#after = after;
  }

  /** One for each vault that could be listed. */
  get listings(): readonly Listing[] {
    return this.#listings;
  }

  get length(): number {
    return this.#listings.reduce((sum, { length }) => sum + length, 0);
  }

  /** What each vault has without a gap, by first revision. */
  get spans(): Span[] {
    return this.#listings.flatMap(({ spans }) => spans).sort((one, other) => Number(one.first - other.first));
  }

  /** The one that begins last. */
  get newest(): Segment | undefined {
    const ofEach = this.#listings.flatMap((listing) => listing.at(-1) ?? []);
    return ofEach.sort((one, other) => Number(one.first - other.first)).at(-1);
  }

  *[Symbol.iterator](): Generator<Segment> {
    for (const listing of this.#listings) yield* listing;
  }

  /** The one that reaches furthest comes first, then that of the later writer. */
  containing(revision: bigint): Segment[] {
    return this.#listings
      .flatMap((listing) => listing.containing(revision))
      .sort((one, other) => Number(other.last - one.last) || other.epoch - one.epoch);
  }

  /** Finds the segments that a merge has stored since. A vault that fails keeps its earlier listing. */
  async listAgain(): Promise<void> {
    const listings = this.#listings.map((listing) =>
      readListing(listing.vault, listing.backup, this.#after).catch((error: unknown) => {
        asFailure(error);
        return listing;
      }),
    );
    this.#listings = await Promise.all(listings);
  }
}
