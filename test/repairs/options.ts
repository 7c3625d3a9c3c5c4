/** The command line of `npm run test:repairs`. */
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { project } from "../lab/folders.ts";
import { releasedCommits } from "../releases/releases.ts";
import { placeOf, places, type RepairCase } from "./case.ts";
import { casesNamed, drawnCase, firstSeedWithUsers, matrix, plainTraits, withTraits } from "./generate.ts";
import { isPass, latestResults, readResults } from "./results.ts";

export const usage = `npm run test:repairs -- [--cases N] [--from SEED] [--place units|docker|pods]
  | --matrix | --only ID,… | --only large | --traits NAME=VALUE,…
  [--list] [--jobs N] [--release COMMIT] [--results FILE] [--continue] [--failed] [--keep] [--record]`;

export interface Options {
  /** The summary is about these cases. */
  readonly cases: readonly RepairCase[];
  /** These of them are run. */
  readonly due: readonly RepairCase[];
  /** The run adds to earlier results. */
  readonly resumes: boolean;
  readonly jobs: number;
  readonly release: string | undefined;
  readonly results: string;
  readonly list: boolean;
  readonly keep: boolean;
  readonly record: boolean;
}

const [text, flag] = [{ type: "string" }, { type: "boolean", default: false }] as const;
const flags = {
  cases: text,
  from: text,
  place: text,
  only: text,
  traits: text,
  jobs: text,
  release: text,
  results: text,
  matrix: flag,
  list: flag,
  continue: flag,
  failed: flag,
  keep: flag,
  record: flag,
};

type Values = ReturnType<typeof parseArgs<{ options: typeof flags }>>["values"];

export function wholeNumber(name: string, given: string): number {
  if (!/^[1-9]\d{0,8}$/.test(given)) throw new Error(`--${name} needs a whole number above 0, not "${given}"`);
  return Number(given);
}

/** @param earlier the cases of the run that is resumed, which count unless others are named */
function chosenCases(values: Values, earlier: readonly RepairCase[] | undefined): readonly RepairCase[] {
  const place = places.find((name) => name === values.place);
  if (place !== values.place) throw new Error(`--place takes one of ${places.join(", ")}`);
  if (values.only !== undefined) return casesNamed(values.only.split(","));
  if (values.matrix) return matrix();
  const isDrawn = (values.cases ?? values.from) !== undefined;
  if (!isDrawn && values.traits !== undefined) return [{ id: "plain", ...plainTraits }];
  if (!isDrawn && earlier !== undefined) return earlier.filter((one) => placeOf(one) === (place ?? placeOf(one)));
  const from = wholeNumber("from", values.from ?? String(firstSeedWithUsers));
  return Array.from({ length: wholeNumber("cases", values.cases ?? "10") }, (_, at) => drawnCase(from + at, place));
}

export function releaseNamed(commit: string): string {
  const found = releasedCommits.find((known) => commit !== "" && known.startsWith(commit));
  if (found !== undefined) return found;
  throw new Error(`--release takes one of ${releasedCommits.map((known) => known.slice(0, 8)).join(", ")}`);
}

/** @throws Error that says what is wrong with the arguments */
export function optionsOf(args: readonly string[]): Options {
  const { values } = parseArgs({ args: [...args], options: flags });
  const { traits, list, keep, record } = values;
  const release = values.release === undefined ? undefined : releaseNamed(values.release);
  const results = resolve(values.results ?? join(project, ".cache", "repairs", "results.jsonl"));
  const earlier = latestResults(readResults(results).filter((result) => result.release === release));
  const resumes = values.continue || values.failed;
  const chosen = chosenCases(
    values,
    resumes ? earlier.map((result) => ({ ...plainTraits, ...result.case })) : undefined,
  );
  const cases = traits === undefined ? chosen : chosen.map((one) => withTraits(one, traits));
  const isDue = ({ id }: RepairCase): boolean => {
    const result = earlier.find((one) => one.case.id === id);
    return result === undefined ? values.continue : values.failed && !isPass(result);
  };
  const due = resumes ? cases.filter(isDue) : cases;
  return { cases, due, resumes, jobs: wholeNumber("jobs", values.jobs ?? "2"), release, results, list, keep, record };
}
