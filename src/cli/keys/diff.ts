/** `quorate keys diff [FROM] [TO]`. */
import { QuorateError } from "../../base/errors/errors.ts";
import { keyDifferences } from "../../data/keys/differences.ts";
import type { KeySet } from "../../data/keys/key-set.ts";
import { parseKey } from "../../data/keys/key-text.ts";
import { parseMoment } from "../moment-options.ts";
import { exit, type Session } from "../session.ts";
import { isPath } from "./from-option.ts";
import { objectChoiceOf, type ObjectOptions } from "./object-options.ts";
import { printDifferences } from "./output.ts";
import { isLiving, living, withKeys, type KeySource, type ReadingOptions } from "./source.ts";

interface DiffOptions extends ReadingOptions, ObjectOptions {
  readonly snapshot?: readonly string[];
}

export async function run(session: Session, words: readonly string[], options: DiffOptions): Promise<number> {
  const files = (options.snapshot ?? []).map((snapshot) => ({ snapshot }));
  const sides: KeySource[] = [...files, ...words.map((word) => sideOf(word, session.terminal.cwd))];
  if (sides.length > 2) throw new QuorateError("E_USAGE", `a diff compares two sides, not ${sides.length}`);
  const [earlier = { name: "latest" }, later = { name: living }] = sides;
  const prefersLive = options.vault === undefined || isLiving(earlier.name) || isLiving(later.name);
  const withSide = (side: KeySource, work: (keys: KeySet) => Promise<number>): Promise<number> =>
    withKeys(
      session,
      side.snapshot === undefined ? { ...options, prefersLive, skipHashCheck: false } : options,
      side,
      work,
    );
  const objects = objectChoiceOf(options);
  const { allKinds, showSecrets } = options;
  const prefix = parseKey(options.prefix ?? "");
  async function print(before: KeySet, after: KeySet): Promise<number> {
    if (objects === undefined) return printDifferences(session, keyDifferences(before, after, prefix));
    const { printObjectDifferences } = await import("./diff-objects.ts");
    return printObjectDifferences(session, before, after, { ...objects, prefix, allKinds, showSecrets });
  }
  const count = await withSide(earlier, (before) => withSide(later, (after) => print(before, after)));
  if (count === 0) session.note(objects === undefined ? "No key differs in its value or lease." : "No object differs.");
  if (objects !== undefined && objects.kinds === undefined && allKinds !== true)
    session.note("Leases and events are left out; see --all-kinds.");
  return count === 0 ? exit.done : exit.changes;
}

function sideOf(word: string, cwd: string): KeySource {
  const [, path = word, revision] = /^(.*)@(\d{1,18})$/s.exec(word) ?? [];
  if (!isPath(path, cwd)) return parseMoment(word);
  return { snapshot: path, revision: revision === undefined ? undefined : BigInt(revision) };
}
