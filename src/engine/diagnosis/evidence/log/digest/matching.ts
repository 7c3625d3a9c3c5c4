/** Finds the patterns that apply to a line. Most lines match none, so one search rules them all out. */
import { everyPattern } from "../every-pattern.ts";
import type { LogLine, LogPattern } from "../pattern.ts";
import { harmlessTexts } from "../patterns/warnings.ts";

const anyText = new RegExp(everyPattern.flatMap(({ texts }) => texts.map(RegExp.escape)).join("|"));
const none: readonly LogPattern[] = [];

/** The messages of JSON lines repeat. */
const remembered = new Map<string, readonly LogPattern[]>();
const mostRemembered = 2000;

function patternsOf(text: string): readonly LogPattern[] {
  if (!anyText.test(text)) return none;
  const known = remembered.get(text);
  if (known !== undefined) return known;
  const found = everyPattern.filter(({ texts }) => texts.some((one) => text.includes(one)));
  if (remembered.size >= mostRemembered) remembered.clear();
  if (text.length <= 200) remembered.set(Buffer.from(text).toString(), found);
  return found;
}

const byLevel: ReadonlyMap<string, readonly LogPattern[]> = new Map(
  everyPattern
    .flatMap(({ levels = [] }) => levels)
    .map((level) => [level, everyPattern.filter(({ levels }) => levels?.includes(level))]),
);

/** @returns them in the order of their list */
export function patternsFor({ level, message, fields }: LogLine): readonly LogPattern[] {
  const { error } = fields;
  const ofMessage = patternsOf(message);
  const ofError = typeof error === "string" ? patternsOf(error) : none;
  const ofLevel = byLevel.get(level) ?? none;
  if (ofError.length + ofLevel.length === 0) return ofMessage;
  const all = new Set([...ofMessage, ...ofError, ...ofLevel]);
  return [...all].sort((a, b) => everyPattern.indexOf(a) - everyPattern.indexOf(b));
}

const knownTexts = [...new Set([...everyPattern.flatMap(({ texts }) => texts), ...harmlessTexts])];
const leastLeft = 12;

/** Completes a text that breaks off inside a known one, unless it may go on in different ways. */
function completedText(text: string): string {
  const last = text.slice(-leastLeft);
  if (last.length < leastLeft) return text;
  const rests = knownTexts.flatMap((known) => {
    const end = known.indexOf(last) + leastLeft;
    return end >= leastLeft && text.endsWith(known.slice(0, end)) ? [known.slice(end)] : [];
  });
  const [shortest = ""] = rests.sort((a, b) => a.length - b.length);
  return rests.every((rest) => rest.startsWith(shortest)) ? text + shortest : text;
}

/** The line as it was most likely written. */
export function completed(line: LogLine): LogLine {
  const { error } = line.fields;
  if (typeof error !== "string") return { ...line, message: completedText(line.message) };
  return { ...line, fields: { ...line.fields, error: completedText(error) } };
}
