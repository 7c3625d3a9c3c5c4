/** A problem that several members have is printed once. */
import type { Problem } from "../engine/plan/plan.ts";

type Part = "message" | "expected" | "found" | "next";

/** The problems of one code and severity become one, in the place of the first. */
export function joinedProblems(problems: readonly Problem[]): Problem[] {
  const groups = Map.groupBy(problems, ({ code, severity, member }, index) =>
    member === undefined ? index : `${code} ${severity}`,
  );
  return [...groups.values()].flatMap((group) => {
    const [first] = group;
    const members = new Set(group.map(({ member }) => member));
    // A missing step stands for that of the catalogue, which cannot be listed beside the others.
    const stepsFit = new Set(group.map(({ next }) => next === undefined)).size === 1;
    if (first === undefined || members.size < 2 || !stepsFit) return group;
    return {
      ...first,
      member: [...members].join(", "),
      message: joinedPart(group, "message") ?? "",
      expected: joinedPart(group, "expected"),
      found: joinedPart(group, "found"),
      next: joinedPart(group, "next"),
    };
  });
}

/** A text that all have stands once. Otherwise each has a line, which names its members. */
function joinedPart(group: readonly Problem[], part: Part): string | undefined {
  const byText = Map.groupBy(group, (problem) => problem[part]);
  if (byText.size === 1) return group[0]?.[part];
  const lines = [...byText].flatMap(([text, having]) => {
    if (text === undefined) return [];
    const members = [...new Set(having.map(({ member = "" }) => member))];
    const words = text.split(/[^\w.@-]+/);
    return members.every((name) => words.includes(name)) ? text : `${members.join(", ")}: ${text}`;
  });
  return lines.join("\n");
}
