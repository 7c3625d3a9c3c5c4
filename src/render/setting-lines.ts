/** The settings that a plan changes, once for all members that have the same old and new value. */
import { settingKind } from "../cluster-file/flags/kinds.ts";
import { hidden } from "../engine/observe/overrides.ts";
import type { SettingChange, SettingChanges } from "../engine/plan/plan.ts";
import type { TextLayout } from "./error-text.ts";
import { size } from "./size.ts";
import { hanging } from "./wrap.ts";

const indent = " ".repeat(5);

/** @param everyone the cluster's members; a change of all of them names none */
export function settingLines(
  { changed, unknown }: SettingChanges,
  everyone: readonly string[],
  { style, width }: TextLayout,
): string[] {
  const lines = [...new Set(changed.map(({ name }) => name))].flatMap((name) => {
    const changes = changed.filter((change) => change.name === name);
    const label = style.bold(labelOf(name));
    const common = changes.find(({ members }) => everyone.every((member) => members.includes(member)));
    if (common !== undefined) return hanging(`${indent}  `, `${label}: ${valuesText(common)}`, width).map(outdentFirst);
    const ofMembers = changes.flatMap((change) =>
      hanging(`${indent}    `, `on ${style.cyan(change.members.join(", "))}: ${valuesText(change)}`, width).map(
        outdentFirst,
      ),
    );
    return [`${indent}${label}:`, ...ofMembers];
  });
  const notice = `The present settings of ${unknown.join(", ")} are unknown, so the changes there cannot be listed.`;
  return [
    `   ${style.bold("Settings that change:")}`,
    ...lines,
    ...(unknown.length > 0 ? hanging(indent, notice, width) : []),
  ];
}

/** The rest of a long line is indented further than its beginning. */
const outdentFirst = (line: string, index: number): string => (index === 0 ? line.slice(2) : line);

/** A flag has the name that it has in the cluster file. */
export function labelOf(name: string): string {
  if (name.startsWith("--")) return name.slice(2);
  return name.startsWith("$") ? `the variable ${name.slice(1)}` : `${name} of the unit`;
}

export function valuesText({ name, from, to }: SettingChange): string {
  if (from === hidden && to === hidden) return "another value (not shown, since it may be a secret)";
  return `${valueText(name, from)} → ${valueText(name, to)}`;
}

/** etcd takes bare numbers, which the cluster file writes with units. */
function valueText(name: string, value: string | null): string {
  if (value === null) return "not set";
  if (value === "") return "empty";
  const kind = name.startsWith("--") && /^\d+$/.test(value) ? settingKind(name.slice(2)) : undefined;
  if (kind === "milliseconds") return `${value} ms`;
  return kind === "bytes" && Number(value) >= 1024 ? `${value} (${size(Number(value))})` : value;
}
