/** Diffs for people: coloured, within the width, and each change only once. */
import type { TextLayout } from "./error-text.js";
import { widthOf } from "./width.js";
import { hanging, wrapAnywhere } from "./wrap.js";

/** Begins the later parts of a long line. */
const continued = "… ";

/** @param lines each begins with its sign, as in a unified diff */
export function diffLines(lines: readonly string[], indent: string, { style, width }: TextLayout): string[] {
  return lines.flatMap((line) => {
    const sign = line.charAt(0);
    const paint = sign === "+" ? style.green : sign === "-" ? style.red : style.dim;
    const room = width - indent.length;
    const [first = "", ...rest] = widthOf(line) <= room ? [line] : wrapAnywhere(line, room - 1 - continued.length);
    return [first, ...rest.map((part) => `${sign}${continued}${part}`)].map((row) => (indent + paint(row)).trimEnd());
  });
}

export type MemberDiffs = (member: string, diff: readonly string[]) => string[];

/** Remembers the hunks that it has printed. For the same hunk of another member, it names the first member. */
export function memberDiffs(indent: string, layout: TextLayout): MemberDiffs {
  const firstWith = new Map<string, string>();
  return (member, diff) => {
    const fresh: string[] = [];
    const earlier = new Set<string>();
    for (const hunk of hunksOf(diff)) {
      // The unchanged lines around a change have the member's own name and addresses.
      const change = hunk.filter((line) => /^[-+]/.test(line)).join("\n");
      const first = firstWith.get(change) ?? member;
      firstWith.set(change, first);
      if (first === member) fresh.push(...hunk);
      else earlier.add(first);
    }
    const same = `${fresh.length > 0 ? "and " : ""}the same change as on ${[...earlier].join(", ")}`;
    return [
      ...diffLines(fresh, indent, layout),
      ...(earlier.size > 0 ? hanging(indent, layout.style.dim(same), layout.width) : []),
    ];
  };
}

function hunksOf(diff: readonly string[]): string[][] {
  const hunks: string[][] = [];
  for (const line of diff) {
    if (line.startsWith("@@")) hunks.push([]);
    hunks.at(-1)?.push(line);
  }
  return hunks;
}
