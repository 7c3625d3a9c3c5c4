/** The modules of the checkout, and what each imports. The formatter writes all imports alike, so none is parsed. */
import { readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { project } from "../lab/folders.ts";

/** The text of each module, by its path in the checkout. */
export type Modules = ReadonlyMap<string, string>;

export function readModules(): Modules {
  const paths = ["src", "test", "bench", "scripts"].flatMap((top) =>
    readdirSync(join(project, top), { recursive: true, encoding: "utf8" }).map((path) => `${top}/${path}`),
  );
  const modules = paths.filter((path) => /\.(?:tsx?|mjs)$/.test(path));
  return new Map(modules.map((path) => [path, readFileSync(join(project, path), "utf8")]));
}

/** @returns the names of packages, and the paths of own modules */
export function importsOf(file: string, text: string): string[] {
  const withoutTypes = text.replaceAll(/^(?:im|ex)port type \{[^;]*;/gm, "");
  const names = [...withoutTypes.matchAll(/(?: from |\bimport\()"([^"]+)"[;)]/g)].map(([, name = ""]) => name);
  return names.map((name) => (name.startsWith(".") ? join(dirname(file), name) : name));
}
