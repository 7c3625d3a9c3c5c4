/**
 * Chooses the unit tests of changed files. `vitest --changed` takes every test that loads a file, and through the
 * planner or the command line that is most of them. Pure.
 */
import { basename } from "node:path";
import { tierOf } from "./files.ts";
import { importsOf, type Modules } from "./modules.ts";

const testsOfPages: readonly string[] = ["commands", "guides", "links", "words"].map(
  (name) => `test/repo/${name}.test.ts`,
);

const isUnitTest = (path: string): boolean => path.endsWith(".test.ts") && ["unit", "slow"].includes(tierOf(path));

/** @returns for each changed file, the unit tests that reach it through the fewest imports */
export function nearestTests(changed: readonly string[], modules: Modules): string[] {
  const importers = importersIn(modules);
  const usersOf = (path: string): readonly string[] =>
    /\.(?:tsx?|mjs)$/.test(path) ? (importers.get(path) ?? []) : modulesNaming(path, modules);
  const nearest = changed.flatMap((path) => nearestTo(path, usersOf));
  const ofPages = changed.some((path) => path.endsWith(".md")) ? testsOfPages : [];
  return [...new Set([...nearest, ...ofPages])].filter((path) => modules.has(path)).sort();
}

function nearestTo(changed: string, usersOf: (path: string) => readonly string[]): string[] {
  const seen = new Set<string>();
  let level = [changed];
  while (level.length > 0 && !level.some(isUnitTest)) {
    for (const path of level) seen.add(path);
    level = [...new Set(level.flatMap(usersOf))].filter((path) => !seen.has(path));
  }
  return level.filter(isUnitTest);
}

function importersIn(modules: Modules): Map<string, string[]> {
  const importers = new Map<string, string[]>();
  for (const [path, text] of modules)
    for (const imported of importsOf(path, text)) importers.set(imported, [...(importers.get(imported) ?? []), path]);
  return importers;
}

/** A page, a script or a sample is read by its name. */
const modulesNaming = (path: string, modules: Modules): string[] =>
  [...modules].filter(([, text]) => text.includes(`${basename(path)}"`)).map(([module]) => module);
