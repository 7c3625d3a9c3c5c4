/** The changes of a line's form that may mend a slip. Each is only a guess, until it has been tried. Pure. */
import { distance, nearest } from "../../../../cluster-file/text/nearest.ts";
import { withoutStrays } from "./clean-values.ts";
import type { Line } from "./in-memory.ts";
import { changeOf, replacing, type Change } from "./line-edits.ts";
import type { NextStart } from "./next-start.ts";
import { continues, directivesIn } from "./syntax-mistakes.ts";
import { bare, isComment, isPublic, type Written } from "./written.ts";

export function syntaxChanges(next: NextStart): Change[] {
  const lines = next.lines.flat().filter((line) => !isComment(line));
  return [
    ...lines.flatMap(plainCharacters),
    ...next.written.flatMap(spellings),
    ...next.lines.flatMap(continuations),
    ...next.written.flatMap(quotes),
    // Two quotes that have lost their partners pair up, and to mend one of them breaks the line.
    next.written.flatMap((written) => quotes(written)[2] ?? []),
    ...lines.flatMap((line) => [...closings(line), ...spaces(line), ...directives(line, next)]),
    ...next.written.flatMap((written) => [...strays(written), ...references(written, next)]),
    ...next.lines.flatMap(indents),
    ...lines.flatMap(junk),
    ...lines.flatMap(junkBefore),
  ];
}

/** What a word processor or a web page leaves in a pasted text. */
const plainFor: readonly (readonly [RegExp, readonly string[]])[] = [
  [/[“”„]/g, ['"']],
  [/[‘’]/g, ["'"]],
  [/[\u2010-\u2015\u2212]/g, ["--", "-"]],
  [/[\u00a0\u2000-\u200a\u3000]/g, [" ", ""]],
  [/[\p{Cf}`]/gu, [""]],
];

function plainCharacters(line: Line): Change[] {
  return plainFor.flatMap(([odd, plain]) => {
    const codePoints = [...new Set(line.text.match(odd))].map((character) => character.codePointAt(0) ?? 0);
    return plain.map((text) =>
      codePoints.flatMap((codePoint) => changeOf(line, { kind: "replace-character", codePoint, text })),
    );
  });
}

/** The name, what stands before it, and what stands between it and its value. */
function spellings({ line, form, name, value, spelling }: Written): Change[] {
  if (spelling === undefined) return [];
  const between = line.text.slice(name.end, value.start);
  const changes = [replacing(line, name.start, name.end, spelling)];
  if (form === "key" && value.text !== "" && between !== ": ") {
    const first = /^\S/.exec(value.text)?.[0] ?? "";
    changes.push(replacing(line, name.start, value.start + first.length, `${spelling}: ${first}`));
  }
  if (form === "key" && value.text === "" && between.trim() !== ":")
    changes.push(changeOf(line, { kind: "append", text: ":" }));
  if (form === "variable" && between.trim() !== "=")
    changes.push(replacing(line, name.start, value.start + 1, `${spelling}=${value.text.slice(0, 1)}`));
  const exported = line.form === "variables" ? line.text.search(/export\s/) : -1;
  if (exported >= 0 && exported < name.start) changes.push(replacing(line, exported, name.end, spelling));
  return changes;
}

function continuations(all: readonly Line[]): Change[] {
  const lines = all.filter((line) => !isComment(line));
  if (lines[0]?.form !== "unit" && lines[0]?.form !== "script") return [];
  const changes = lines.flatMap((line, index): Change[] => {
    const after = lines[index + 1];
    const isFlagNext = /^\s*\W{0,2}-[\w-]/.test(after?.text ?? "");
    const [ending] = /\\[\\\W]*\w?$/.exec(line.text.trimEnd()) ?? [];
    const endOf = (text: string): Change =>
      replacing(line, line.text.lastIndexOf(ending ?? ""), line.text.trimEnd().length, text);
    if (/\\\s+$/.test(line.text)) return [changeOf(line, { kind: "trim" })];
    if (continues(line)) return isFlagNext ? [] : [endOf("")];
    if (line.text.trim() === "") return isFlagNext ? [changeOf(line, { kind: "delete-line" })] : [];
    if (!isFlagNext) return [];
    return [...(ending === undefined ? [] : [endOf("\\")]), changeOf(line, { kind: "append", text: " \\" })];
  });
  // A pasted text has the same fault in every line, and to mend one of them gains nothing.
  return [...changes, changes.flat(), ...secondStarts(all)];
}

function secondStarts(lines: readonly Line[]): Change[] {
  const starts = directivesIn(lines).filter(({ name }) => name === "ExecStart");
  const [line] = starts.at(-1)?.lines ?? [];
  return line === undefined ? [] : [changeOf(line, { kind: "add-line-before", text: "ExecStart=" })];
}

/** A quote is put back where its partner is, or that one goes. */
function quotes(written: Written): Change[] {
  const { line, name, value } = written;
  const [word = ""] =
    line.form === "unit" || line.form === "script" ? (/^\S*/.exec(line.text.slice(value.start)) ?? []) : [value.text];
  const [, opening = "", text = "", closing = ""] = /^(\\?["']|\\)?(.*?)(\\?["']+|\\)?$/.exec(word) ?? [];
  if (opening === closing && !/["']/.test(text)) return [];
  const lead = line.text.slice(name.start, value.start);
  if (!isPublic(written)) return opening === "" ? [replacing(line, name.start, value.start, lead + closing)] : [];
  const end = value.start + word.length;
  const inner = text.replaceAll(/\\?["']/g, "");
  const meant = [opening, closing, ""].map((quote) => `${quote}${inner}${quote}`);
  // The last quote may close a string around the whole command.
  const withOuter = closing.endsWith('"') ? meant.map((one) => `${one}"`) : [];
  return [...meant, ...withOuter].map((one) => replacing(line, name.start, end, lead + one));
}

function closings(line: Line): Change[] {
  if (line.form === "manifest" || line.text.trim() === "" || continues(line)) return [];
  const isOdd = (quote: string): boolean => line.text.split(quote).length % 2 === 0;
  const isLastOfCommand = line.form === "unit" && /^(?:\s|ExecStart)/.test(line.text);
  return ['"', "'"]
    .filter((quote) => isOdd(quote) || isLastOfCommand)
    .map((text) => changeOf(line, { kind: "append", text }));
}

function spaces(line: Line): Change[] {
  if (line.form === "configuration") return [];
  const slips: readonly (readonly [RegExp, string])[] = [
    [/(--[\w-]+)(?: +=|= ) *(?=[^\s\\-])(.)/g, "$1=$2"],
    [/(?<!\S)(--?) +(-?[a-z][\w-]+)/g, "$1$2"],
    [/(\d,) +([\w.-]+)/g, "$1$2"],
    [/(--[\w-]+) +(true|false)\b/g, "$1=$2"],
    [/(\w)(--[a-z][\w-]+)/g, "$1 $2"],
    [/(-c) +(?!["'])(\S+?[=/])/g, '$1 "$2'],
  ];
  return slips.flatMap(([slip, meant]) =>
    [...line.text.matchAll(slip)]
      .filter(([text]) => !/pass|secret|discovery/i.test(text))
      .map(({ 0: text, index }) => replacing(line, index, index + text.length, text.replace(slip, meant))),
  );
}

const knownDirectives: readonly string[] = ["ExecStart", "Environment", "EnvironmentFile", "WorkingDirectory"];

function directives(line: Line, { files }: NextStart): Change[] {
  const [, name = "", value = ""] = line.form === "unit" ? (/^\s*([^\s=]+)=-?(.*)$/.exec(line.text) ?? []) : [];
  const meant = name.startsWith("ExecSt") && name.length > 9 ? undefined : nearest(name, knownDirectives);
  if (name.length < 8 || meant === undefined) return [];
  const start = line.text.indexOf(name);
  const end = line.text.length;
  const near = files.filter(({ path, form }) => form === "variables" && distance(path, value) <= 2);
  return [
    replacing(line, start, start + name.length, meant),
    ...(meant === "EnvironmentFile" ? near : []).map(({ path }) => replacing(line, end - value.length, end, path)),
  ];
}

function strays(written: Written): Change[] {
  const { line, name, value } = written;
  const clean = withoutStrays(value.text);
  if (!isPublic(written) || clean === bare(value.text) || clean === "") return [];
  const quote = /^\\?["']/.exec(value.text)?.[0] ?? "";
  const lead = line.text.slice(name.start, value.start);
  return [replacing(line, name.start, value.end, `${lead}${quote}${clean}${quote}`)];
}

/** A reference to a variable that is not set, where one with nearly that name is. */
function references({ line, value }: Written, { written }: NextStart): Change[] {
  const defined = written.filter(({ form }) => form === "variable").map(({ name }) => name.text);
  return [...value.text.matchAll(/(?<=\$\{?)\w+/g)].flatMap(({ 0: name, index }) =>
    defined
      .filter((one) => !defined.includes(name) && distance(one, name) <= 2)
      .map((one) => replacing(line, value.start + index, value.start + index + name.length, one)),
  );
}

/** As the line before it or after it, or as a key at the top. */
function indents(all: readonly Line[]): Change[] {
  const lines = all.filter((line) => !isComment(line) && line.text.trim() !== "");
  if (lines[0]?.form !== "configuration" && lines[0]?.form !== "manifest") return [];
  const indentOf = (line: Line | undefined): string => /^\s*/.exec(line?.text ?? "")?.[0] ?? "";
  return lines.flatMap((line, index) => {
    const before = indentOf(lines[index - 1]);
    const own = indentOf(line);
    const after = indentOf(lines[index + 1]);
    if (own === before && own === after) return [];
    const opens = lines[index - 1]?.text.endsWith(":") === true;
    const widths = new Set([before.length, after.length, 0, ...(opens ? [before.length + 2] : [])]);
    return [...widths]
      .filter((width) => " ".repeat(width) !== own)
      .map((width) => changeOf(line, { kind: "indent", spaces: width }));
  });
}

/** Such as the keys that were meant for an editor. */
const junk = (line: Line): Change[] =>
  /^\s*[^\s=[\]-]{1,4}\s*$/.test(line.text) && line.form !== "script" ? [changeOf(line, { kind: "delete-line" })] : [];

/** A key that was pressed at the start of an indented line. */
function junkBefore(line: Line): Change[] {
  const [whole, indent = "", name = ""] = /^[^\s#-]( +)(-*[\w-]+)/.exec(line.text) ?? [];
  if (whole === undefined) return [];
  return [[...replacing(line, 0, whole.length, name), ...changeOf(line, { kind: "indent", spaces: indent.length })]];
}
