/** What keeps systemd, kubelet or etcd from reading a member's files. Pure. */
import { withLineFeeds } from "../../../../base/files/user-text.ts";
import { syntaxErrorIn, yamlIn } from "../../../../base/files/yaml.ts";
import { configurationFault } from "../../configuration-file.ts";
import { isSwitch } from "../../flags.ts";
import { settingKind } from "../../../../cluster-file/flags/kinds.ts";
import type { Line } from "./in-memory.ts";
import type { NextStart } from "./next-start.ts";
import { isNumeric } from "./refused-value.ts";
import type { Mistake } from "./tried.ts";
import { isComment, sections, type Written } from "./written.ts";

export const placeOf = (line: Line | undefined): Mistake["at"] =>
  line?.number === undefined ? undefined : { path: line.path, line: line.number };

const syntax = (line: Line | undefined, what: string): Mistake => ({
  kind: "syntax",
  what,
  flags: [],
  at: placeOf(line),
});

export function syntaxMistakes(next: NextStart): Mistake[] {
  const ofUnit = next.lines.filter((lines) => lines[0]?.form === "unit").flatMap(directivesIn);
  return [...unitMistakes(ofUnit), ...missingFile(next, ofUnit), ...yamlMistakes(next), ...openQuotes(next)];
}

export interface Directive {
  readonly name: string;
  readonly value: string;
  readonly lines: readonly Line[];
}

/** A doubled backslash is an escaped one, and one before white space is none at the end. */
export const continues = ({ text }: Line): boolean => text.replaceAll("\\\\", "").endsWith("\\");

export function directivesIn(lines: readonly Line[]): Directive[] {
  const groups: Line[][] = [];
  let isOpen = false;
  for (const line of lines.filter((one) => !isComment(one))) {
    if (isOpen) groups.at(-1)?.push(line);
    else groups.push([line]);
    isOpen = continues(line);
  }
  return groups.map((own) => {
    const text = own.map((line) => (continues(line) ? line.text.slice(0, -1) : line.text)).join(" ");
    const [, name = "", value = ""] = /^\s*(\w+)\s*=\s*(.*)$/s.exec(text) ?? [];
    return { name, value: value.trim(), lines: own };
  });
}

const hasOpenQuote = (text: string): boolean => /["']/.test(text.replace(/\\.|"(?:[^"\\]|\\.)*"|'[^']*'/gs, ""));

function unitMistakes(directives: readonly Directive[]): Mistake[] {
  if (directives.length === 0) return [];
  const starts = directives.filter(({ name }) => name === "ExecStart");
  const [first, second] = starts.slice(starts.findLastIndex(({ value }) => value === "") + 1);
  if (first === undefined) return [syntax(undefined, "the unit has no ExecStart")];
  const isOneShot = directives.findLast(({ name }) => name === "Type")?.value === "oneshot";
  if (second !== undefined && !isOneShot) return [syntax(second.lines[0], "the unit has a second ExecStart")];
  const odd = first.lines.findLast(({ text }) => hasOpenQuote(text));
  if (hasOpenQuote(first.value)) return [syntax(odd, "a quote in ExecStart has no partner")];
  const last = first.lines.at(-1);
  return /\\\s+$/.test(last?.text ?? "") ? [syntax(last, "white space follows a backslash in ExecStart")] : [];
}

function missingFile({ missingFile: path }: NextStart, directives: readonly Directive[]): Mistake[] {
  if (path === undefined) return [];
  const line = directives.find(({ name, value }) => name === "EnvironmentFile" && value === path)?.lines[0];
  return [{ ...syntax(line, `the EnvironmentFile ${path} cannot be read`), kind: "host" }];
}

/** systemd reads on until the next quote, and the variables in between are lost. */
function openQuotes({ lines }: NextStart): Mistake[] {
  return lines
    .flat()
    .filter(({ form, text }) => form === "variables" && /^\s*ETCD_\w+=(?:"[^"]*|'[^']*)(?<![\\,])$/.test(text))
    .filter((line) => /^\s*(?:\w+=|#|$)/.test(lineAfter(lines, line)))
    .map((line) => ({
      ...syntax(line, "a quote is not closed, so the value goes on in the next lines"),
      kind: "ignored",
    }));
}

function lineAfter(files: NextStart["lines"], line: Line): string {
  const lines = files.find((some) => some.includes(line)) ?? [];
  return lines[lines.indexOf(line) + 1]?.text ?? "";
}

function yamlMistakes(next: NextStart): Mistake[] {
  const { files, lines, configuration } = next;
  return files.flatMap((file, index): Mistake[] => {
    if (file.form !== "manifest" && file !== configuration) return [];
    const fault = file.form === "manifest" ? syntaxErrorIn(file.text) : configurationFault(file.path, file.text);
    if (fault !== undefined) return [syntax(lines[index]?.[(fault.line ?? 1) - 1], "the file is not valid YAML")];
    return file.form === "manifest" ? [] : mistypedKeys(next, file.text);
  });
}

export type YamlType = "number" | "boolean" | "string";

/** @returns undefined for a key that also takes a list or a mapping, or whose type is not known */
export function yamlTypeOf(flag: string): YamlType | undefined {
  if (isSwitch(flag)) return "boolean";
  if (isNumeric(flag) || settingKind(flag) === "duration") return "number";
  return /-(?:urls|dir|file)$|^(?:name$|initial-cluster|auto-compaction)/.test(flag) ? "string" : undefined;
}

/** etcd converts no type: `name: 5` and `snapshot-count: "5"` both end it. */
function mistypedKeys({ written, configuration }: NextStart, text: string): Mistake[] {
  const top = mappingIn(yamlIn(withLineFeeds(text), { schema: "yaml-1.1" }));
  const valueOf = ({ line, name, flag = "" }: Written): unknown => {
    const section = sections[flag.startsWith("peer-") ? 1 : 0] ?? "";
    return /^\s/.test(line.text) ? mappingIn(top[section])[name.text] : top[name.text];
  };
  const keys = written.filter(
    ({ line, name, spelling }) => line.path === configuration?.path && name.text === spelling,
  );
  return keys.flatMap((key): Mistake[] => {
    const { flag = "", line } = key;
    const value = valueOf(key) ?? undefined;
    const type = yamlTypeOf(flag);
    const isLast = keys.findLast((other) => other.flag === flag) === key;
    // Newer versions also take a duration with its unit.
    const mayBeText = settingKind(flag) === "duration" && typeof value === "string";
    if (value === undefined || type === undefined || typeof value === type || !isLast || mayBeText) return [];
    return [{ kind: "value", what: `${key.name.text} takes a ${type} in YAML`, flags: [flag], at: placeOf(line) }];
  });
}

const mappingIn = (value: unknown): Readonly<Record<string, unknown>> =>
  typeof value === "object" && value !== null ? Object.fromEntries(Object.entries(value)) : {};
