/** A job is one process that the queue admits: a file with real etcd, many unit files, or a check. */
import type { Duration, Durations } from "./durations.ts";
import { tierOf, type SetName, type Tier } from "./files.ts";
import { hasTag } from "./tags.ts";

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
  readonly hasControlPlane: boolean;
}

/** A script of package.json, which counts as one test. */
export interface CheckJob extends Queued {
  readonly kind: "check";
  readonly script: string;
}

/** The checks of each set. */
export const scriptsOf: Readonly<Record<SetName, readonly string[]>> = {
  quick: ["check", "lint:code"],
  gate: ["format:check", "lint:imports"],
  all: ["check", "lint:code", "format:check", "lint:imports"],
  explore: [],
};

export const checkName = (script: string): string => `npm run ${script}`;

/** For a new file. */
const unmeasured: Duration = { wallSeconds: 120, cpuSeconds: 80 };
const secondsPerFile = { unit: 0.4, slow: 7 };
/** A process pays for loading and compiling the product once. A run that is stopped loses at most so many files. */
const slowFilesPerJob = 45;

/**
 * Two jobs would leave two cores idle for a quarter of the time. Four would slow each other, and a slow test costs more,
 * since its members and its polling go on.
 */
const usual = 2 / 3;
/**
 * For the quick unit tests with their two workers, and for a control plane. That works also while its test waits, so
 * the cores that it leaves idle cost less than slowing it would.
 */
const heavy = 2 * usual;
/** For a file that uses even less than this of a core, since it mostly waits, as for a deadline of the product. */
const light = usual / 2;

/** @returns the jobs in the order of a run. The shortest real files come last, so that no core idles at the end. */
export function jobsOf(files: readonly string[], scripts: readonly string[], durations: Durations): Job[] {
  const durationOf = (name: string): Duration => durations[name] ?? unmeasured;
  const ofTiers = (...tiers: Tier[]): string[] => files.filter((file) => tiers.includes(tierOf(file)));
  const checks = scripts.map((script): Job => {
    const name = checkName(script);
    return { kind: "check", name, script, weight: usual, expectedSeconds: durationOf(name).wallSeconds };
  });
  const real = ofTiers("smoke", "e2e", "lab")
    .map((file) => realJob(file, durationOf(file)))
    .sort((one, other) => other.expectedSeconds - one.expectedSeconds);
  const { smoke = [], other = [] } = Object.groupBy(real, ({ tier }) => (tier === "smoke" ? tier : "other"));
  const quick = unitJobs("unit", ofTiers("unit"), Infinity, heavy);
  const slow = unitJobs("slow", ofTiers("slow"), slowFilesPerJob, usual);
  return [...checks, ...smoke, ...quick, ...slow, ...other];
}

/** Splits the files evenly into jobs of at most `most`. */
function unitJobs(tier: "unit" | "slow", files: readonly string[], most: number, weight: number): TestJob[] {
  if (files.length === 0) return [];
  const count = Math.max(1, Math.ceil(files.length / most));
  const size = Math.ceil(files.length / count);
  return Array.from({ length: count }, (_, index) => {
    const own = files.slice(index * size, (index + 1) * size);
    const name = count === 1 ? `${tier} tests` : `${tier} tests ${index + 1} of ${count}`;
    const expectedSeconds = own.length * secondsPerFile[tier];
    return { kind: "tests", name, tier, files: own, hasControlPlane: false, weight, expectedSeconds };
  });
}

function realJob(file: string, duration: Duration): TestJob {
  return {
    kind: "tests",
    name: file,
    tier: tierOf(file),
    files: [file],
    hasControlPlane: hasTag(file, "control-plane"),
    weight: weightOf(file, duration),
    expectedSeconds: duration.wallSeconds,
  };
}

function weightOf(file: string, { cpuSeconds, wallSeconds }: Duration): number {
  if (hasTag(file, "alone")) return Infinity;
  if (hasTag(file, "control-plane")) return heavy;
  return cpuSeconds < light * wallSeconds ? light : usual;
}
