/** A job is one process that the queue admits: a test file, the unit tests together, or a check. */
import type { Duration, Durations } from "./durations.ts";
import { tierOf, type SetName, type Tier } from "./files.ts";
import { aloneFiles } from "./lists.ts";

export type Job = TestJob | CheckJob;

interface Queued {
  /** In the ledger, the durations and the output. */
  readonly name: string;
  /** The cores that it keeps busy. Infinity: it runs alone. */
  readonly weight: number;
  readonly expectedSeconds: number;
}

export interface TestJob extends Queued {
  readonly kind: "tests";
  readonly tier: Tier;
  readonly files: readonly string[];
}

/** A script of package.json, which counts as one test. */
export interface CheckJob extends Queued {
  readonly kind: "check";
  readonly script: string;
}

/** The checks of each set. */
export const scriptsOf: Readonly<Record<SetName, readonly string[]>> = {
  quick: ["check", "lint:code"],
  changed: [],
  gate: ["format:check", "lint:imports"],
  all: ["check", "lint:code", "format:check", "lint:imports"],
  explore: [],
};

export const checkName = (script: string): string => `npm run ${script}`;
const unitJobName = "unit tests";

/** For a new file. */
const unmeasured: Duration = { wallSeconds: 120, cpuSeconds: 80 };
const secondsPerUnitFile = 0.6;
/** A file that mostly waits still needs a core when its members start or elect a leader. */
const lightest = 0.5;
const heaviest = 1;
/** The checks and the unit tests use two cores, and leave room for the cluster of the smoke test. */
const ofTwoWorkers = 2 - lightest;

/** @returns the jobs in the order of a run: the longest first, and at the end those that run alone */
export function jobsOf(files: readonly string[], scripts: readonly string[], durations: Durations): Job[] {
  const secondsOf = (name: string): number => (durations[name] ?? unmeasured).wallSeconds;
  const jobs: Job[] = scripts.map((script) => {
    const name = checkName(script);
    return { kind: "check", name, script, weight: ofTwoWorkers, expectedSeconds: secondsOf(name) };
  });
  const quick = files.filter((file) => tierOf(file) === "unit");
  if (quick.length > 0) {
    jobs.push({
      kind: "tests",
      name: unitJobName,
      tier: "unit",
      files: quick,
      weight: ofTwoWorkers,
      expectedSeconds: quick.length * secondsPerUnitFile,
    });
  }
  for (const name of files.filter((file) => tierOf(file) !== "unit")) {
    const weight = weightOf(name, durations[name] ?? unmeasured);
    jobs.push({ kind: "tests", name, tier: tierOf(name), files: [name], weight, expectedSeconds: secondsOf(name) });
  }
  return jobs.sort((one, other) => rankOf(one) - rankOf(other) || other.expectedSeconds - one.expectedSeconds);
}

function weightOf(file: string, { wallSeconds, cpuSeconds }: Duration): number {
  if (aloneFiles.includes(file)) return Infinity;
  if (tierOf(file) === "smoke") return lightest;
  return Math.min(heaviest, Math.max(lightest, cpuSeconds / wallSeconds));
}

/** Jobs of like weight follow each other, since a heavy one waits until lighter ones have ended. */
function rankOf(job: Job): number {
  if (job.kind === "check" || job.tier === "smoke") return 0;
  if (job.weight === ofTwoWorkers) return 1;
  return job.weight === Infinity ? 3 : 2;
}
