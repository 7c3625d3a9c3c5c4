import { describe, expect, it } from "vitest";
import { memberDiffs } from "../../src/render/diff-text.js";
import { unifiedDiff } from "../../src/render/diff.js";
import { plain } from "../../src/render/style.js";

const layout = { style: plain, width: 80 };

describe("the diffs of members", () => {
  const diffOf = (name: string, quota: number): string[] =>
    unifiedDiff(`name=${name}\nquota=1\n`, `name=${name}\nquota=${quota}\n`);

  it("show the same change once, though the lines around it differ", () => {
    const diffs = memberDiffs("", layout);
    expect(["a", "b", "c"].map((name) => diffs(name, diffOf(name, 2)))).toEqual([
      ["@@ -1,2 +1,2 @@", " name=a", "-quota=1", "+quota=2"],
      ["the same change as on a"],
      ["the same change as on a"],
    ]);
  });

  it("show another change in full", () => {
    const diffs = memberDiffs("", layout);
    diffs("a", diffOf("a", 2));
    expect(diffs("b", diffOf("b", 3))).toEqual(["@@ -1,2 +1,2 @@", " name=b", "-quota=1", "+quota=3"]);
  });

  it("show what one member has besides the common change", () => {
    const diffs = memberDiffs("", layout);
    diffs("a", diffOf("a", 2));
    const own = ["@@ -9,1 +9,1 @@", "-port=1", "+port=2"];
    expect(diffs("b", [...diffOf("b", 2), ...own])).toEqual([...own, "and the same change as on a"]);
  });
});
