import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { unifiedDiff } from "../../src/render/diff.ts";
import { diffLines } from "../../src/render/diff-text.ts";
import { plain } from "../../src/render/style.ts";

const numbered = (from: number, to: number): string =>
  Array.from({ length: to - from + 1 }, (_, index) => `line ${from + index}\n`).join("");

describe("a diff", () => {
  it("of equal texts is empty", () => {
    expect(unifiedDiff("a\nb\n", "a\nb\n")).toEqual([]);
  });

  it("of a new file contains all its lines", () => {
    expect(unifiedDiff(undefined, "a\nb\n")).toEqual(["@@ -0,0 +1,2 @@", "+a", "+b"]);
  });

  it("shows three lines around a change", () => {
    const before = numbered(1, 12);
    expect(unifiedDiff(before, before.replace("line 6\n", "line six\n"))).toEqual([
      "@@ -3,7 +3,7 @@",
      " line 3",
      " line 4",
      " line 5",
      "-line 6",
      "+line six",
      " line 7",
      " line 8",
      " line 9",
    ]);
  });

  it("has separate hunks for distant changes", () => {
    const after = numbered(1, 30).replace("line 2\n", "").replace("line 25\n", "line 25\nline 25a\n");
    expect(unifiedDiff(numbered(1, 30), after).filter((line) => line.startsWith("@@"))).toEqual([
      "@@ -1,5 +1,4 @@",
      "@@ -23,6 +22,7 @@",
    ]);
  });

  it("converts the first text to the second when it is applied", async () => {
    const text = fc.array(fc.constantFrom("a", "b", "c"), { maxLength: 20 });
    await fc.assert(
      fc.property(text, text, (before, after) => {
        expect(
          patched(
            before,
            unifiedDiff(before.map((line) => `${line}\n`).join(""), after.map((line) => `${line}\n`).join("")),
          ),
        ).toEqual(after);
      }),
    );
  });
});

/** Applies a diff by its hunk headers, as `patch` does. */
function patched(lines: readonly string[], diff: readonly string[]): string[] {
  const result: string[] = [];
  let next = 0;
  for (const line of diff) {
    const heading = /^@@ -(\d+),(\d+)/.exec(line);
    if (heading !== null) {
      const start = Number(heading[1]) - (heading[2] === "0" ? 0 : 1);
      result.push(...lines.slice(next, start));
      next = start;
    } else if (line.startsWith("+")) result.push(line.slice(1));
    else {
      if (line.startsWith(" ")) result.push(lines[next] ?? "");
      next += 1;
    }
  }
  return [...result, ...lines.slice(next)];
}

it("wraps a long line between its words, and loses no character", () => {
  const line = "+ExecStart=/opt/etcd/etcd --name=etcd-host0  --quota-backend-bytes=8589934592 --snapshot-count=10000";
  for (let width = 40; width <= 100; width += 1) {
    const rows = diffLines([line], "", { style: plain, width });
    expect(rows).toContainEqual(expect.stringContaining("--quota-backend-bytes=8589934592"));
    expect(rows.join("").replaceAll(/\+…| /g, "")).toBe(line.replaceAll(" ", ""));
  }
});
