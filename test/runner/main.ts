/** The runner of `npm test`, `test:gate`, `test:all` and `test:explore`. scripts/test.mjs starts it. */
import { randomInt } from "node:crypto";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { project } from "../lab/folders.ts";
import { ofPromises, partialName, readDurations, renewed, writeDurations } from "./durations.ts";
import { exploredFiles, shuffled } from "./explored-files.ts";
import { everyFile, filesOf, isReal, smokeFile, tierOf } from "./files.ts";
import { checkName, jobsOf, scriptsOf } from "./jobs.ts";
import { passedNames, readLedger } from "./ledger.ts";
import { killRunning } from "./measured.ts";
import { optionsOf, usage, UsageError, type Options } from "./options.ts";
import { sumOf } from "./results.ts";
import { runJobs } from "./run-jobs.ts";
import { failuresOf, linesOf, type Summary } from "./summary.ts";
import { commitsSince, treeOf } from "./tree.ts";

interface Chosen {
  readonly files: readonly string[];
  readonly scripts: readonly string[];
}

const exploreMinutes = 60;

function choose({ set, words }: Options): Chosen {
  const files = set === "explore" ? exploredFiles() : filesOf(set);
  if (words.length === 0) return { files, scripts: scriptsOf[set] };
  const unknown = words.find((word) => !files.some((file) => file.includes(word)));
  if (unknown !== undefined) throw new UsageError(`no file of this set has "${unknown}" in its path`);
  return { files: files.filter((file) => words.some((word) => file.includes(word))), scripts: [] };
}

/** Only `test:all` goes on from earlier runs. CI always runs its whole set. */
function withoutPassed(chosen: Chosen, options: Options, tree: string | undefined): Chosen {
  const { set, words, again, since } = options;
  if (set !== "all" || again || (words.length > 0 && since === undefined)) return chosen;
  const commits = since === undefined ? new Set<string>() : commitsSince(project, since);
  if (commits === undefined) throw new UsageError(`--since: "${since}" is no commit in the history of HEAD`);
  const passed = passedNames(readLedger(), tree, commits);
  const files = chosen.files.filter((file) => !passed.has(file));
  const where = since === undefined ? "on this tree" : `since ${since}`;
  if (!options.list)
    console.log(`${chosen.files.length - files.length} of ${chosen.files.length} files have passed ${where}.`);
  return { files, scripts: chosen.scripts.filter((script) => !passed.has(checkName(script))) };
}

const secondsLeftOf = (minutes: number) => (): number => minutes * 60 - process.uptime();

/** One round after the other, each with the next seed. With `--seed` and no `--minutes`, one round. */
async function explore({ files }: Chosen, options: Options, tree: string | undefined): Promise<Summary> {
  const isOneRound = options.seed !== undefined && options.minutes === undefined;
  const secondsLeft = secondsLeftOf(isOneRound ? Infinity : (options.minutes ?? exploreMinutes));
  const rounds: Summary[] = [];
  for (let seed = options.seed ?? randomInt(2, 1_000_000); ; seed += 1) {
    console.log(`Seed ${seed}. \`npm run test:explore -- --seed ${seed} FILE\` repeats a file.`);
    const jobs = shuffled(jobsOf(files, [], readDurations()), seed);
    const round = await runJobs(jobs, { tree, secondsLeft, explored: seed });
    rounds.push({ ...round, failures: round.failures.map((failure) => `seed ${seed}: ${failure}`) });
    if (isOneRound || round.left.length > 0 || round.passed === 0 || secondsLeft() <= 0)
      return { ...sumOf(rounds), lacks: round.lacks, left: [] };
  }
}

/** `npm test` begins with types and lint, and ends there if one of them fails. */
async function runSet(chosen: Chosen, options: Options, tree: string | undefined): Promise<Summary> {
  if (options.set === "explore") return explore(chosen, options, tree);
  const { files, scripts } = chosen;
  const run = { tree, secondsLeft: secondsLeftOf(options.minutes ?? Infinity), onlyPromises: options.set === "gate" };
  const durations = run.onlyPromises ? ofPromises(readDurations()) : readDurations();
  if (options.set !== "quick" || scripts.length === 0) return runJobs(jobsOf(files, scripts, durations), run);
  const counts: Summary[] = [];
  for (const script of scripts) {
    console.log(`Running ${checkName(script)}`);
    const checked = await runJobs(jobsOf([], [script], durations), run);
    if (checked.failures.length > 0) return checked;
    counts.push(checked);
  }
  console.log(`Running ${files.length} test files`);
  const tested = await runJobs(jobsOf(files, [], durations), run);
  return { ...tested, ...sumOf([...counts, tested]) };
}

function renewDurations(): void {
  const known = readDurations();
  const real = (file: string): boolean => isReal(tierOf(file));
  const whole = [...scriptsOf.all.map(checkName), smokeFile, ...everyFile().filter(real)];
  const names = [...whole, ...filesOf("gate").filter(real).map(partialName)];
  const durations = renewed(known, names, readLedger());
  writeDurations(durations);
  console.log(`test/runner/durations.json lacks ${whole.filter((name) => !(name in durations)).length} jobs.`);
}

/** For the last line of .ci/run. */
function keepCount(options: Options, summary: Summary): void {
  const folder = join(project, ".cache", "tests");
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, `${options.set}.count`), `${summary.passed} ${failuresOf(summary, options).length}\n`);
}

/** @returns the exit code */
async function main(options: Options): Promise<number> {
  if (options.writeDurations) {
    renewDurations();
    return 0;
  }
  const tree = treeOf(project);
  if (options.list) {
    const chosen = choose(options);
    const { files } = options.since === undefined ? chosen : withoutPassed(chosen, options, tree);
    for (const file of files) console.log(file);
    return 0;
  }
  const chosen = withoutPassed(choose(options), options, tree);
  const summary = await runSet(chosen, options, tree);
  keepCount(options, summary);
  console.log(`\nAfter ${(process.uptime() / 60).toFixed(1)} minutes:\n${linesOf(summary, options).join("\n")}`);
  return failuresOf(summary, options).length === 0 ? 0 : 1;
}

for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => process.exit(130));
process.on("exit", killRunning);

try {
  process.exitCode = await main(optionsOf(process.argv.slice(2)));
} catch (error) {
  if (!(error instanceof UsageError)) throw error;
  console.error(`${error.message}\n${usage}`);
  process.exitCode = 2;
}
