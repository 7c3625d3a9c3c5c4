/** Advice as text: what was found, why it matters, and what to do. */
import { count } from "../base/errors/count.ts";
import type { Advice } from "../engine/diagnosis/advice/advice.ts";
import type { TextLayout } from "./error-text.ts";
import { hanging } from "./wrap.ts";

const words: Readonly<Record<Advice["severity"], string>> = { critical: "critical", warn: "warning", note: "note" };

/** One block per piece of advice: the members and what was found, then indented why, what to do and the source. */
export function adviceLines(all: readonly Advice[], { style, width }: TextLayout): string[] {
  if (all.length === 0) return [style.green("no problems found")];
  const paint = { critical: style.red, warn: style.yellow, note: style.cyan };
  const indent = " ".repeat(10);
  const blocks = together(all).map(({ advice, members }) => {
    const who = members.length === 0 ? "" : `${members.join(", ")}: `;
    const severity = paint[advice.severity](words[advice.severity].padEnd(indent.length));
    const below = [`${advice.why}.`, `To do: ${advice.do}.`, style.dim(`${advice.id}; ${advice.source}`)];
    return [
      ...hanging(severity, style.bold(`${who}${advice.what}`), width),
      ...below.flatMap((text) => hanging(indent, text, width)),
    ];
  });
  return [...blocks.flatMap((block) => [...block, ""]), summary(all)];
}

/** The same advice for several members is printed once. */
function together(all: readonly Advice[]): { advice: Omit<Advice, "member">; members: string[] }[] {
  const groups = new Map<string, { advice: Omit<Advice, "member">; members: string[] }>();
  for (const { member, ...advice } of all) {
    const key = JSON.stringify(advice);
    const group = groups.get(key) ?? { advice, members: [] };
    if (member !== undefined) group.members.push(member);
    groups.set(key, group);
  }
  return [...groups.values()];
}

function summary(all: readonly Advice[]): string {
  const of = (severity: Advice["severity"]): number => all.filter((one) => one.severity === severity).length;
  return [`${of("critical")} critical`, count(of("warn"), "warning"), count(of("note"), "note")].join(", ");
}
