/** A systemd unit with its drop-ins → the command that it starts. Pure; see systemd.syntax(7), systemd.service(5). */
import { environmentFileOf } from "./environment-file.ts";

const reader: unique symbol = Symbol("the version of systemd");

/** The [Service] section with drop-ins applied: values by key, in order. An empty value clears those before it. */
export interface ServiceSection {
  readonly [key: string]: readonly string[];
  readonly [reader]?: number;
}

/** The section on a host with this version of systemd, which decides how its environment files are read. */
export const onSystemd = (section: ServiceSection, version: number | undefined): ServiceSection =>
  version === undefined ? section : { ...section, [reader]: version };

export interface Started {
  /** Words of the command line with variables replaced. Empty: the unit starts nothing. */
  readonly arguments: readonly string[];
  readonly environment: Variables;
  /** Variables that the command line refers to. */
  readonly used: readonly string[];
  /** Variables that the command line refers to and that are not set. */
  readonly unset: readonly string[];
}

/**
 * @param files text of the unit file, then of its drop-ins in the order of systemd
 * @param specifiers values by letter, such as `p` for `%p`; unknown specifiers stay unchanged
 */
export function serviceSection(
  files: readonly string[],
  specifiers: Readonly<Record<string, string>> = {},
): ServiceSection {
  const values: Record<string, string[]> = {};
  for (const text of files) {
    let section = "";
    for (const line of logicalLines(text)) {
      const heading = /^\[(.+)\]$/.exec(line);
      if (heading !== null) section = heading[1] ?? "";
      const assignment = section === "Service" ? /^([A-Za-z]+)\s*=\s*(.*)$/.exec(line) : null;
      if (assignment === null) continue;
      const [, key = "", written = ""] = assignment;
      const value = specified(written, specifiers);
      values[key] = value === "" ? [] : [...(values[key] ?? []), value];
    }
  }
  return values;
}

/** The specifiers that follow from the name of a unit. @param unit without .service */
export function specifiersOf(unit: string): Record<string, string> {
  const [prefix = unit, instance = ""] = unit.split("@");
  return { p: prefix, i: instance, N: unit, n: `${unit}.service` };
}

/** Paths of environment files in order, without the dash that marks an optional file. */
export const environmentFilesOf = (section: ServiceSection): string[] =>
  (section["EnvironmentFile"] ?? []).map((path) => path.replace(/^-/, "")).filter((path) => path.startsWith("/"));

/**
 * What systemd would start now. Environment files override Environment=, and later files override earlier ones.
 * @param textOf content of a file on the host
 */
export function startedBy(section: ServiceSection, textOf: (path: string) => string | undefined): Started {
  const lines = section["Environment"] ?? [];
  const own = lines.flatMap((line) => splitWords(line)).flatMap(assignmentOf);
  const files = environmentFilesOf(section).flatMap((path) =>
    Object.entries(environmentFileOf(textOf(path) ?? "", section[reader])),
  );
  const environment = Object.fromEntries([...own, ...files]);
  const command = (section["ExecStart"] ?? []).at(-1) ?? "";
  const { words, expands } = commandLineOf(command);
  const used = [...command.matchAll(/\$\{?([A-Za-z_]\w*)/g)].map(([, name = ""]) => name);
  const unset = new Set<string>();
  const [executable, ...rest] = words;
  const filled = expands ? rest.flatMap((word) => expanded(word, environment, (name) => unset.add(name))) : rest;
  return { arguments: executable === undefined ? [] : [executable, ...filled], environment, used, unset: [...unset] };
}

/** Applies the signs before the executable: `@` gives it a name, `:` keeps variables as text, and `|` runs a shell. */
function commandLineOf(command: string): { readonly words: readonly string[]; readonly expands: boolean } {
  const signs = /^[-@:+!|]*/.exec(command)?.[0] ?? "";
  const words = splitWords(command.slice(signs.length));
  if (signs.includes("|")) return { words: ["/bin/sh", "-c", words.join(" ")], expands: false };
  return { words: signs.includes("@") ? words.toSpliced(1, 1) : words, expands: !signs.includes(":") };
}

function assignmentOf(word: string): [string, string][] {
  const at = word.indexOf("=");
  return at > 0 ? [[word.slice(0, at), word.slice(at + 1)]] : [];
}

const specified = (text: string, specifiers: Readonly<Record<string, string>>): string =>
  text.replace(/%(.)/g, (whole, letter: string) => (letter === "%" ? "%" : (specifiers[letter] ?? whole)));

/** Joins a line that ends with a backslash with the next one, and skips comments in between. */
function logicalLines(text: string): string[] {
  const lines: string[] = [];
  let begun: string | undefined;
  for (const raw of text.split(/\r\n?|\n/)) {
    const line = raw.trim();
    if (/^[#;]/.test(line) || (line === "" && begun === undefined)) continue;
    const whole = begun === undefined ? line : `${begun} ${line}`;
    // A doubled backslash is an escaped one, and continues nothing.
    if (line.replaceAll("\\\\", "").endsWith("\\")) begun = whole.slice(0, -1).trimEnd();
    else {
      lines.push(whole);
      begun = undefined;
    }
  }
  return begun === undefined ? lines : [...lines, begun];
}

/** Splits a line of a unit into words and replaces variables, as systemd does. */

export type Variables = Readonly<Record<string, string>>;

const escapes: Readonly<Record<string, string>> = { n: "\n", t: "\t", r: "\r", s: " ", "\\": "\\", '"': '"', "'": "'" };

/** Quotes group words and are removed; an unclosed quote extends to the end of the line. */
export function splitWords(line: string): string[] {
  const words: string[] = [];
  let word: string | undefined;
  let quote: string | undefined;
  for (let index = 0; index < line.length; index += 1) {
    const sign = line[index] as string;
    if (sign === "\\" && index + 1 < line.length) {
      const next = line[(index += 1)] as string;
      word = (word ?? "") + (escapes[next] ?? `\\${next}`);
    } else if (quote !== undefined) {
      if (sign === quote) quote = undefined;
      else word = (word ?? "") + sign;
    } else if (sign === '"' || sign === "'") {
      quote = sign;
      word ??= "";
    } else if (/\s/.test(sign)) {
      if (word !== undefined) words.push(word);
      word = undefined;
    } else word = (word ?? "") + sign;
  }
  return word === undefined ? words : [...words, word];
}

/**
 * Replaces variables in a word (systemd.service(5), "Command lines"): `${NAME}` in place, `$NAME` as a whole word by
 * the words of its value, and `$$` by a dollar sign.
 * @param missing called for a variable that is not set: systemd expands it to nothing
 */
export function expanded(word: string, variables: Variables, missing: (name: string) => void): string[] {
  const alone = /^\$([A-Za-z_]\w*)$/.exec(word)?.[1];
  if (alone !== undefined) {
    if (variables[alone] === undefined) missing(alone);
    return splitWords(variables[alone] ?? "");
  }
  return [
    word.replace(/\$(\$|\{([A-Za-z_]\w*)\})/g, (_, whole: string, name: string | undefined) => {
      if (name === undefined) return whole === "$" ? "$" : whole;
      if (variables[name] === undefined) missing(name);
      return variables[name] ?? "";
    }),
  ];
}
