/**
 * The revisions of a history that is encrypted for others. They are in its name, since the machine cannot read the
 * file, and still has to know whether a search needs it.
 */
import { withBoltFile } from "../etcd/database/bolt-file.ts";
import { storeState } from "../etcd/database/mvcc.ts";

export interface Span {
  readonly first: bigint;
  readonly last: bigint;
}

/** @returns undefined for any other file */
export function spanInName(path: string): Span | undefined {
  const [, first, last] = /\.revisions-(\d+)-(\d+)\.db\.age$/.exec(path) ?? [];
  return first === undefined || last === undefined ? undefined : { first: BigInt(first), last: BigInt(last) };
}

/** The part of the name for a history in clear. A damaged one gets a span that no other history covers. */
export function spanPart(path: string): string {
  try {
    const { compactRevision, revision } = withBoltFile(path, storeState, { mayBeCut: true });
    return `.revisions-${compactRevision || 1n}-${revision}`;
  } catch (error) {
    if (error instanceof RangeError) return ".revisions-0-0";
    throw error;
  }
}

export const covers = (outer: Span | undefined, inner: Span | undefined): boolean =>
  outer !== undefined && inner !== undefined && outer.first <= inner.first && inner.last <= outer.last;
