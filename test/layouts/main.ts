/** `npm run test:layouts`: runs the chosen cases, prints a line for each, and counts the outcomes. */
import { appendFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { labLacks } from "../../scripts/lab-needs.mjs";
import { installClients } from "../../scripts/test-clients.mjs";
import { lifeEtcdLacks } from "../../scripts/test-etcd.mjs";
import { buildSubject, copyBuild } from "../repairs/copy-build.js";
import { readResults } from "../repairs/results.js";
import { holdForLook } from "../repairs/run-cases.js";
import { Transcript } from "../repairs/transcript.js";
import { describeCase, type LayoutCase } from "./layout.js";
import { optionsOf, usage, type Options, type Result } from "./options.js";
import { layerOfClients } from "./programs.js";
import { runCase } from "./run-case.js";
import { Site, type Subject } from "./site.js";

const sites = new Set<Site>();
let isInterrupted = false;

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

/** The cases that are under way get no result. */
async function interrupt(): Promise<void> {
  isInterrupted = true;
  await Promise.allSettled([...sites].map((site) => site.destroy()));
  process.exit(130);
}

function describeResult({ outcome, case: one, seconds, acts, complaint, directory }: Result): string {
  const head = [`${outcome.padEnd(6)} ${one.id} | ${seconds} s | ${describeCase(one)}`, acts.join(" > ")];
  return [...head, ...(complaint === undefined ? [] : [complaint, directory])].join("\n    ");
}

async function attempt(one: LayoutCase, subject: Subject, { results, release, keep }: Options): Promise<Result> {
  const earlier = readResults<Result>(results).filter((result) => result.case.id === one.id).length;
  const name = earlier === 0 ? one.id : `${one.id}.${earlier + 1}`;
  const transcript = new Transcript(join(`${results.replace(/\.jsonl$/, "")}-cases`, name));
  const site = await Site.of(one, subject);
  sites.add(site);
  const verdict = await runCase(site, one, transcript, release);
  const result = { case: one, release, ...verdict, seconds: transcript.seconds, directory: transcript.directory };
  if (isInterrupted) return result;
  appendFileSync(results, `${JSON.stringify(result)}\n`);
  console.log(describeResult(result));
  if (keep && verdict.outcome !== "passed") await holdForLook(site.describeAccess());
  await site.destroy();
  sites.delete(site);
  return result;
}

async function runAll(options: Options): Promise<Result[]> {
  const lacks = labLacks() ?? lifeEtcdLacks() ?? installClients();
  if (lacks !== undefined) exitWith(3, lacks);
  const build = await copyBuild(await buildSubject(options.release));
  process.on("exit", () => rmSync(build, { recursive: true, force: true }));
  for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => void interrupt());
  const subject = { build, programs: await layerOfClients(build) };
  const waiting = [...options.cases];
  const results: Result[] = [];
  async function work(): Promise<void> {
    for (let one = waiting.shift(); one !== undefined && !isInterrupted; one = waiting.shift())
      results.push(await attempt(one, subject, options));
  }
  await Promise.all(Array.from({ length: options.jobs }, work));
  return results;
}

const options = readOptions(process.argv.slice(2));
if (options.list) console.log(options.cases.map((one) => `${one.id} | ${describeCase(one)}`).join("\n"));
else {
  const results = await runAll(options);
  const count = (outcome: Result["outcome"]): number => results.filter((one) => one.outcome === outcome).length;
  const others = `failed: ${count("failed")}; errors of the generator: ${count("error")}`;
  if (!isInterrupted) console.log(`\npassed: ${count("passed")} of ${results.length}; ${others}`);
  process.exitCode = count("passed") === options.cases.length ? 0 : 1;
}
