/** Compares and exchanges the top-level sections of two texts of a cluster file. Comments and layout do not count. */
import { isDeepStrictEqual } from "node:util";
import { isMap, visit, type Document } from "yaml";
import { parseYaml } from "../../base/files/yaml.ts";
import { withLineFeeds } from "../../base/files/user-text.ts";

const parsed = (text: string): Document => parseYaml(withLineFeeds(text), { schema: "failsafe" });

/** A text that is no mapping is one section without a name. */
function sectionsOf(text: string): ReadonlyMap<string, unknown> {
  const document = parsed(text);
  const isReadable = document.errors.length === 0 && isMap(document.contents);
  return new Map(isReadable ? Object.entries(document.toJS() as object) : [["", text]]);
}

export function differingSections(one: string, other: string): string[] {
  if (one === other) return [];
  const first = sectionsOf(one);
  const second = sectionsOf(other);
  const names = new Set([...first.keys(), ...second.keys()]);
  return [...names].filter((name) => !isDeepStrictEqual(first.get(name), second.get(name)));
}

/** `text` with these sections as `source` has them. It stays as it is if they say the same already. */
export function withSections(text: string, source: string, names: readonly string[]): string {
  const taken = differingSections(text, source).filter((name) => names.includes(name));
  if (taken.length === 0) return text;
  const document = withoutAliases(parsed(text));
  const from = withoutAliases(parsed(source));
  if (!isMap(document.contents) || !isMap(from.contents)) return text;
  for (const name of taken) {
    if (from.has(name)) document.set(name, from.get(name, true));
    else document.delete(name);
  }
  const merged = document.toString({ lineWidth: 0 });
  return text.includes("\r\n") ? merged.replaceAll("\n", "\r\n") : merged;
}

/** An alias could lose its anchor with an exchanged section, so it becomes a copy. */
function withoutAliases(document: Document): Document {
  visit(document, { Alias: (_, alias) => document.createNode(alias.resolve(document)?.toJS(document)) });
  return document;
}
