import { describe, expect, it } from "vitest";
import { QuorateError } from "../../src/base/errors/errors.ts";
import { quoted } from "../../src/cluster-file/problem.ts";
import type { Problem } from "../../src/engine/plan/plan.ts";
import { memberDiffs } from "../../src/render/diff-text.ts";
import { unifiedDiff } from "../../src/render/diff.ts";
import { problemBlocks, warningLines } from "../../src/render/error-text.ts";
import { plain } from "../../src/render/style.ts";

const layout = { style: plain, width: 80 };

describe("a warning about the version", () => {
  const brief = { ...layout, brief: true };
  const line = "! etcd 3.5.30 has known risks (E_VERSION_RISKY); see `quorate plan --verbose`";
  const ofFile = new QuorateError("E_VERSION_RISKY", "below 3.5.33", { value: "3.5.30", found: quoted("3.5.30") });
  const ofPlan: Problem = { code: "E_VERSION_RISKY", member: undefined, message: "below 3.5.33", severity: "warn" };

  it("in the cluster file is one line", () => expect(warningLines([ofFile], brief)).toEqual([line]));

  it("that quorate chose is one line for all its reasons", () => {
    const problems = [ofPlan, { ...ofPlan, message: "the line has ended" }];
    expect(problemBlocks({ problems, version: "3.5.30" }, brief)).toEqual([[line]]);
  });

  it("has its reasons when the layout is not brief", () => {
    expect(warningLines([ofFile], layout)).toContain("  saw      below 3.5.33");
    expect(problemBlocks({ problems: [ofPlan], version: "3.5.30" }, layout)[0]).toContain("  saw      below 3.5.33");
  });

  it("keeps the next step of an upgrade", () => {
    const problems = [{ ...ofPlan, next: "take a backup" }];
    expect(problemBlocks({ problems, version: "3.5.30" }, brief)[0]).toContain("  next     take a backup");
  });
});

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

  it("omit the digest of a member's settings with the change that it follows from, and only then", () => {
    const diffs = memberDiffs("", layout);
    const digest = (name: string): string[] => [
      "@@ -1,1 +1,1 @@",
      `-QUORATE_CONFIG=${name}1`,
      `+QUORATE_CONFIG=${name}2`,
    ];
    diffs("a", [...digest("a"), ...diffOf("a", 2)]);
    expect(diffs("b", [...digest("b"), ...diffOf("b", 2)])).toEqual(["the same change as on a"]);
    expect(diffs("c", digest("c"))).toEqual(digest("c"));
  });

  it("show only the changed flags of a long command, and those once, unless the layout is verbose", () => {
    const start = (name: string, flag: string): string =>
      `ExecStart=/bin/etcd --name=${name} ${flag}--listen-client-urls=https://${name}.example:2379 --data-dir=/var/lib/etcd`;
    const removal = (name: string): string[] => unifiedDiff(start(name, "--snapshot-count=5000 "), start(name, ""));
    const diffs = memberDiffs("", { ...layout, brief: true });
    expect(["a", "b"].map((name) => diffs(name, removal(name)))).toEqual([
      ["@@ -1,1 +1,1 @@", "-ExecStart=/bin/etcd … --snapshot-count=5000 …", "+ExecStart=/bin/etcd …"],
      ["the same change as on a"],
    ]);
    expect(memberDiffs("", layout)("a", removal("a"))[1]).toContain("--name=a");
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
