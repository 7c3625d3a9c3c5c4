/** `npm run test:cases`: runs the chosen cases of one kind, and counts the outcomes. */
import { everyKind } from "./every-kind.ts";
import type { Kind, Named } from "./kind.ts";
import { optionsOf, usageOf, type Options } from "./options.ts";
import { runDue } from "./pool.ts";
import { isFailure, latestResults, readResults, summaryLines } from "./results.ts";

function exitWith(code: number, message: string): never {
  (code === 0 ? console.log : console.error)(message);
  process.exit(code);
}

function readArguments([name, ...args]: readonly string[]): [Kind<Named>, Options<Named>] {
  const kind = everyKind.find((one) => one.name === name);
  const usage = usageOf(kind === undefined ? everyKind : [kind]);
  if ([name, ...args].includes("--help")) exitWith(0, usage);
  if (kind === undefined) exitWith(2, `the first argument must be a kind of cases\n${usage}`);
  try {
    return [kind, optionsOf(kind, args)];
  } catch (error) {
    return exitWith(2, `${(error as Error).message}\n${usage}`);
  }
}

/** @returns whether the run has passed. One in which every case is skipped has not */
async function run(kind: Kind<Named>, options: Options<Named>): Promise<boolean> {
  const ofOtherRuns = options.resumes ? 0 : readResults(options.results).length;
  if (options.due.length > 0) {
    const lacks = kind.lacks(options.due);
    if (lacks !== undefined) exitWith(3, lacks);
    await runDue(kind, options);
  }
  const ids = new Set(options.cases.map(({ id }) => id));
  const results = readResults(options.results)
    .slice(ofOtherRuns)
    .filter((result) => result.release === options.release && ids.has(result.case.id));
  if (ids.size > 0) console.log(`\n${summaryLines(results).join("\n")}`);
  const latest = latestResults(results);
  const isFinished = (await kind.finish?.(latest, options.flags)) ?? true;
  const hasVerdict = ids.size === 0 || latest.some(({ outcome }) => outcome === "passed");
  return isFinished && hasVerdict && !latest.some(isFailure);
}

const [kind, options] = readArguments(process.argv.slice(2));
if (options.list) for (const one of options.due) console.log(`${one.id} | ${kind.describe(one)}`);
else process.exitCode = (await run(kind, options)) ? 0 : 1;
