/** Compares and exchanges the top-level sections of two texts of a cluster file. Comments and layout do not count. */
import { isDeepStrictEqual } from "node:util";
import { isMap, isNode, isScalar, parseDocument, visit, type Document } from "yaml";
import { withLineFeeds } from "../../base/files/user-text.js";

const parsed = (text: string): Document => parseDocument(withLineFeeds(text), { schema: "failsafe" });

/** A text that is no mapping is one section without a name. */
function sectionsOf(text: string): ReadonlyMap<string, unknown> {
  const document = parsed(text);
  const isReadable = document.errors.length === 0 && isMap(document.contents);
  return new Map(isReadable ? Object.entries(document.toJS() as object) : [["", text]]);
}

export function differingSections(one: string, other: string): string[] {
  if (one === other) return [];
  const [first, second] = [sectionsOf(one), sectionsOf(other)];
  const names = new Set([...first.keys(), ...second.keys()]);
  return [...names].filter((name) => !isDeepStrictEqual(first.get(name), second.get(name)));
}

/** `text` with these sections as `source` has them. It stays as it is if they say the same already. */
export function withSections(text: string, source: string, names: readonly string[]): string {
  const taken = differingSections(text, source).filter((name) => names.includes(name));
  const [document, from] = [parsed(text), parsed(source)];
  if (taken.length === 0 || !isMap(document.contents) || !isMap(from.contents)) return text;
  const values = sectionsOf(source);
  for (const name of taken) {
    const pair = from.contents.items.find(({ key }) => isScalar(key) && key.value === name);
    if (pair === undefined) document.delete(name);
    // An alias would lose its anchor in another document.
    else document.set(name, hasAlias(pair.value) ? document.createNode(values.get(name)) : pair.value);
  }
  const merged = document.toString({ lineWidth: 0 });
  return text.includes("\r\n") ? merged.replaceAll("\n", "\r\n") : merged;
}

function hasAlias(node: unknown): boolean {
  let isFound = false;
  if (isNode(node)) visit(node, { Alias: () => void (isFound = true) });
  return isFound;
}
