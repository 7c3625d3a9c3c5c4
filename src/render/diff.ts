/** A unified diff of two short texts, line by line. */
import { diffArrays, structuredPatch } from "diff";

/**
 * @param before undefined: the file does not exist yet
 * @returns lines that begin with "@@", " ", "-" or "+"; none when the texts are equal
 */
export function unifiedDiff(before: string | undefined, after: string): string[] {
  const { hunks } = structuredPatch("", "", ended(before ?? ""), ended(after), "", "", { context: 3 });
  return hunks.flatMap(({ oldStart, oldLines, newStart, newLines, lines }) => {
    const range = (start: number, length: number): string => `${length === 0 ? start - 1 : start},${length}`;
    return [`@@ -${range(oldStart, oldLines)} +${range(newStart, newLines)} @@`, ...lines];
  });
}

/** @returns the old and the new line with their signs. "…" stands for common words, except for the first word */
export function changedWords(before: string, after: string): string[] {
  const parts = diffArrays(before.split(" "), after.split(" "));
  const shown = parts.map(({ added, removed, value }, index) => {
    const kept = added || removed ? value : value.slice(0, index === 0 ? 1 : 0);
    return { added, removed, words: kept.length < value.length ? [...kept, "…"] : kept };
  });
  const without = (side: "added" | "removed"): string =>
    shown
      .flatMap((part) => (part[side] ? [] : part.words))
      .filter((word, index, words) => word !== "…" || words[index - 1] !== "…")
      .join(" ");
  return [`-${without("added")}`, `+${without("removed")}`];
}

/** Ignore whether the last line ends with a line break. */
const ended = (text: string): string => (text === "" || text.endsWith("\n") ? text : `${text}\n`);
