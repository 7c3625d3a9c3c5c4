/** `npm run test:repairs`: runs the chosen cases, prints a line for each, and counts the outcomes. */
import { rmSync } from "node:fs";
import { labLacks } from "../../scripts/lab-needs.mjs";
import { installClients } from "../../scripts/test-clients.mjs";
import { testEtcdLacks } from "../../scripts/test-etcd.mjs";
import { placeOf } from "./case.ts";
import { buildSubject, copyBuild } from "./copy-build.ts";
import { describeTraits } from "./generate.ts";
import { optionsOf, usage, type Options } from "./options.ts";
import { recordRepaired } from "./recordings.ts";
import { isPass, latestResults, readResults, summaryLines } from "./results.ts";
import { Run } from "./run-cases.ts";

function exitWith(code: number, message: string): never {
  console.error(message);
  process.exit(code);
}

function readOptions(args: readonly string[]): Options {
  if (args.includes("--help")) exitWith(0, usage);
  try {
    return optionsOf(args);
  } catch (error) {
    return exitWith(2, `${(error as Error).message}\n${usage}`);
  }
}

async function runDue(options: Options): Promise<void> {
  const hasContainers = options.due.some((one) => placeOf(one) !== "units");
  const lacks = labLacks() ?? testEtcdLacks() ?? (hasContainers ? installClients() : undefined);
  if (lacks !== undefined) exitWith(3, lacks);
  const build = await copyBuild(await buildSubject(options.release));
  const run = new Run(options, build);
  process.on("exit", () => rmSync(build, { recursive: true, force: true }));
  for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => void run.close().then(() => process.exit(130)));
  await run.runAll().finally(() => run.close());
}

/** @returns the exit code */
async function main(options: Options): Promise<number> {
  const ofOtherRuns = options.resumes ? 0 : readResults(options.results).length;
  if (options.due.length > 0) await runDue(options);
  const results = readResults(options.results)
    .slice(ofOtherRuns)
    .filter((result) => result.release === options.release && options.cases.some(({ id }) => id === result.case.id));
  console.log(`\n${summaryLines(results).join("\n")}`);
  const latest = latestResults(results);
  if (options.record) console.log(`recorded: ${recordRepaired(latest)}`);
  return latest.length > 0 && latest.every(isPass) ? 0 : 1;
}

const options = readOptions(process.argv.slice(2));
if (options.list) console.log(options.due.map((one) => `${one.id} | ${describeTraits(one)}`).join("\n"));
else process.exitCode = await main(options);
