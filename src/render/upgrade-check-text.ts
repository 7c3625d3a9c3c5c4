/** The answer of `upgrade --check`. */
import { count } from "../base/errors/count.ts";
import { openingOf } from "../base/errors/instructions.ts";
import type { CheckedMember, UpgradeCheck, UpgradeFinding } from "../engine/upgrade/check.ts";
import type { TextLayout } from "./error-text.ts";
import { hanging } from "./wrap.ts";

const trialTexts: Readonly<Record<CheckedMember["trial"], string>> = {
  started: "preflight check passed",
  failed: "preflight check failed",
  "left-out": "no preflight check",
};

export function upgradeCheckLines(check: UpgradeCheck, { style, width }: TextLayout): string[] {
  const block = (label: string, findings: readonly UpgradeFinding[]): string[][] =>
    findings.map((finding) => findingLines(label, finding, width));
  const sign = { ready: style.green("✓"), blocked: style.red("✗"), "not-fully-checked": style.yellow("!") };
  const blocks = [
    [`Checked the upgrade to etcd ${check.to}`, ...check.members.flatMap((member) => memberLines(member, width))],
    ...block(style.red("obstacle  "), check.obstacles),
    ...block(style.yellow("warning   "), check.warnings),
    ...block(style.cyan("not seen  "), check.unseen),
    hanging(`${sign[check.verdict]} `, `${verdictText(check)} Nothing was changed.`, width),
  ];
  return blocks.flatMap((lines, index) => (index === 0 ? lines : ["", ...lines]));
}

function memberLines({ name, version, read, trial }: CheckedMember, width: number): string[] {
  const title = version === undefined ? name : `${name} (${version})`;
  return hanging("  ", `${title}: read ${read.join(", ") || "nothing"}; ${trialTexts[trial]}`, width, 4);
}

function findingLines(label: string, { members, what, steps }: UpgradeFinding, width: number): string[] {
  const indent = " ".repeat(10);
  const who = members.length === 0 ? "" : `${members.join(", ")}: `;
  const stepLines = steps.flatMap((step, index) => {
    const opening = openingOf(step);
    const text = opening === "" ? step.text : `${opening}, ${step.text}`;
    return hanging(steps.length === 1 ? `${indent}To do: ` : `${indent}${index + 1}. `, text, width);
  });
  return [...hanging(label, `${who}${what}`, width), ...stepLines];
}

function verdictText({ verdict, obstacles, to }: UpgradeCheck): string {
  if (verdict === "ready") return `Ready for etcd ${to}.`;
  if (verdict === "not-fully-checked") return "Not fully checked: what was seen has no obstacle.";
  return `Blocked by ${count(obstacles.length, "obstacle")}. Follow the steps in this order, and check again.`;
}
