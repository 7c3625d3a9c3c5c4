/** Diffs for people: coloured, within the width, and each change only once. */
import { changedWords } from "./diff.ts";
import type { TextLayout } from "./error-text.ts";
import { widthOf } from "./width.ts";
import { cut, hanging, wrapKeepingSpaces } from "./wrap.ts";

/** Begins the later parts of a long line. */
const continued = "… ";

/** @param lines each begins with its sign, as in a unified diff */
export function diffLines(lines: readonly string[], indent: string, { style, width }: TextLayout): string[] {
  return lines.flatMap((line) => {
    const sign = line.charAt(0);
    const paint = sign === "+" ? style.green : sign === "-" ? style.red : style.dim;
    const room = width - indent.length;
    const [first = "", ...rest] = widthOf(line) <= room ? [line] : wrapKeepingSpaces(line, room - 1 - continued.length);
    return [first, ...rest.map((part) => `${sign}${continued}${part}`)].map((row) => (indent + paint(row)).trimEnd());
  });
}

export type MemberDiffs = (member: string, diff: readonly string[]) => string[];

/** Remembers the hunks that it has printed. For the same hunk of another member, it names the first member. */
export function memberDiffs(indent: string, layout: TextLayout): MemberDiffs {
  const firstWith = new Map<string, string>();
  return (member, diff) => {
    const earlier = new Set<string>();
    const lines = layout.brief === true ? abridged(diff, layout.width - indent.length) : diff;
    const unseen = hunksOf(lines).filter((hunk) => {
      const change = changeOf(hunk);
      if (change === "") return true;
      const first = firstWith.get(change) ?? member;
      firstWith.set(change, first);
      if (first !== member) earlier.add(first);
      return first === member;
    });
    const isAllSeen = earlier.size > 0 && unseen.every((hunk) => changeOf(hunk) === "");
    const fresh = isAllSeen ? [] : unseen.flat();
    const same = `${fresh.length > 0 ? "and " : ""}the same change as on ${[...earlier].join(", ")}`;
    return [
      ...diffLines(fresh, indent, layout),
      ...(earlier.size > 0 ? hanging(indent, layout.style.dim(same), layout.width) : []),
    ];
  };
}

/** A unit has all flags on one line, with the member's name and addresses. Without those, the change is the same on all. */
function abridged(diff: readonly string[], room: number): string[] {
  const lines = diff.map((line) => (line.startsWith(" ") ? cut(line, room) : line));
  const signs = diff.map((line) => line.charAt(0)).join("");
  for (const { index } of signs.matchAll(/(?<!-)-\+(?!\+)/g)) {
    const [before = "", after = ""] = diff.slice(index, index + 2);
    if (widthOf(before) > room) lines.splice(index, 2, ...changedWords(before.slice(1), after.slice(1)));
  }
  return lines;
}

/** What a hunk changes. The lines around it, and the digest of the settings, differ from member to member. */
const changeOf = (hunk: readonly string[]): string =>
  hunk.filter((line) => /^[-+]/.test(line) && !line.includes("QUORATE_CONFIG=")).join("\n");

function hunksOf(diff: readonly string[]): string[][] {
  const hunks: string[][] = [];
  for (const line of diff) {
    if (line.startsWith("@@")) hunks.push([]);
    hunks.at(-1)?.push(line);
  }
  return hunks;
}
