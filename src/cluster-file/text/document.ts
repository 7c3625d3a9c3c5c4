/** Text of a cluster file → YAML nodes with positions. Numbers stay text, so 3.10 does not become 3.1. */
import {
  CST,
  Lexer,
  LineCounter,
  type Document,
  type YAMLError,
  isAlias,
  isMap,
  isScalar,
  isSeq,
  type Node,
} from "yaml";
import { parseYaml } from "../../base/files/yaml.ts";
import { adviceWord } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { encodingOf, withLineFeeds } from "../../base/files/user-text.ts";
import { quoted, type Problem, type YamlPath } from "../problem.ts";
import { demandText, largestFile, tooLarge } from "./named-file.ts";
import { at, keyText } from "./positions.ts";
import { aliasTargets, duplicateKeys } from "./references.ts";
import { oddSpaceAdvice } from "./spelling.ts";

/** A wrong file can have thousands of problems, and nobody reads more than these. */
export const mostProblems = 100;

export interface ClusterDocument {
  readonly document: Document;
  readonly lines: LineCounter;
}

/** Only UTF-8: backups, journals and exports keep copies of this text. @throws QuorateError E_SPEC_ENCODING */
export function decodeText(bytes: Uint8Array, file: string): string {
  const text = demandText(bytes, file, "E_SPEC_ENCODING");
  if (encodingOf(bytes) === "utf-8") return text;
  throw new QuorateError("E_SPEC_ENCODING", "the file is UTF-16 text", {
    where: file,
    expected: "UTF-8",
    next: `convert it: iconv -f UTF-16 -t UTF-8 ${adviceWord(file)} > NEW.yaml`,
  });
}

/** @returns the document, or its YAML errors. Accepts a byte order mark, CRLF and CR. */
export function readDocument(written: string, file: string): ClusterDocument | QuorateError[] {
  if (Buffer.byteLength(written) > largestFile) return [tooLarge(file, Buffer.byteLength(written))];
  const text = withLineFeeds(written);
  if (hasTooManyValues(text))
    return [new QuorateError("E_SPEC_TOO_LARGE", `the file has more than ${mostValues} values`, { where: file })];
  const lines = new LineCounter();
  const document = parseYaml(text, {
    schema: "failsafe",
    lineCounter: lines,
    prettyErrors: false,
    uniqueKeys: false,
  });
  const broken = [...document.errors, ...document.warnings];
  const problems = (broken.length > 0 ? telling(broken) : duplicateKeys(document)).slice(0, mostProblems);
  return problems.length > 0 ? problems.map((error) => yamlProblem(error, lines, text, file)) : { document, lines };
}

/** Counts without parsing, which would take seconds for such a file. A value has at most one key. */
function hasTooManyValues(text: string): boolean {
  if (text.length <= 2 * mostValues) return false;
  let scalars = 0;
  for (const token of new Lexer().lex(text)) {
    if (CST.tokenType(token)?.endsWith("scalar") === true) scalars += 1;
    if (scalars > 2 * mostValues) return true;
  }
  return false;
}

/** Drops errors that are probably caused by an earlier one. Each tab is an error of its own. */
function telling(errors: readonly YAMLError[]): readonly YAMLError[] {
  const tabs = errors.filter(({ code }) => code === "TAB_AS_INDENT");
  return tabs.length > 0 ? tabs : errors.slice(0, 1);
}

function yamlProblem(error: YAMLError, lines: LineCounter, text: string, file: string): QuorateError {
  // An unexpected end lies behind the last line break, in a line that no editor shows.
  const end = text.trimEnd().length;
  const position = { where: file, ...at(lines, Math.min(error.pos[0], end)) };
  if (error.code === "MULTIPLE_DOCS") {
    return new QuorateError("E_YAML", "the file holds several documents; one cluster is one document", {
      ...position,
      next: "keep one document per file",
    });
  }
  if (error.code === "RESOURCE_EXHAUSTION") {
    return new QuorateError("E_YAML", "lists or mappings are nested too deeply to be read", {
      ...position,
      expected: `at most ${deepest} levels`,
      next: "check that this is the cluster file, and correct the named line",
    });
  }
  const said = error.message.split("\n")[0] ?? error.code;
  const written = text.split("\n")[position.line - 1] ?? "";
  const line = written.trim();
  const details = {
    ...position,
    found: line === "" || error.pos[0] > end ? "the end of the file" : quoted(line),
    expected: "YAML",
    next: adviceFor(written),
  };
  return new QuorateError("E_YAML", `not valid YAML: ${said.charAt(0).toLowerCase()}${said.slice(1)}`, details);
}

/** For mistakes that the parser's message does not name. */
function adviceFor(line: string): string | undefined {
  if (line.startsWith("```")) return "remove the lines with ```, which belong to Markdown";
  if (/\bat:\s+[*@]/.test(line)) return 'put quotes around the cron expression: at: "*/5 * * * *"';
  return /\{[^}]*\$\{/.test(line) ? 'inside braces put quotes around it: "${NAME}"' : oddSpaceAdvice(line);
}

export type Plain = string | Plain[] | { [key: string]: Plain };
export type Environment = Readonly<Record<string, string | undefined>>;

/** A cluster file has a few hundred values; only a wrong file or repeated aliases make this many. */
const mostValues = 20_000;
const deepest = 32;

export interface PlainValue {
  /** undefined when the whole file is empty. */
  readonly value: Plain | undefined;
  readonly problems: readonly Problem[];
  /** The keys that were omitted because they have no value. */
  readonly valueless: readonly YamlPath[];
  /** The values that have a part from the environment. */
  readonly substituted: readonly YamlPath[];
}

/**
 * YAML nodes → plain mappings, lists and strings, with ${NAME} replaced from the environment.
 * Omits keys with no value, `~` or `null`.
 */
export function plainValue(document: Document, env: Environment): PlainValue {
  const problems: Problem[] = [];
  const valueless: YamlPath[] = [];
  const substituted: YamlPath[] = [];
  const targets = aliasTargets(document);
  let count = 0;
  const convert = (node: Node | null | undefined, path: YamlPath): Plain | undefined => {
    count += 1;
    if (count > mostValues || path.length > deepest) throw new Bomb();
    if (isAlias(node)) {
      const target = targets.get(node);
      if (target !== undefined) return convert(target, path);
      problems.push({
        code: "E_YAML",
        path,
        message: `the alias *${node.source} stands before or without its anchor`,
        next: "write the value itself",
      });
      return undefined;
    }
    if (isMap(node)) {
      const entries = node.items.map(
        (pair) => [keyText(pair), convert(pair.value as Node | null, [...path, keyText(pair)])] as const,
      );
      return Object.fromEntries(entries.filter((entry): entry is readonly [string, Plain] => entry[1] !== undefined));
    }
    if (isSeq(node)) return node.items.map((item, index) => convert(item as Node, [...path, index]) ?? "");
    if (isScalar(node) && !(node.type === "PLAIN" && nothing.has(String(node.value)))) {
      if (hasReference(String(node.value))) substituted.push(path);
      return substitute(String(node.value), path, env, problems);
    }
    if (isMember(path)) return {};
    if (typeof path.at(-1) === "string") valueless.push(path);
    return undefined;
  };
  try {
    return { value: convert(document.contents, []), problems, valueless, substituted };
  } catch (error) {
    if (!(error instanceof Bomb)) throw error;
    const message = `the file unfolds to more than ${mostValues} values or ${deepest} levels`;
    return {
      value: undefined,
      valueless: [],
      substituted: [],
      problems: [
        {
          code: "E_SPEC_TOO_LARGE",
          path: [],
          message,
          next: targets.size > 0 ? "write values out instead of repeating aliases" : undefined,
        },
      ],
    };
  }
}

class Bomb extends Error {}

const nothing = new Set(["", "~", "null"]);

/** `members: {a: , b: , c: }` names three members that have only default values. */
const isMember = (path: YamlPath): boolean => path.length === 2 && path[0] === "members" && typeof path[1] === "string";

const reference = /(\$?)\$\{([^}]*)\}/g;

export const hasReference = (text: string): boolean =>
  [...text.matchAll(reference)].some(([, escape]) => escape === "");

/** `${NAME}` becomes the variable's value, and `$${NAME}` the text `${NAME}`. */
function substitute(text: string, path: YamlPath, env: Environment, problems: Problem[]): string {
  return text.replace(reference, (whole, escape: string, name: string) => {
    if (escape !== "") return whole.slice(1);
    const value = env[name];
    if (value !== undefined && value !== "") return value;
    const message = /^\w+$/.test(name)
      ? `the environment variable ${name} is ${value === "" ? "empty" : "not set"}`
      : `${JSON.stringify(whole)} names no variable`;
    problems.push({
      code: "E_SPEC_VARIABLE",
      path,
      message,
      found: whole,
      expected: "the name of a variable that is set",
      next: `export ${name || "NAME"}, or write the value itself`,
    });
    return whole;
  });
}
