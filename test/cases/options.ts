/** The command line of `npm run test:cases`, after the kind's name. */
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { project } from "../lab/folders.ts";
import { releaseNamed } from "./build.ts";
import { wholeNumber, type Flags, type Kind, type Named } from "./kind.ts";
import { isFailure, latestResults, readResults } from "./results.ts";

const commonFlags = {
  cases: "N",
  from: "SEED",
  only: "ID,…",
  list: "",
  jobs: "N",
  release: "COMMIT",
  results: "FILE",
  failed: "",
  continue: "",
  keep: "",
};

const usageOfFlags = (flags: Kind<Named>["flags"] = {}): string[] =>
  Object.entries(flags).map(([name, value]) => `[${`--${name} ${value}`.trim()}]`);

export const usageOf = (kinds: readonly Kind<Named>[]): string =>
  [
    ["npm run test:cases -- KIND", ...usageOfFlags(commonFlags)].join(" "),
    ...kinds.map(({ name, flags }) => [`  ${name}`, ...usageOfFlags(flags)].join(" ")),
  ].join("\n");

export interface Options<Case> {
  /** The summary is about these cases. */
  readonly cases: readonly Case[];
  /** These of them are run. */
  readonly due: readonly Case[];
  /** Earlier results count too. */
  readonly resumes: boolean;
  readonly jobs: number;
  readonly release: string | undefined;
  readonly results: string;
  readonly list: boolean;
  readonly keep: boolean;
  readonly flags: Flags;
}

function flagsIn(args: readonly string[], known: Readonly<Record<string, string>>): Flags {
  const types = Object.entries(known).map(([name, value]) => [name, { type: value ? "string" : "boolean" }] as const);
  const { values } = parseArgs({ args: [...args], options: Object.fromEntries(types) });
  return Object.fromEntries(Object.entries(values).map(([name, value]) => [name, value === true ? "" : String(value)]));
}

function drawnCases<Case extends Named>(kind: Kind<Case>, flags: Flags): Case[] {
  const draw = kind.draw?.bind(kind);
  if (draw === undefined) throw new Error(`${kind.name} has no seeds`);
  const from = wholeNumber("from", flags["from"] ?? String(kind.firstSeed ?? 1));
  return Array.from({ length: wholeNumber("cases", flags["cases"] ?? "10") }, (_, at) => draw(from + at, flags));
}

/** @param earlier the cases of the run that is resumed, which count unless others are chosen */
function chosenCases<Case extends Named>(kind: Kind<Case>, flags: Flags, earlier: Case[] | undefined): Case[] {
  const chosen = flags["only"]?.split(",").map((id) => kind.named(id, flags)) ?? [...(kind.listed?.(flags) ?? [])];
  const hasSeeds = (flags["cases"] ?? flags["from"]) !== undefined;
  if (!hasSeeds && chosen.length === 0 && earlier !== undefined) return earlier;
  if (hasSeeds || (chosen.length === 0 && kind.draw !== undefined)) chosen.push(...drawnCases(kind, flags));
  // Two seeds may draw the same case.
  return [...new Map(chosen.map((one) => kind.varied?.(one, flags) ?? one).map((one) => [one.id, one])).values()];
}

/** @throws Error that says what is wrong with the arguments */
export function optionsOf<Case extends Named>(kind: Kind<Case>, args: readonly string[]): Options<Case> {
  const flags = flagsIn(args, { ...commonFlags, ...kind.flags });
  const has = (name: keyof typeof commonFlags): boolean => flags[name] !== undefined;
  if (has("release") && kind.isOfCheckout) throw new Error(`${kind.name} judges only the checkout`);
  const release = flags["release"] === undefined ? undefined : releaseNamed(flags["release"]);
  const jobs = wholeNumber("jobs", flags["jobs"] ?? String(kind.jobs ?? 1));
  if (jobs > 1 && kind.jobs === undefined) throw new Error(`the cases of ${kind.name} run one at a time`);
  const results = resolve(flags["results"] ?? join(project, ".cache", "cases", `${kind.name}.jsonl`));
  const resumes = has("continue") || has("failed");
  const earlier = latestResults(readResults<Case>(results).filter((result) => result.release === release));
  const cases = chosenCases(kind, flags, resumes ? earlier.map((result) => result.case) : undefined);
  const isDue = ({ id }: Case): boolean => {
    const result = earlier.find((one) => one.case.id === id);
    return result === undefined ? has("continue") : has("failed") && isFailure(result);
  };
  const due = resumes ? cases.filter(isDue) : cases;
  return { cases, due, resumes, jobs, release, results, list: has("list"), keep: has("keep"), flags };
}
