/** Where an owner's files have etcd's settings, also those that are misspelt or that no start would get. Pure. */
import { everyFlag, variableOf } from "../../../../cluster-file/flags/lines.ts";
import { tlsKeys } from "../../../../cluster-file/flags/tls-keys.ts";
import { nearest } from "../../../../cluster-file/text/nearest.ts";
import { byText } from "../../by-text.ts";
import type { Line } from "./in-memory.ts";

/** The columns of a line, from 0 and without the end. */
export interface Span {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

export interface Written {
  readonly line: Line;
  readonly form: "flag" | "variable" | "key";
  /** With its dashes. */
  readonly name: Span;
  /** With its quotes. It is empty where there is none. */
  readonly value: Span;
  /** The flag that it sets, or that its name is nearest to; undefined when it is none of etcd's. */
  readonly flag: string | undefined;
  /** The right spelling of `name`. */
  readonly spelling: string | undefined;
}

export const sections: readonly string[] = ["client-transport-security", "peer-transport-security"];

export const isComment = ({ text, form }: Line): boolean =>
  (form === "unit" || form === "variables" ? /^\s*[#;]/ : /^\s*#/).test(text);

/** @param lines of one file */
export function writtenIn(lines: readonly Line[]): Written[] {
  const active = lines.filter((line) => !isComment(line));
  if (lines[0]?.form === "configuration") return keysIn(active);
  return active.flatMap((line) => {
    const variable = line.form === "variables" ? variableIn(line) : undefined;
    if (variable === undefined) return wordsIn(line, 0);
    return variable.flag === undefined ? [variable, ...wordsIn(line, variable.value.start)] : [variable];
  });
}

/** Without one pair of quotes around it. */
export const bare = (text: string): string => /^(\\?["'])(.*)\1$/.exec(text)?.[2] ?? text;

const spanAt = (start: number, text: string): Span => ({ start, end: start + text.length, text });

/** Stray characters at its ends do not count. A short name is near to too many words. */
function nearestName(name: string, known: readonly string[]): string | undefined {
  const core = name.replace(/^[^a-z]+|[^a-z\d]+$/gi, "");
  return core.length < 3 ? undefined : nearest(core, known);
}

const flagNear = byText((name): string | undefined => nearestName(name, everyFlag));

/** Other programs have variables that begin like etcd's, such as `ETCDCTL_CERT_FILE`. */
function flagOfVariable(name: string): string | undefined {
  const [, prefix = "", rest = ""] = /^\W*([a-z]+)[_-](.+)$/i.exec(name) ?? [];
  return /^.?[etcd]{3,5}$/i.test(prefix) ? flagNear(rest) : undefined;
}

function variableAt(line: Line, name: Span, value: Span): Written {
  const flag = flagOfVariable(name.text);
  return { line, form: "variable", name, value, flag, spelling: flag && variableOf(flag) };
}

function variableIn(line: Line): Written | undefined {
  const found = /^(\s*(?:export\s+)?)([^\s=:]+)(\s*[=:]\s*|\s+)(.*?)\s*$/.exec(line.text);
  if (found === null) return undefined;
  const [, before = "", name = "", between = "", value = ""] = found;
  return variableAt(line, spanAt(before.length, name), spanAt(before.length + name.length + between.length, value));
}

/** A quote without its partner ends a value, since it may close the string of a shell around the command. */
const valuePattern = String.raw`(?:\\"[^\s"]*\\"|"[^\s"]*"|'[^\s']*'|\\(?!["\s]|\\*\s*$)|[^\s"'\\])*`;
const wordPattern = new RegExp(String.raw`([^\s="'\\]+)(?:(=|[ \t]+(?=[^\s=-]))(${valuePattern}))?`, "g");

function wordsIn(line: Line, from: number): Written[] {
  const directive = line.form === "unit" ? /^\s*[A-Z][a-z]\w*\s*=/.exec(line.text)?.[0] : undefined;
  const written: Written[] = [];
  wordPattern.lastIndex = directive?.length ?? from;
  for (let found = wordPattern.exec(line.text); found !== null; found = wordPattern.exec(line.text)) {
    const [, text = "", between = "", valueText = ""] = found;
    const name = spanAt(found.index, text);
    const value = spanAt(name.end + between.length, valueText);
    const isFlag = /^\W?-+[a-z]/i.test(text) || (between === "=" && /^\W*[a-z]/.test(text));
    if (isFlag) {
      const flag = flagNear(text);
      written.push({ line, form: "flag", name, value, flag, spelling: flag && spellingOfFlag(text, flag) });
    } else if (between === "=") written.push(variableAt(line, name, value));
    // What follows the option of another program may be a setting of its own.
    if (between !== "=" && (!isFlag || written.at(-1)?.flag === undefined)) wordPattern.lastIndex = name.end;
  }
  return written;
}

const spellingOfFlag = (text: string, flag: string): string => (text === `-${flag}` ? text : `--${flag}`);

const topKeys: readonly string[] = [...everyFlag, ...sections];

function keysIn(lines: readonly Line[]): Written[] {
  let section: string | undefined;
  return lines.flatMap((line): Written[] => {
    const found = /^(\s*)([^\s=:]+)(\s*[=:]+\s*|\s+|$)(.*?)(?:\s+#.*|\s*)$/.exec(line.text);
    if (found === null || found[2] === "-") return [];
    const [, indent = "", text = "", between = "", value = ""] = found;
    const top = nearestName(text, topKeys);
    const inner = section === undefined || (indent === "" && top === text) ? undefined : nearestName(text, tlsKeys);
    const isInner = inner !== undefined || (section !== undefined && tlsKeys.includes(text));
    const spelling = isInner ? (inner ?? text) : top;
    const flag = isInner && section?.startsWith("peer") === true ? `peer-${spelling}` : spelling;
    if (!isInner && (indent === "" || sections.includes(top ?? ""))) section = sections.find((one) => one === top);
    const name = spanAt(indent.length, text);
    return [{ line, form: "key", name, value: spanAt(name.end + between.length, value), flag, spelling }];
  });
}

/** Its value may be printed. */
export const isPublic = ({ flag, name, value }: Written): boolean =>
  flag !== undefined &&
  !/password|secret|^discovery(?:-token|-user)?$/i.test(flag) &&
  !/pass|secret/i.test(name.text) &&
  !value.text.includes("@");
