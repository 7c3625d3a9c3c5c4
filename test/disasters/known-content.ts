/** What the clients of a disaster write, and the comparison with what a member has afterwards. Pure. */
import { sha256Of } from "../../src/base/files/digest.ts";

export const valueOf = sha256Of;

export interface Written {
  readonly type: "written";
  readonly key: string;
  readonly revision: number;
  readonly cluster: string;
}

export type Answer = Written | { readonly type: "watched" | "compacted"; readonly revision: number };

export type Stored = ReadonlyMap<string, { readonly value: string; readonly revision: number }>;

/**
 * @param promised writes of earlier clusters must be there up to this revision, and later ones must not; every write
 * that the last cluster acknowledged must be there
 */
export function contentFaults(written: readonly Written[], stored: Stored, promised: number): string[] {
  return written.flatMap(({ key, revision, cluster }) => {
    const found = stored.get(key);
    if (revision > promised && cluster !== written.at(-1)?.cluster)
      return found === undefined ? [] : [`${key} is later than revision ${promised}, and is there`];
    if (found === undefined) return [`${key} of revision ${revision} is lost`];
    return found.value === valueOf(key) && found.revision === revision ? [] : [`${key} has changed`];
  });
}

/** Revisions that the writer or the watcher got after a higher one, or twice. */
export const orderFaults = (answers: readonly Answer[]): string[] =>
  ["written", "watched"].flatMap((type) =>
    answers
      .filter((answer) => answer.type === type)
      .filter(({ revision }, index, all) => revision <= (all[index - 1]?.revision ?? 0))
      .map(({ revision }) => `${type}: the revision went back to ${revision}`),
  );
