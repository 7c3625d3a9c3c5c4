/** Expands the words of a shell command, as far as the script and its variables decide them. Pure. */
import type { Assignment, ParameterExpansionPart, ParsedScript, Word, WordPart } from "unbash";
import { unknown } from "../flags.ts";
import { isKnown, limited, variableIn, type ShellState } from "./state.ts";

export interface Expanding {
  readonly state: ShellState;
  /** Traces a command substitution. @returns what it prints */
  outputOf(script: ParsedScript): string;
  /** Is called for `${NAME:=VALUE}`. */
  assign(name: string, value: string): void;
}

export const textOf = ({ parts, value }: Word, expanding: Expanding): string =>
  limited(parts?.map((part) => textOfPart(part, expanding)).join("") ?? value);

/** The elements of an array are kept as one text, with spaces between them. */
export function valueOf({ name, text, value }: Assignment, expanding: Expanding): string {
  const earlier = text.startsWith(`${name}+=`) ? (variableIn(expanding.state, name) ?? "") : "";
  if (value.type === "Word") return earlier + textOf(value, expanding);
  return [earlier, ...value.elements.map((word) => textOf(word, expanding))].join(" ").trim();
}

/** The shell splits a word at the spaces that an expansion without quotes has brought. */
export function fieldsOf(word: Word, expanding: Expanding): readonly string[] {
  if (/^"\$(?:@|\{@\})"$/.test(word.text)) return expanding.state.args;
  const text = textOf(word, expanding);
  const isUnquoted = word.parts?.every(({ type }) => !type.endsWith("Quoted")) === true;
  const isArray = /^"\$\{\w+\[@\]\}"$/.test(word.text);
  return isUnquoted || isArray ? text.split(/\s+/).filter((field) => field !== "") : [text];
}

function textOfPart(part: WordPart, expanding: Expanding): string {
  switch (part.type) {
    case "DoubleQuoted":
    case "LocaleString":
      return part.parts.map((inner) => textOfPart(inner, expanding)).join("");
    case "SimpleExpansion":
      return parameterOf(part.text.slice(1), expanding.state) ?? unknown;
    case "ParameterExpansion":
      return expandParameter(part, expanding);
    case "CommandExpansion":
      return part.script === undefined ? unknown : expanding.outputOf(part.script);
    case "ProcessSubstitution":
      if (part.script !== undefined) expanding.outputOf(part.script);
      return unknown;
    default:
      return "value" in part ? part.value : unknown;
  }
}

/** @returns undefined for a variable that nothing is known to set. An image may still do so */
function parameterOf(name: string, state: ShellState): string | undefined {
  const { args } = state;
  if (name === "@" || name === "*") return args.join(" ");
  if (name === "#") return args.every(isKnown) ? String(args.length) : unknown;
  if (/^[1-9]\d*$/.test(name)) return args[Number(name) - 1] ?? (args.every(isKnown) ? "" : unknown);
  return variableIn(state, name);
}

function expandParameter(part: ParameterExpansionPart, expanding: Expanding): string {
  const { parameter, prefix, index, operation } = part;
  if (prefix !== undefined || !["@", "*", undefined].includes(index?.text)) return unknown;
  const value = parameterOf(parameter, expanding.state);
  if (operation === undefined) return value ?? unknown;
  if (operation.type === "Remove")
    return withoutMatch(value ?? unknown, operation.operator, textOf(operation.operand, expanding));
  if (operation.type !== "Default" || value === unknown) return unknown;
  const { operator, operand } = operation;
  const isUnset = value === undefined || (value === "" && operator.startsWith(":"));
  if (operator.endsWith("+")) return isUnset ? "" : textOf(operand, expanding);
  if (!isUnset || operator.endsWith("?")) return value ?? unknown;
  const usual = textOf(operand, expanding);
  if (operator.endsWith("=")) expanding.assign(parameter, usual);
  return usual;
}

function withoutMatch(value: string, operator: "#" | "##" | "%" | "%%", pattern: string): string {
  if (matches(value, pattern) === undefined) return unknown;
  const lengths = Array.from({ length: value.length + 1 }, (_, length) => length);
  const isPrefix = operator.startsWith("#");
  const partOf = (length: number): string => (isPrefix ? value.slice(0, length) : value.slice(value.length - length));
  const inTurn = operator.length === 1 ? lengths : lengths.toReversed();
  const length = inTurn.find((one) => matches(partOf(one), pattern)) ?? 0;
  return isPrefix ? value.slice(length) : value.slice(0, value.length - length);
}

/** These limits keep the time of a match small. */
const mostStars = 2;
const longestMatched = 300;

/** @returns whether the shell's pattern matches the whole text; undefined when that is not known */
export function matches(text: string, pattern: string): boolean | undefined {
  const isSmall = text.length <= longestMatched && pattern.split("*").length <= mostStars + 1;
  const hasOtherSet = pattern.replaceAll(characterSet, "").includes("[");
  if (!isKnown(text + pattern) || !isSmall || hasOtherSet) return undefined;
  const source = pattern.replaceAll(new RegExp(`${characterSet.source}|\\W`, "g"), (token) => {
    if (token.length > 1) return token.replace("[!", "[^");
    return wildcards.get(token) ?? `\\${token}`;
  });
  return new RegExp(`^${source}$`, "s").test(text);
}

const characterSet = /\[[!^]?(?:0-9|a-z|A-Z|\w)+\]/g;
const wildcards: ReadonlyMap<string, string> = new Map([
  ["*", ".*"],
  ["?", "."],
]);
