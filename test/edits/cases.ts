/** A case is a cluster file and some edits of it. Its ID says all of that, such as `own:quota+any-peer@3.6.16`. */
import * as fc from "fast-check";
import { draw } from "../support/draw.ts";
import type { BaseName } from "./bases.ts";
import { overlap, type Edit, type End } from "./edit.ts";
import { flagEdits, otherEdits, portEdits } from "./local-edits.ts";
import { tlsEdits } from "./tls-edits.ts";

export interface EditCase {
  readonly id: string;
  readonly base: BaseName;
  readonly version: string;
  readonly edits: readonly Edit[];
  /** The end that it must have. */
  readonly end: End | "any";
}

export const usualVersion = "3.5.30";

export const localEdits: readonly Edit[] = [...tlsEdits, ...flagEdits, ...portEdits, ...otherEdits];

export const basesOf = ({ on }: Edit): BaseName[] => Object.keys(on) as BaseName[];

/** A harmless edit outside of `tls` fits every file, and the edits of the default file fit a supplied CA too. */
function fits(one: Edit, base: BaseName): boolean {
  if (base in one.on || (one.isHarmless === true && !tlsEdits.some(({ id }) => id === one.id))) return true;
  return "own" in one.on && (base === "given-ca" || base === "users");
}

function endOf(base: BaseName, edits: readonly Edit[], version: string): EditCase["end"] {
  if (edits.length === 1 && version === usualVersion) return edits[0]!.on[base] ?? "any";
  return edits.every(({ isHarmless }) => isHarmless) ? "done" : "any";
}

function caseOf(base: BaseName, edits: readonly Edit[], version = usualVersion): EditCase {
  const id = `${base}:${edits.map((one) => one.id).join("+")}${version === usualVersion ? "" : `@${version}`}`;
  return { id, base, version, edits, end: endOf(base, edits, version) };
}

export const singlesOf = (edits: readonly Edit[]): EditCase[] =>
  edits.flatMap((one) => basesOf(one).map((base) => caseOf(base, [one])));

export const singles: readonly EditCase[] = singlesOf([...tlsEdits, ...flagEdits, ...portEdits]);

/** One edit that is refused hides the others, so only every fourth draw may have one that must be. */
export function drawnCase(seed: number, table: readonly Edit[] = localEdits): EditCase {
  const isAllowed = (one: Edit, base: BaseName): boolean =>
    seed % 4 === 0 || (one.on[base] ?? one.on.own) !== "refused";
  const numbers = draw(fc.nat(), seed, 5);
  const pick = <T>(choices: readonly T[]): T => choices[numbers.pop()! % choices.length]!;
  const first = pick(singlesOf(table).filter(({ base, edits }) => isAllowed(edits[0]!, base)));
  const fitting = table.filter((one) => fits(one, first.base) && isAllowed(one, first.base));
  const count = pick([2, 3]);
  const edits = [...first.edits];
  while (edits.length < count) edits.push(pick(fitting.filter((one) => !edits.some((other) => overlap(one, other)))));
  return caseOf(first.base, edits, pick([usualVersion, "3.6.16", "3.7.3"]));
}

/** @throws Error that names the part of the ID which is not known */
export function caseNamed(id: string): EditCase {
  const [, baseName, names = "", version] = /^([^:]+):([^@]+)(?:@(.+))?$/.exec(id) ?? [];
  const base = localEdits.flatMap(basesOf).find((name) => name === baseName);
  if (base === undefined) throw new Error(`"${id}" does not begin with a file of test/edits/bases.ts and a colon`);
  const edits = names.split("+").map((name) => {
    const found = localEdits.find((one) => one.id === name);
    if (found === undefined) throw new Error(`there is no edit "${name}"`);
    return found;
  });
  return caseOf(base, edits, version);
}
