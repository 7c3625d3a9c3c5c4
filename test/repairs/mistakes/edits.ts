/** Makes exactly the edits that doctor prints, from its words alone. Pure. */
import { unquoted, wordPattern } from "../../harness/advice/commands.ts";
import type { Files } from "./spoil.ts";

const word = `(${wordPattern})`;
const line = String.raw`line (\d+) of (\S+?)`;

function once(text: string, old: string, by: string): string[] {
  const parts = text.split(old);
  if (parts.length !== 2) throw new Error(`the line has ${JSON.stringify(old)} ${parts.length - 1} times`);
  return [parts.join(by)];
}

const character = (hex: string): string => String.fromCodePoint(Number.parseInt(hex, 16));

/** The first two groups are the line and the file. */
const ofLines: readonly (readonly [string, (text: string, first: string, second: string) => string[]])[] = [
  [`delete ${line}`, () => []],
  [`in ${line}, delete each character U\\+(\\w+)`, (text, hex) => [text.replaceAll(character(hex), "")]],
  [
    `in ${line}, replace each character U\\+(\\w+) with ${word}`,
    (text, hex, by) => [text.replaceAll(character(hex), by)],
  ],
  [`in ${line}, delete ${word}`, (text, old) => once(text, old, "")],
  [`in ${line}, replace ${word} with ${word}`, once],
  [`at the end of ${line}, add ${word}`, (text, added) => [text + added]],
  [`before ${line}, add the line ${word}`, (text, added) => [added, text]],
  [`indent ${line} by exactly (\\d+) spaces`, (text, spaces) => [" ".repeat(Number(spaces)) + text.trimStart()]],
  [`delete the white space at the end of ${line}`, (text) => [text.trimEnd()]],
];

/** @returns undefined for a step that is no edit which a person could make without guessing */
export function afterStep(files: Files, step: string): Files | undefined {
  const text = step.replace(/^on the host of \S+, /, "");
  for (const [pattern, change] of ofLines) {
    const [, number, path = "", first = "", second = ""] = new RegExp(`^${pattern}$`).exec(text) ?? [];
    if (number === undefined) continue;
    const lines = files[path]?.split("\n") ?? [];
    const old = lines[Number(number) - 1];
    if (old === undefined) throw new Error(`there is no line ${number} of ${path}`);
    const changed = lines.toSpliced(Number(number) - 1, 1, ...change(old, unquoted(first), unquoted(second)));
    return { ...files, [path]: changed.join("\n") };
  }
  return afterChangeOfSettings(files, text);
}

/** Advice that names no line, as from a log alone. */
function afterChangeOfSettings(files: Files, text: string): Files | undefined {
  const [, verb, list = ""] = /^in the settings of .*, (remove|set) ((?:ETCD_|--).*)$/.exec(text) ?? [];
  if (verb === undefined) return undefined;
  const changed = (content: string, item: string): string => {
    const [name = "", value] = item.split(/=(.*)/);
    const variable = name.replace(/^--/, "ETCD_").toUpperCase().replaceAll("-", "_");
    if (value !== undefined) return content.replace(new RegExp(`((?:${name}|${variable})=)[^\\s"]+`), `$1${value}`);
    const written = name.startsWith("--")
      ? String.raw` ${name}=(?:\\"[^"]*"|[^\s"]*)`
      : `^(?:Environment=)?${name}=.*\n`;
    return content.replace(new RegExp(written, "m"), "");
  };
  const items = list.split(/, | and /);
  return Object.fromEntries(Object.entries(files).map(([path, content]) => [path, items.reduce(changed, content)]));
}
