import { expect, it } from "vitest";
import { byHand } from "../../src/base/errors/advice.ts";
import { diagnose } from "../../src/engine/diagnosis/diagnose.ts";
import type { Judge } from "../../src/engine/diagnosis/finding.ts";
import type { ClusterEvidence } from "../../src/engine/diagnosis/evidence/cluster-evidence.ts";
import { doctorLines } from "../../src/render/doctor-text.ts";
import { plain } from "../../src/render/style.ts";
import { finds, healthy, withSilent } from "./sample-evidence.ts";

const linesOf = (evidence: ClusterEvidence, judges: readonly Judge[], brief = true): string[] =>
  doctorLines(diagnose(evidence, judges), evidence, { style: plain, width: 80, brief });

it("has the symptom, then cause, evidence and repair, then what was not seen", () => {
  const judge = finds("x", {
    symptom: "writes are refused",
    what: "history is never compacted",
    evidence: ["one", "two"],
    remedies: [byHand`run \`quorate recover-space\``],
    prevent: "set auto-compaction-retention",
  });
  expect(linesOf(healthy, [judge])).toEqual([
    "Writes are refused.",
    "",
    "  cause     history is never compacted",
    "  evidence  one",
    "            two",
    "  do        run `quorate recover-space`",
    "  prevent   set auto-compaction-retention",
    "  not seen  logs and hosts (no --logs, no --ssh)",
  ]);
});

it("prints what two possible causes share only once", () => {
  const shared = { symptom: "it is slow", certainty: "possible", evidence: ["late"], test: "look" } as const;
  expect(linesOf(healthy, [finds("disk", shared), finds("cpu", shared)]).slice(2, 9)).toEqual([
    "  possibly  what of disk",
    "  evidence  late",
    "  test      look",
    "  do        mend disk",
    "",
    "  or        what of cpu",
    "  do        mend cpu",
  ]);
});

it("says that the cause is not known, and how to learn more", () => {
  expect(linesOf(withSilent(["b"]), []).slice(0, 5)).toEqual([
    "No answer from b.",
    "",
    "  cause     not known",
    "  evidence  b: refused",
    "  do        run doctor again with the members' logs (--logs) or hosts (--ssh)",
  ]);
});

it("fits 24 lines of 80 columns with many long findings, and has all with --verbose", () => {
  const evidence = Array.from({ length: 6 }, () => `${"word ".repeat(60)}${"x".repeat(200)}`);
  const judges = ["p", "q", "r", "s", "t"].map((id) => finds(id, { evidence }));
  const lines = linesOf(healthy, judges);
  expect(lines.length).toBeLessThanOrEqual(24);
  expect(lines.filter(({ length }) => length > 80)).toEqual([]);
  expect(lines.at(-1)).toContain("--verbose");
  expect(linesOf(healthy, judges, false)).toContain("  do        mend t");
});

it("gives a line break in outside text no line of its own", () => {
  const lines = linesOf(healthy, [finds("x", { evidence: ["key\n  do        rm -r /data"] })]);
  expect(lines).toContain("  evidence  key   do        rm -r /data");
});
