/** Undoes what pasting does to a log: margins and quotes, wrapped lines, lost line breaks, and indented JSON. */
import { jsonIn } from "../../../../../base/files/json.ts";
import { unwrap } from "./envelope.ts";
import { beginsLine } from "./parse-line.ts";

/** The width of the terminal is taken from so many lines. */
const headLines = 100;
const narrowest = 60;
const mostParts = 400;
const mostHeld = 256 * 1024;

const jsonStart = '{"level"';
const margin = /^(?:\s{0,40}>(?= |>|$)){0,5}\s*(?:`{1,3}(?!`)|\*\*(?=\S))?/;
const fence = /^(?:```|~~~)\w{0,20}$|^[[\]],?$/;

const capnslogTime = String.raw`\d{4}-\d\d-\d\d \d\d:\d\d:\d\d\.\d+ [CEWNID] \| `;
const syslogTime = String.raw`[A-Z][a-z]{2} [ \d]?\d \d\d:\d\d:\d\d \S{1,255} \S{1,255}: `;

/** A line that begins in one of these ways may have others of its kind behind it. */
const lostBreaks: readonly (readonly [first: RegExp, between: RegExp])[] = [
  [new RegExp(`^${capnslogTime}`), new RegExp(` (?=${capnslogTime})`)],
  [new RegExp(`^${syslogTime}`), new RegExp(` (?=${syslogTime})`)],
  [/^\[?\{"level"/, /(?<=\}),? ?(?=\{"level":)/],
  // As Ansible and other tools print the output of a command.
  [/\\n/, new RegExp(String.raw`\\n(?=\{\\"level|${capnslogTime}|${syslogTime})`)],
];

export class Paste {
  private head: string[] | undefined = [];
  /** Set when the text was wrapped at this column. */
  private width: number | undefined;
  /** The lines so far of one that is wrapped, or of an indented record. */
  private parts: string[] = [];
  private held = 0;
  private isRecord = false;
  private readonly emit: (line: string) => void;

  constructor(emit: (line: string) => void) {
    this.emit = emit;
  }

  add(line: string): void {
    if (!line.includes("\r")) return this.addText(line);
    for (const text of line.replace(/\r{1,9}$/, "").split("\r")) this.addText(text);
  }

  private addText(line: string): void {
    const text = withoutFrame(line);
    if (this.head === undefined) this.take(text);
    else if (this.head.push(text) >= headLines) this.takeHead();
  }

  finish(): void {
    this.takeHead();
    this.flush();
  }

  private takeHead(): void {
    const { head } = this;
    if (head === undefined) return;
    this.head = undefined;
    const longest = Math.max(0, ...head.map(({ length }) => length));
    const wrapped = head.filter((line, index) => line.length === longest && !beginsLine(bare(head[index + 1] ?? "")));
    if (longest >= narrowest && wrapped.length >= 2) this.width = longest;
    for (const line of head) this.take(line);
  }

  private take(text: string): void {
    if (this.parts.length === 0 && isWhole(text)) return this.emit(text);
    if (this.parts.length > 0 && !this.continues(text)) this.flush();
    if (this.parts.length === 0) this.isRecord = bare(text).trimEnd() === "{";
    this.parts.push(text);
    this.held += text.length;
    if (!this.goesOn(text) || this.parts.length >= mostParts || this.held > mostHeld) this.flush();
  }

  private continues(text: string): boolean {
    return this.isRecord ? !text.includes(jsonStart) : !beginsLine(bare(text));
  }

  private goesOn(last: string): boolean {
    const [first = ""] = this.parts;
    if (this.isRecord) return !/^\},?\s*$/.test(last.slice(first.indexOf("{")));
    return this.fillsWidth(last) || (first.includes(jsonStart) && !last.trimEnd().endsWith("}"));
  }

  /** A space in the last column is often lost. */
  private fillsWidth({ length }: string): boolean {
    return this.width !== undefined && (length === this.width || length === this.width - 1);
  }

  private flush(): void {
    const { parts } = this;
    this.parts = [];
    this.held = 0;
    const whole = parts.length < 2 ? undefined : this.joined(parts);
    for (const text of whole === undefined ? parts : [whole]) for (const line of linesIn(text)) this.emit(line);
  }

  /** @returns undefined when the parts were no one line after all */
  private joined(parts: readonly string[]): string | undefined {
    if (this.isRecord) return oneRecord(parts.map(bare).join("").replace(/,\s*$/, ""));
    const [first = ""] = parts;
    if (this.fillsWidth(first)) return unwrapped(parts, this.width ?? 0);
    const line = unwrapped(parts, Math.max(...parts.slice(0, -1).map(({ length }) => length)));
    return jsonIn(line.slice(line.indexOf(jsonStart))) === undefined ? undefined : line;
  }
}

function unwrapped(parts: readonly string[], width: number): string {
  const isBetweenWords = parts.slice(0, -1).some(({ length }) => length < width - 1);
  if (isBetweenWords) return parts.map((part) => bare(part).trimEnd()).join(" ");
  const left = margin.exec(parts[0] ?? "")?.[0] ?? "";
  return parts.map((part) => part.padEnd(width).slice(part.startsWith(left) ? left.length : 0)).join("");
}

/** k9s and other programs for a terminal draw a frame around a log. */
function withoutFrame(line: string): string {
  const text = line.startsWith("│") ? line.slice(1).trimStart() : line;
  return text.endsWith("│") ? text.slice(0, -1).trimEnd() : text;
}

const isWhole = (text: string): boolean =>
  text.startsWith(jsonStart) && text.endsWith("}") && !text.includes(jsonStart, 1);

const bare = (text: string): string => text.replace(margin, "");

function oneRecord(text: string): string | undefined {
  const record = jsonIn(text) as { readonly level?: unknown } | undefined;
  if (record === undefined) return undefined;
  const line = JSON.stringify(record);
  return record.level !== undefined || unwrap(line).body !== line ? line : undefined;
}

function linesIn(pasted: string): string[] {
  if (fence.test(pasted.trim())) return [];
  const text = unquoted(bare(pasted));
  const [, between] = lostBreaks.find(([first]) => first.test(text)) ?? [];
  return between === undefined ? [text] : text.split(between);
}

/** Forums bend or encode quotes, a spreadsheet doubles them, and a list of lines in JSON escapes them. */
function unquoted(text: string): string {
  if (text.includes("&quot;") && !text.includes('"')) return text.replaceAll("&quot;", '"');
  if (text.includes("{“level”") || (text.includes("“") && !text.includes('"'))) return text.replaceAll(/[“”]/g, '"');
  if (text.includes('{""level""')) return text.replaceAll('""', '"');
  const inList = text.startsWith('"') ? jsonIn(text.trimEnd().replace(/,$/, "")) : undefined;
  if (typeof inList === "string") return inList;
  return text.endsWith("`") || text.endsWith("**") ? text.replace(/(?:`{1,3}|\*\*)$/, "") : text;
}
