/** Makes of a line a short text that may leave the machine: without requests, names of keys, values or secrets. */
import type { LogLine } from "../pattern.ts";

const mostCharacters = 400;
const mostExamined = 4000;

/** In the order in which they apply. The later ones cut all that follows, so they also cover lines that are cut. */
const removals: readonly (readonly [RegExp, string])[] = [
  [/^([^"]{0,200}?\brequest )?.*" (with re(?:sult|sponse) "|took too long)/s, "$1… $2"],
  [/\bdetail:.*(\(duration: )/s, "… $1"],
  [/\b(request "|request content = |detail:|range_begin:|range_end:|keyIndex ).*/s, "$1…"],
  [/\b(key|range_end|value|val|path|password|hashedPassword|token|simple_token):\\*["'].*/is, "$1:…"],
  [/\b(auth token:|deleting token|JWT token:?) (?!for\b)\S+/g, "$1 …"],
  [/(Key not found|Key already exists|Compare failed|Not a file|Not a directory) \(.*/s, "$1"],
  [/((?:password|passwd|secret|token)\w{0,20}=)\S+/gi, "$1…"],
  [/(--[\w-]{0,40}(?:password|token|user)[= ])\S+/g, "$1…"],
  [/\bK10[\da-f]{20,}\S*/g, "…"],
  [/(:\/\/)[^\s/@]{1,200}@/g, "$1"],
];

export function harmless(text: string): string {
  let kept = text;
  // The middle of a long line is a request, and its end says how long that took.
  if (kept.length > mostExamined) kept = `${kept.slice(0, mostExamined / 2)}…${endOfRequest(kept)}`;
  for (const [pattern, replacement] of removals) kept = kept.replace(pattern, replacement);
  return shortened(kept.replace(/[\p{Cc}\p{Cf}]+/gu, " ").trim());
}

const endOfRequest = (text: string): string =>
  /" (?:with re(?:sult|sponse) "[^"]*" )?took [^"]*$/.exec(text.slice(-300))?.[0] ?? "";

/** The result is a copy: a part of a string would keep the whole line in memory. */
export function shortened(text: string): string {
  const short = text.length > mostCharacters ? `${text.slice(0, mostCharacters - 1)}…` : text;
  return Buffer.from(short).toString();
}

/** Such as "slow fdatasync (took 1.2s)". Of the fields, it has only those that never contain a key. */
export function readable({ message, fields, isCut }: LogLine): string {
  const text = (name: string): string => (typeof fields[name] === "string" ? fields[name] : "");
  const took = text("took") || text("time spent") || text("duration") || text("exceeded-duration");
  const about = text("error") || text("signal");
  const said = message === "" && isCut === true ? `(cut) ${text("caller")}` : message;
  return harmless(`${said}${took === "" ? "" : ` (took ${took})`}${about === "" ? "" : `: ${about}`}`);
}
