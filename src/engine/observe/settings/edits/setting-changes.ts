/** The changes of settings that may mend a mistake: another value or name, one setting less, or one more. Pure. */
import { everyFlag, variableOf } from "../../../../cluster-file/flags/lines.ts";
import { canonicalFlagOf, replacedFlagOf, spellingIn } from "../../../../cluster-file/flags/renamed.ts";
import { tlsKeys } from "../../../../cluster-file/flags/tls-keys.ts";
import type { Line } from "./in-memory.ts";
import { changeOf, replacing, type Change } from "./line-edits.ts";
import { writtenAs, type Aim } from "./mistakes.ts";
import type { NextStart } from "./next-start.ts";
import { continues, yamlTypeOf } from "./syntax-mistakes.ts";
import type { Mistake } from "./tried.ts";
import { wantedValues } from "./wanted-values.ts";
import { bare, isComment, isPublic, sections, type Written } from "./written.ts";

export function settingChanges(mistake: Mistake, next: NextStart, aim: Aim): Change[] {
  const { kind, word, flags } = mistake;
  if (word !== undefined) return kind === "name" ? ofUnknownFlag(word, next, aim) : ofStrayWord(word, next);
  return flags.flatMap((flag) => {
    const own = next.written.filter((one) => one.flag === flag && one.name.text === one.spelling).toReversed();
    // A flag that repeats its variable would be empty without it.
    const flagsFirst = own.toSorted((a, b) => Number(b.form === "flag") - Number(a.form === "flag"));
    const repeated = (own.length > 1 ? flagsFirst : []).map((one) => deleting(one, next));
    if (kind === "conflict") return repeated;
    const values = own.flatMap((one) =>
      wantedValues(flag, one.value.text, next, aim).map((value) => setting(one, value)),
    );
    const unset =
      flag in next.settings ? [] : wantedValues(flag, "", next, aim).map((value) => adding(flag, value, next));
    const retyped = own.filter(({ form }) => form === "key").map((one) => setting(one, bare(one.value.text)));
    const dropped = isDispensable(flag, aim) ? [own.flatMap((one) => deleting(one, next))] : [];
    return [...repeated, ...retyped, ...values, ...unset, ...dropped];
  });
}

/** The member has done without it, and it protects nothing. */
function isDispensable(flag: string, { good, directories }: Aim): boolean {
  if (flag === "wal-dir") return directories !== undefined && directories.wal === undefined;
  // etcd reports its listeners, wherever they come from.
  if (flag === "listen-metrics-urls" && good?.settings["listen-client-urls"]) return !(flag in good.settings);
  return good?.hasAllFlags === true && !good.given.includes(flag) && !/-file$|auth|tls/.test(flag);
}

/** A misspelt name is among the changes of syntax. This is for a flag of another version, or of none. */
function ofUnknownFlag(word: string, next: NextStart, { trial: { version = "" } }: Aim): Change[] {
  const written = writtenAs(next, word);
  if (written === undefined) return [];
  const { line, name, value, flag } = written;
  const given = name.text.replace(/^-+/, "");
  if (!everyFlag.includes(given) && flag !== undefined) return [];
  const canonical = canonicalFlagOf(given);
  const spelt = spellingIn(version, canonical);
  const text = word.includes("=") || value.text !== "" ? bare(value.text) : "true";
  const successor = replacedFlagOf(given, text);
  const renamed = (to: string): Change => (to in next.settings ? [] : replacing(line, name.start, name.end, `--${to}`));
  const restated = (to: string, toValue: string): Change =>
    to in next.settings ? [] : replacing(line, name.start, Math.max(name.end, value.end), `--${to}=${toValue}`);
  if (spelt === "feature-gates" && "gate" in canonical)
    return [restated(spelt, `${canonical.gate}=${text}`), deleting(written, next)];
  if (spelt !== undefined) return [renamed(spelt), deleting(written, next)];
  return [...(successor === undefined ? [] : [restated(successor.name, successor.value)]), deleting(written, next)];
}

/** Only a few characters may go. A longer word may be a setting that has lost its form, or a secret. */
function ofStrayWord(word: string, next: NextStart): Change[] {
  const lines = next.lines.flat().filter((line) => !isComment(line) && line.form !== "configuration");
  return lines.flatMap((line) => {
    const comment = word.startsWith("#") ? /(?<=\s)#.*?(?=\s*\\?$)/.exec(line.text) : null;
    if (comment !== null) return [replacing(line, comment.index, comment.index + comment[0].length, "")];
    const words = [...line.text.matchAll(/\S+/g)];
    return words.flatMap(({ 0: text, index }, at): Change[] => {
      if (text !== word || word.length > 3) return [];
      const before = words[at - 1];
      const after = words[at + 1];
      // The word alone may be a part of others, so it is told by its neighbour.
      const lead = /^-[\w-]*/.exec(after?.[0] ?? "")?.[0];
      return [
        replacing(line, index, index + text.length, ""),
        after && lead ? replacing(line, index, after.index + lead.length, lead) : [],
        before ? replacing(line, before.index + before[0].length - 1, index + text.length, before[0].slice(-1)) : [],
      ];
    });
  });
}

function valueText({ form, flag = "" }: Pick<Written, "form" | "flag">, value: string, quote = ""): string {
  if (form !== "key") return `${quote}${value}${quote}`;
  if (yamlTypeOf(flag) !== "string") return value;
  const own = quote || (/^(?:[\d.]+|true|false|yes|no)$/i.test(value) ? '"' : "");
  return `${own}${value}${own}`;
}

function setting(written: Written, value: string): Change {
  const { line, name, form } = written;
  if (!isPublic(written) || /[\s"'\\$%]/.test(value)) return [];
  const quote = /^(\\?["']).*\1$/.exec(written.value.text)?.[1];
  const lead = line.text.slice(name.start, written.value.start);
  const between = lead !== name.text ? "" : form === "key" ? ": " : "=";
  return replacing(line, name.start, written.value.end, `${lead}${between}${valueText(written, value, quote)}`);
}

/** What a line has besides its only setting; undefined when it has more. */
function frameOf({ line, name, value }: Written): { readonly before: string; readonly after: string } | undefined {
  const before = line.text.slice(0, name.start);
  const after = line.text.slice(Math.max(name.end, value.end));
  const isAlone = /^\s*(?:- +|export +|Environment=)?(["']?)\0\1\s*(?:\\|#.*)?$/.test(`${before}\0${after}`);
  return isAlone ? { before, after } : undefined;
}

function deleting(written: Written, { lines }: NextStart): Change {
  const { line, name, value } = written;
  if (frameOf(written) === undefined)
    return isPublic(written) || (written.flag === undefined && !/pass|secret|token/i.test(name.text))
      ? replacing(line, name.start, value.text === "" ? name.end : value.end, "")
      : [];
  const own = lines.find((some) => some.includes(line))?.filter((one) => !isComment(one)) ?? [];
  const before: Line | undefined = own[own.indexOf(line) - 1];
  const isLast = line.form !== "variables" && before !== undefined && continues(before) && !continues(line);
  const ending = isLast ? replacing(before, before.text.length - 1, before.text.length, "") : [];
  return isLast && ending.length === 0 ? [] : [...changeOf(line, { kind: "delete-line" }), ...ending];
}

/** It is written as another setting is that reaches etcd. */
function adding(flag: string, value: string, next: NextStart): Change {
  const key = flag.replace(/^peer-/, "");
  const isAlike = (other = ""): boolean =>
    tlsKeys.includes(other.replace(/^peer-/, "")) === tlsKeys.includes(key) &&
    (!tlsKeys.includes(key) || other.startsWith("peer-") === (key !== flag));
  const forms = { "command line": "flag", environment: "variable", "configuration file": "key", log: undefined };
  const models = next.written.filter(({ form, flag: other = "", name, spelling, line }) => {
    const isInForce = name.text === spelling && forms[next.start?.flags[other]?.source ?? "log"] === form;
    return isInForce && line.number !== undefined && (form !== "key" || isAlike(other));
  });
  const model = models.find((one) => frameOf(one) !== undefined) ?? models[0];
  if (/[\s"'\\$%]/.test(value)) return [];
  if (model === undefined)
    return next.configuration ? addingToSection(flag, value, next) : addingToCommand(flag, value, next);
  const { form, line, name } = model;
  const text = valueText({ form, flag }, value);
  const written = {
    flag: `--${flag}=${text}`,
    variable: `${variableOf(flag)}=${text}`,
    key: `${tlsKeys.includes(key) ? key : flag}: ${text}`,
  }[form];
  const frame = frameOf(model);
  if (frame === undefined) return replacing(line, name.start, name.end, `${written} ${name.text}`);
  const quote = /["']$/.exec(frame.before)?.[0] ?? "";
  const goesOn = form === "flag" && line.form !== "manifest" ? " \\" : "";
  return changeOf(line, { kind: "add-line-before", text: `${frame.before}${written}${quote}${goesOn}` });
}

function addingToSection(flag: string, value: string, { written, lines }: NextStart): Change {
  const key = flag.replace(/^peer-/, "");
  const heading = written.find((one) => one.flag === sections[key === flag ? 0 : 1])?.line;
  const after = lines.flat().find(({ path, number }) => path === heading?.path && number === (heading.number ?? 0) + 1);
  if (after === undefined || !tlsKeys.includes(key)) return [];
  return changeOf(after, { kind: "add-line-before", text: `  ${key}: ${valueText({ form: "key", flag }, value)}` });
}

function addingToCommand(flag: string, value: string, { lines }: NextStart): Change {
  const pattern = /(?<=^\s*ExecStart=.*)[^\s="']*(?:\/etcd|\.sh)(?=["\s]|$)/;
  const line = lines.flat().findLast(({ form, text }) => form === "unit" && pattern.test(text));
  const program = pattern.exec(line?.text ?? "");
  if (line === undefined || program === null) return [];
  return replacing(line, program.index, program.index + program[0].length, `${program[0]} --${flag}=${value}`);
}
