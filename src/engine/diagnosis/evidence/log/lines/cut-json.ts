/** Reads what is left of a JSON line that a pager, a terminal or a person has cut, at either end or in the middle. */
import { jsonIn } from "../../../../../base/files/json.ts";

const mostExamined = 16_000;
const pair = /"([\w -]{1,40})": ?(?:"((?:[^"\\]|\\.)*)(?:(")|\\?$)|(\[[^\]]*\])|([\w.+-]+))/g;
/** The start of any other value, such as a path or an ID, would be taken for the whole. */
const tellingInPart = ["msg", "error", "panic", "stacktrace"];
/** less and nano mark the place of the cut. */
const cutMark = /(?:[>$…]|\.{3})$/;
/** Anything else before the first whole field may be a part of a key or a value. */
const leadingWords = /^"?([a-z]*(?:[;:,]? [a-zA-Z()-]+)+)"[,}]/;

/** @returns the fields, with `msg`; undefined when too little is left to tell what the line says */
export function fieldsOfCutJson(line: string): Record<string, unknown> | undefined {
  const text = line.slice(0, mostExamined).replace(cutMark, "");
  const pairs = [...text.matchAll(pair)].flatMap((found): [string, unknown][] => {
    const [whole, name = "", string, closingQuote, list, word = ""] = found;
    const isCut = (closingQuote ?? list) === undefined && found.index + whole.length === text.length;
    if (isCut && !tellingInPart.includes(name)) return [];
    return [[name, string === undefined ? jsonIn(list ?? word) : (jsonIn(`"${string}"`) ?? string)]];
  });
  // Of two lines that have run into each other, the first counts.
  const fields: Record<string, unknown> = Object.fromEntries(pairs.reverse());
  const { level, caller, error, msg } = fields;
  if (typeof msg === "string") return fields;
  const rest = restOfMessage(text, level);
  const isTelling = rest !== undefined || typeof error === "string" || (level !== undefined && caller !== undefined);
  return isTelling || level === "fatal" ? { ...fields, msg: rest ?? "" } : undefined;
}

/** `systemctl status` keeps the start and the end of a long line. */
function restOfMessage(text: string, level: unknown): string | undefined {
  const gap = /\.{3}|…/.exec(text);
  if (gap === null) return leadingWords.exec(text.slice(0, 300))?.[1];
  const end = text.slice(gap.index + gap[0].length, gap.index + 300);
  return level === "fatal" || level === "panic" ? /^[^"\\]+/.exec(end)?.[0] : leadingWords.exec(end)?.[1];
}
