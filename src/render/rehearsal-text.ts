/** What a rehearsal has found. */
import type { Problem } from "../engine/plan/plan.ts";
import { count } from "../base/errors/count.ts";
import type { Rehearsal } from "../adapters/records/rehearsal.ts";
import { problemLines, type TextLayout } from "./error-text.ts";
import { joinedProblems } from "./joined-problems.ts";
import { fitted, hanging } from "./wrap.ts";

export function titleOf({ repair, subject, cluster }: Rehearsal): string {
  if (repair === "rebuild") return `rebuild of ${subject ?? `a member of ${cluster}`}`;
  if (repair === "restore" && subject?.endsWith(` of ${cluster}`) === true) return `restore of ${subject}`;
  return `${repair === "restore" ? "restore" : "recovery"} of ${cluster}${subject ? ` from ${subject}` : ""}`;
}

export function rehearsalLines(rehearsal: Rehearsal, layout: TextLayout): string[] {
  const { tried, untried, warnings, obstacles } = rehearsal;
  const { style, width } = layout;
  const rows = (label: string, texts: readonly string[]): string[] =>
    texts.flatMap((text, index) => hanging(`  ${style.dim((index === 0 ? label : "").padEnd(11))}- `, text, width));
  const triedTexts = tried.map(({ what, members }) =>
    members.length === 0 ? what : `${what} (${members.join(", ")})`,
  );
  const blocks = [
    [
      ...fitted([`Rehearsed the ${titleOf(rehearsal)}`], width),
      ...rows("tried", triedTexts),
      ...rows("not tried", untried),
    ],
    ...blocksOf(warnings, "warn", layout),
    ...blocksOf(obstacles, "refuse", layout),
    hanging(rehearsal.wouldWork ? `${style.green("✓")} ` : `${style.red("✗")} `, verdictOf(rehearsal), width),
  ];
  return blocks.flatMap((block, index) => (index === 0 ? block : ["", ...block]));
}

function verdictOf({ wouldWork, isInconclusive, outageSeconds = 0, obstacles, repair }: Rehearsal): string {
  const unchanged = "Nothing was changed.";
  if (isInconclusive === true)
    return `It is not fully tried: only a real start shows what the script does. ${unchanged}`;
  if (!wouldWork) return `It would not work: ${count(obstacles.length, "obstacle")}. ${unchanged}`;
  if (outageSeconds === 0) return `It would work, without an outage. ${unchanged}`;
  const outage =
    repair === "recover"
      ? `and take about ${outageSeconds} s until the first write`
      : `with an outage of about ${outageSeconds} s`;
  return `It would work, ${outage}. ${unchanged}`;
}

const blocksOf = (
  problems: readonly Omit<Problem, "severity">[],
  severity: Problem["severity"],
  layout: TextLayout,
): string[][] =>
  joinedProblems(problems.map((problem) => ({ ...problem, severity }))).map((one) => problemLines(one, layout));
