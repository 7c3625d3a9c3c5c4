/** The fields of an object that have changed, below the line of its key. */
import { isList, isObject, stringifyJson, type Json } from "../data/kubernetes/json.ts";
import type { FieldChange, ObjectChanges } from "../data/kubernetes/object-changes.ts";
import { unifiedDiff } from "./diff.ts";
import type { TextLayout } from "./error-text.ts";
import { escapeActing } from "./printable.ts";
import { hanging, wrapAnywhere } from "./wrap.ts";

const indent = "    ";

export function fieldLines({ fields, problem }: ObjectChanges, layout: TextLayout): string[] {
  const lines = fields.flatMap((field) => changeLines(field, layout));
  return problem === undefined ? lines : [...lines, ...hanging(`${indent}! `, problem, layout.width)];
}

function changeLines({ path, before, after }: FieldChange, { width, style }: TextLayout): string[] {
  const name = `${indent}${escapeActing(path).replaceAll("\n", "\\n")}:`;
  const word = (value: Json | undefined): string => (value === undefined ? "(none)" : stringifyJson(value));
  const values = escapeActing(`${word(before)} -> ${word(after)}`);
  if (name.length + 1 + values.length <= width) return [`${name} ${values}`];
  if (2 * indent.length + values.length <= width) return [name, `${indent}${indent}${values}`];
  const block = (value: Json | undefined): string =>
    typeof value === "string" ? value : value === undefined ? "" : stringifyJson(value, 2);
  const colour = (line: string): string =>
    line.startsWith("+") ? style.green(line) : line.startsWith("-") ? style.red(line) : line;
  const lines = unifiedDiff(block(before), block(after))
    .slice(1)
    .flatMap((line) => wrapAnywhere(escapeActing(line), width - 2 * indent.length));
  return [name, ...lines.map((line) => `${indent}${indent}${colour(line)}`)];
}

export const changesJson = ({ fields, problem }: ObjectChanges): object => ({
  fields: fields.map(({ path, before, after }) => ({ path, before: plain(before), after: plain(after) })),
  problem: problem ?? null,
});

/** Integers above 2^53 become strings, as everywhere in `--json`. */
function plain(value: Json | undefined): unknown {
  if (typeof value === "bigint") return String(value);
  if (isList(value)) return value.map(plain);
  return isObject(value) ? Object.fromEntries(Object.entries(value).map(([name, one]) => [name, plain(one)])) : value;
}
