import { describe, expect, it } from "vitest";
import { sectionOf } from "../../src/jobs/explain/explain.ts";
import { quorate } from "./memory-terminal.ts";
import { manualLines } from "../../src/render/manual-text.ts";

describe("`quorate explain`", () => {
  it("lists every code with its title", async () => {
    const { out } = await quorate(["explain"]);
    expect(out).toMatch(/^E_LOCKED +the cluster is locked by another run$/m);
  });

  it("prints the code's section of the reference", async () => {
    const { code, out } = await quorate(["explain", "e_locked"]);
    expect(code).toBe(0);
    expect(out).toMatch(/^E_LOCKED: the cluster is locked by another run/);
  });

  it("fits a section into the terminal, with pages in place of links", () => {
    const section =
      "Run\n[`quorate recover`](../recover.md#one), or [wait](#e_locked):\n\n* **One** item\n  of a list that is long\n* Two";
    expect(manualLines(section, 30)).toEqual([
      "Run `quorate recover`",
      "(docs/recover.md), or wait:",
      "",
      "* One item of a list that is",
      "  long",
      "* Two",
    ]);
  });

  it("refuses an unknown code", async () => {
    const { code, err } = await quorate(["explain", "E_NONSENSE"]);
    expect(code).toBe(1);
    expect(err).toContain("E_NONSENSE");
  });

  it("prints no text of the next section", () => {
    expect(sectionOf("# Errors\n\n## E_USAGE\n\nAbout usage.\n\n## E_YAML\n\nAbout YAML.\n", "E_USAGE")).toBe(
      "About usage.",
    );
  });

  it("prints the next step from the catalogue for a code without a section", () => {
    expect(sectionOf("# Errors\n", "E_USAGE")).toBe("What to do: see `quorate help`.");
  });
});
