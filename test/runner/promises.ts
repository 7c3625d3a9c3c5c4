/** The promises that proof.md lists, and the tests that are tagged with them. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { project } from "../lab/folders.ts";
import { tagsIn } from "./tags.ts";

export interface ListedPromise {
  /** Such as "promise/backup". */
  readonly tag: string;
  /** Otherwise a unit test is enough. */
  readonly needsEtcd: boolean;
}

/** vitest's filter for the tests of all promises. */
export const everyPromise = "promise/*";

/** The rows of the tables whose first column is `tag`. */
export function readPromises(): ListedPromise[] {
  const page = readFileSync(join(project, "docs/development/proof.md"), "utf8");
  const tables = page.split("\n\n").filter((paragraph) => paragraph.startsWith("| tag |"));
  return tables.flatMap((table) =>
    Array.from(table.matchAll(/^\| `([\w-]+)` \|/gm), ([, name]) => ({
      tag: `promise/${name}`,
      needsEtcd: !table.startsWith("| tag | without etcd |"),
    })),
  );
}

export const isPromise = (tag: string): boolean => tag.startsWith("promise/");

export const promisesIn = (file: string): string[] => tagsIn(file).filter(isPromise);
