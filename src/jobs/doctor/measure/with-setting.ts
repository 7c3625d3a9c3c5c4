/** Sets one of etcd's settings in the text of a cluster file, and leaves every other character as it is. Pure. */
import { isMap, isScalar, type Node, type Pair, type YAMLMap } from "yaml";
import { parseYaml } from "../../../base/files/yaml.ts";

/** @returns undefined when the file has something else on the way to it, such as an alias */
export function withSetting(text: string, setting: string, value: string): string | undefined {
  const { contents } = parseYaml(text);
  return isMap(contents) ? withValue(text, contents, ["etcd", "settings", setting], value) : undefined;
}

const startOf = (node: unknown): number => (node as Node).range?.[0] ?? 0;
const columnOf = (text: string, offset: number): number => offset - text.lastIndexOf("\n", offset - 1) - 1;

const spliced = (text: string, from: number, to: number, part: string): string =>
  text.slice(0, from) + part + text.slice(to);

function withValue(text: string, map: YAMLMap, path: readonly string[], value: string): string | undefined {
  const [key, ...rest] = path;
  const pair = map.items.find((item) => isScalar(item.key) && item.key.value === key);
  if (pair === undefined) return withEntry(text, map, path, value);
  if (isMap(pair.value)) return withValue(text, pair.value, rest, value);
  if (!isScalar(pair.value) || !pair.value.range) return undefined;
  const [from, to] = pair.value.range;
  if (from < to) return rest.length === 0 ? spliced(text, from, to, value) : undefined;
  return map.flow === true || rest.length === 0 ? undefined : belowEmptyKey(text, pair, rest, value);
}

function withEntry(text: string, map: YAMLMap, path: readonly string[], value: string): string {
  const last = map.items.at(-1);
  if (map.flow === true) {
    const entry = path.reduceRight(
      (inner, key, index) => `${key}: ${index === path.length - 1 ? inner : `{ ${inner} }`}`,
      value,
    );
    const end = last === undefined ? startOf(map) + 1 : ((last.value as Node | null)?.range?.[1] ?? 0);
    return spliced(text, end, end, last === undefined ? ` ${entry} ` : `, ${entry}`);
  }
  const end = endOfLastValue(map);
  return belowLine(text, end, blockOf(path, value, columnOf(text, startOf(last?.key))));
}

/** The end of a block includes the comments after it, which may be about the next key. */
function endOfLastValue(map: YAMLMap): number {
  const value = map.items.at(-1)?.value as Node | null | undefined;
  return isMap(value) && value.flow !== true ? endOfLastValue(value) : (value?.range?.[1] ?? map.range?.[1] ?? 0);
}

const belowEmptyKey = (text: string, { key }: Pair, path: readonly string[], value: string): string =>
  belowLine(text, startOf(key) + 1, blockOf(path, value, columnOf(text, startOf(key)) + 2));

/** @param end the offset after a character of the line */
function belowLine(text: string, end: number, lines: readonly string[]): string {
  const lineBreak = text.includes("\r\n") ? "\r\n" : "\n";
  const whole = text.endsWith("\n") ? text : text + lineBreak;
  const next = whole.indexOf("\n", end - 1) + 1;
  return spliced(whole, next, next, lines.map((line) => line + lineBreak).join(""));
}

const blockOf = (path: readonly string[], value: string, column: number): string[] =>
  path.map((key, depth) => `${" ".repeat(column + 2 * depth)}${key}:${depth === path.length - 1 ? ` ${value}` : ""}`);
