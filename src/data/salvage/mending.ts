/** What a mended database has and lacks. Pure. */
import type { Gap } from "./lost-changes.ts";

export interface Mending {
  readonly gaps: readonly Gap[];
  /** The number of keys whose last change only the WAL has. */
  readonly fromWal: number;
  /** Those of them whose request etcd may have refused. */
  readonly unconfirmed: readonly string[];
}

const mostShown = 5;

const shown = (all: readonly string[]): string =>
  `${all.slice(0, mostShown).join(", ")}${all.length > mostShown ? ` and ${all.length - mostShown} more` : ""}`;

/** For the operator, one clause each. */
export function mendingNotes({ gaps, fromWal, unconfirmed }: Mending): string[] {
  const spans = gaps.map(({ after, before }) => (before === undefined ? `from ${after} on` : `${after} to ${before}`));
  const notes = [`pages of the database cannot be read, so writes of the revisions ${shown(spans)} may be missing`];
  if (fromWal > 0) notes.push(`keys with their last change from the WAL, and so with another revision: ${fromWal}`);
  if (unconfirmed.length > 0)
    notes.push(`etcd may have refused the last write of ${shown(unconfirmed.map((key) => JSON.stringify(key)))}`);
  return notes;
}
