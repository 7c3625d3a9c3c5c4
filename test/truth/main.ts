/** `npm run test:truth`: runs many cases, prints each result as it comes, and counts the broken rules. */
import { appendFileSync, mkdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { parseArgs } from "node:util";
import { buildReleases, checkout, releases } from "../releases/releases.ts";
import { describeCase, type TruthCase } from "./case.ts";
import { caseOf } from "./generate.ts";
import { lossCaseOf } from "./generate-losses.ts";
import { describePlaceCase, placeCaseOf, places, type PlaceCase } from "./places/case.ts";
import { rules } from "./rules.ts";
import { Runner, type Result } from "./runner.ts";

const { values } = parseArgs({
  options: {
    cases: { type: "string", default: "10" },
    from: { type: "string", default: "1" },
    only: { type: "string" },
    stored: { type: "string" },
    place: { type: "string" },
    verdicts: { type: "boolean", default: false },
    jobs: { type: "string", default: "8" },
    release: { type: "string" },
    results: { type: "string", default: join(checkout, ".cache", "truth", "results.jsonl") },
    keep: { type: "boolean", default: false },
    list: { type: "boolean", default: false },
  },
});
const seeds =
  values.only?.split(",").map(Number) ??
  Array.from({ length: Number(values.cases) }, (_, index) => Number(values.from) + index);
const place = places.find((one) => one === values.place);
if (values.place !== place) throw new Error(`--place takes one of ${places.join(", ")}`);
if (place !== undefined && (values.release ?? values.stored) !== undefined)
  throw new Error("--place takes neither --release nor --stored");
// The clusters of a place share one host.
const jobs = place === undefined ? Number(values.jobs) : 1;
if (seeds.length === 0 || jobs < 1 || ![...seeds, jobs].every((one) => Number.isSafeInteger(one) && one >= 0))
  throw new Error("--cases, --from and --jobs take whole numbers, and --only takes seeds such as 3,17");

type Case = TruthCase | PlaceCase;

interface Judging {
  run(one: Case): Promise<Result>;
  close(): unknown;
}

const cases: readonly Case[] =
  values.stored === undefined
    ? seeds.map((seed) =>
        place === undefined ? (values.verdicts ? caseOf : lossCaseOf)(seed) : placeCaseOf(place, seed),
      )
    : (JSON.parse(readFileSync(values.stored, "utf8")) as TruthCase[]);

const describe = (one: Case): string => ("place" in one ? describePlaceCase(one) : describeCase(one));

async function folderOfBuild(commit: string | undefined): Promise<string> {
  if (commit === undefined) return checkout;
  const release = releases.find(({ name }) => commit.startsWith(name));
  if (release === undefined) throw new Error(`--release takes one of ${releases.map(({ name }) => name).join(", ")}`);
  await buildReleases();
  return release.folder;
}

function describeResult(one: Case, { outcome, summary, breaches, folder }: Result): string {
  const broken = breaches.map(({ rule, what }) => `rule ${rule}: ${what}`);
  return [describe(one), `${outcome}: ${summary}`, ...broken, ...(folder ? [`kept: ${folder}`] : [])].join("\n  ");
}

async function openRunner(): Promise<Judging> {
  if (place !== undefined) return new (await import("./places/runner.ts")).PlaceRunner();
  const runner = new Runner(join(await folderOfBuild(values.release), "dist", "cli", "main.js"), values.keep);
  if (!runner.isIsolated) console.log("Without root, each case builds its own cluster, and none drops traffic.");
  return runner;
}

async function runAll(): Promise<Map<Case, Result>> {
  const runner = await openRunner();
  mkdirSync(dirname(values.results), { recursive: true });
  const waiting = [...cases];
  const results = new Map<Case, Result>();
  // The cases that have begun are finished first, so that they end their members.
  for (const signal of ["SIGINT", "SIGTERM"] as const) process.once(signal, () => void waiting.splice(0));
  async function work(): Promise<void> {
    for (let one = waiting.shift(); one !== undefined; one = waiting.shift()) {
      const result = await runner.run(one);
      results.set(one, result);
      console.log(describeResult(one, result));
      appendFileSync(values.results, `${JSON.stringify({ release: values.release, case: one, ...result })}\n`);
    }
  }
  await Promise.all(Array.from({ length: jobs }, work)).finally(() => runner.close());
  return results;
}

function summarize(results: Map<Case, Result>): void {
  const seedsWhere = (holds: (result: Result) => boolean): number[] =>
    [...results].flatMap(([{ seed }, result]) => (holds(result) ? [seed] : [])).sort((one, other) => one - other);
  const counted = (found: readonly number[]): string =>
    found.length === 0 ? "0" : `${found.length} (${found.join()})`;
  const failed = [...results].filter(([, { outcome }]) => outcome === "broken" || outcome === "error");
  if (failed.length > 0) console.log(`\nFailed:\n${failed.map((entry) => describeResult(...entry)).join("\n")}`);
  console.log(`\ncases: ${results.size}; passed: ${seedsWhere(({ outcome }) => outcome === "passed").length}`);
  for (const wanted of ["unstable", "left out", "error"] as const)
    console.log(`${wanted}: ${counted(seedsWhere(({ outcome }) => outcome === wanted))}`);
  for (const [number, text] of Object.entries(rules)) {
    const found = seedsWhere(({ breaches }) => breaches.some(({ rule }) => rule === Number(number)));
    console.log(`rule ${number}, ${text}: ${counted(found)}`);
  }
  const hasVerdict = [...results.values()].some(({ outcome }) => outcome === "passed");
  process.exitCode = failed.length === 0 && hasVerdict && results.size === cases.length ? 0 : 1;
}

if (values.list) console.log(cases.map(describe).join("\n"));
else summarize(await runAll());
