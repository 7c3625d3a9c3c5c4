/** Text of a cluster file → YAML nodes with positions. Numbers stay text, so 3.10 does not become 3.1. */
import {
  LineCounter,
  parseDocument,
  type Document,
  type YAMLError,
  isAlias,
  isMap,
  isScalar,
  isSeq,
  type Node,
} from "yaml";
import { QuorateError } from "../../base/errors/errors.js";
import { quoted, type Problem, type YamlPath } from "../problem.js";
import { at, keyText } from "./positions.js";

/** In bytes (1 MiB); a cluster file has a few kilobytes. */
export const largestFile = 1 << 20;

export interface ClusterDocument {
  readonly document: Document;
  readonly lines: LineCounter;
}

/** @throws QuorateError E_SPEC_TOO_LARGE or E_SPEC_ENCODING. */
export function decodeText(bytes: Uint8Array, file: string): string {
  if (bytes.byteLength > largestFile) throw tooLarge(file, bytes.byteLength);
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch (cause) {
    throw new QuorateError("E_SPEC_ENCODING", "the cluster file is not UTF-8 text", {
      where: file,
      expected: "UTF-8",
      cause,
    });
  }
}

/** @returns the document, or its YAML errors. Accepts a byte order mark and CRLF. */
export function readDocument(text: string, file: string): ClusterDocument | QuorateError[] {
  if (Buffer.byteLength(text) > largestFile) return [tooLarge(file, Buffer.byteLength(text))];
  const lines = new LineCounter();
  const document = parseDocument(text, {
    schema: "failsafe",
    lineCounter: lines,
    prettyErrors: false,
  });
  const problems = telling([...document.errors, ...document.warnings]);
  return problems.length > 0 ? problems.map((error) => yamlProblem(error, lines, text, file)) : { document, lines };
}

/** Drops errors that are probably caused by an earlier one. Tabs and duplicate keys are errors of their own. */
function telling(errors: readonly YAMLError[]): readonly YAMLError[] {
  const tabs = errors.filter(({ code }) => code === "TAB_AS_INDENT");
  if (tabs.length > 0) return tabs;
  const broken = errors.filter(({ code }) => code !== "DUPLICATE_KEY");
  return broken.length > 0 ? broken.slice(0, 1) : errors;
}

function yamlProblem(error: YAMLError, lines: LineCounter, text: string, file: string): QuorateError {
  const position = { where: file, ...at(lines, error.pos[0]) };
  if (error.code === "MULTIPLE_DOCS") {
    return new QuorateError("E_YAML", "the file holds several documents; one cluster is one document", {
      ...position,
      next: "keep one document per file",
    });
  }
  const said = error.message.split("\n")[0] ?? error.code;
  const line = text.split(/\r?\n/)[position.line - 1]?.trim() ?? "";
  const variable = /\{[^}]*\$\{/.test(line) ? { next: 'inside braces put quotes around it: "${NAME}"' } : {};
  const details = {
    ...position,
    found: line === "" ? "the end of the file" : quoted(line),
    expected: "YAML",
    ...variable,
  };
  return new QuorateError("E_YAML", `not valid YAML: ${said.charAt(0).toLowerCase()}${said.slice(1)}`, details);
}

function tooLarge(file: string, size: number): QuorateError {
  return new QuorateError("E_SPEC_TOO_LARGE", "the cluster file is larger than 1 MiB", {
    where: file,
    expected: "at most 1 MiB",
    found: `${size} bytes`,
  });
}

export type Plain = string | Plain[] | { [key: string]: Plain };
export type Environment = Readonly<Record<string, string | undefined>>;

/** A cluster file has a few hundred values; only repeated aliases make this many. */
const mostValues = 20_000;
const deepest = 32;

/**
 * YAML nodes → plain mappings, lists and strings, with ${NAME} replaced from the environment. Omits keys with no value, `~` or `null`. The value is undefined when the whole file is empty.
 */
export function plainValue(document: Document, env: Environment): { value: Plain | undefined; problems: Problem[] } {
  const problems: Problem[] = [];
  let count = 0;
  const convert = (node: Node | null | undefined, path: YamlPath): Plain | undefined => {
    count += 1;
    if (count > mostValues || path.length > deepest) throw new Bomb();
    if (isAlias(node)) {
      const target = node.resolve(document);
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
    if (!isScalar(node) || (node.type === "PLAIN" && nothing.has(String(node.value))))
      return isMember(path) ? {} : undefined;
    return substitute(String(node.value), path, env, problems);
  };
  try {
    return { value: convert(document.contents, []), problems };
  } catch (error) {
    if (!(error instanceof Bomb)) throw error;
    const message = `the file unfolds to more than ${mostValues} values or ${deepest} levels`;
    return {
      value: undefined,
      problems: [
        { code: "E_SPEC_TOO_LARGE", path: [], message, next: "write values out instead of repeating aliases" },
      ],
    };
  }
}

class Bomb extends Error {}

const nothing = new Set(["", "~", "null"]);

/** `members: {a: , b: , c: }` names three members that have only default values. */
const isMember = (path: YamlPath): boolean => path.length === 2 && path[0] === "members" && typeof path[1] === "string";

/** `${NAME}` becomes the variable's value, and `$${NAME}` the text `${NAME}`. */
function substitute(text: string, path: YamlPath, env: Environment, problems: Problem[]): string {
  return text.replace(/(\$?)\$\{([^}]*)\}/g, (whole, escape: string, name: string) => {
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
