/** Compares two readings of the end of a log. Pure. */

export interface NewLines {
  readonly lines: readonly string[];
  /** The readings do not overlap, as after a restart or a burst, so lines before these may be missing. */
  readonly mayFollowGap: boolean;
}

export function newLines(before: readonly string[], now: readonly string[]): NewLines {
  if (before.length === 0 || now.length === 0) return { lines: now, mayFollowGap: false };
  // A reading that is limited in bytes may begin within a line.
  const isSame = (line: string, at: number, earlier: string | undefined): boolean =>
    earlier !== undefined && (at === 0 ? earlier.endsWith(line) || line.endsWith(earlier) : earlier === line);
  const endsAt = (last: number): boolean =>
    now
      .slice(Math.max(0, last + 1 - before.length), last + 1)
      .every((line, at, shared) => isSame(line, at, before.at(at - shared.length)));
  const last = now.findLastIndex((line, at) => line === before.at(-1) && endsAt(at));
  return { lines: now.slice(last + 1), mayFollowGap: last < 0 };
}
