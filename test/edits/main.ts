/** `npm run test:edits`: runs the chosen cases, prints each result as it comes, and counts the ends. */
import { appendFileSync, mkdirSync, rmSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { lifeEtcdLacks, testEtcdLacks } from "../../scripts/test-etcd.mjs";
import { project } from "../lab/folders.ts";
import { exitWith } from "../lab/generator.ts";
import { buildSubject, copyBuild } from "../repairs/copy-build.ts";
import { releaseNamed, wholeNumber } from "../repairs/options.ts";
import { readResults } from "../repairs/results.ts";
import { caseNamed, drawnCase, singles, usualVersion, type EditCase } from "./cases.ts";
import { Runner, type Result } from "./runner.ts";

const usage = `npm run test:edits -- [--singles] [--cases N] [--from SEED] [--only ID,…] [--failed]
  [--list] [--jobs N] [--release COMMIT] [--results FILE]
For lives on the lab's hosts: npm run test:edits -- --lives --help`;

interface Options {
  readonly cases: readonly EditCase[];
  readonly jobs: number;
  readonly release: string | undefined;
  readonly results: string;
  readonly list: boolean;
}

const isPass = ({ complaints }: Result): boolean => complaints.length === 0;

function lastFailures(path: string, release: string | undefined): string[] {
  const earlier = readResults<Result & { release?: string }>(path).filter((result) => result.release === release);
  const latest = new Map(earlier.map((result) => [result.id, result]));
  return [...latest.values()].filter((result) => !isPass(result)).map(({ id }) => id);
}

function parseOptions(): Options {
  const text = { type: "string" } as const;
  const flag = { type: "boolean", default: false } as const;
  const { values } = parseArgs({
    options: {
      cases: text,
      from: text,
      only: text,
      jobs: text,
      release: text,
      results: text,
      singles: flag,
      failed: flag,
      list: flag,
    },
  });
  const release = values.release === undefined ? undefined : releaseNamed(values.release);
  const results = resolve(values.results ?? join(project, ".cache", "edits", "results.jsonl"));
  const named = [...(values.only?.split(",") ?? []), ...(values.failed ? lastFailures(results, release) : [])];
  const cases = [...named.map(caseNamed), ...(values.singles ? singles : [])];
  if ((values.cases ?? values.from) !== undefined || (cases.length === 0 && !values.failed)) {
    const from = wholeNumber("from", values.from ?? "1");
    cases.push(...Array.from({ length: wholeNumber("cases", values.cases ?? "10") }, (_, at) => drawnCase(from + at)));
  }
  return { cases, jobs: wholeNumber("jobs", values.jobs ?? "4"), release, results, list: values.list };
}

function readOptions(): Options {
  if (process.argv.includes("--help")) exitWith(0, usage);
  try {
    return parseOptions();
  } catch (error) {
    return exitWith(2, `${(error as Error).message}\n${usage}`);
  }
}

function describeResult(result: Result): string {
  const { id, end, seconds, said, complaints, transcript } = result;
  const codes = new Set(said.map((line) => line.split(":")[0]));
  const head = `${id} | ${[end, ...codes].join(" ")} | ${seconds} s`;
  return isPass(result) ? `passed ${head}` : [`FAILED ${head}`, ...complaints, ...said, transcript].join("\n  ");
}

async function runAll({ cases, jobs, release, results: path }: Options): Promise<Result[]> {
  const lacks = cases.every(({ version }) => version === usualVersion) ? lifeEtcdLacks() : testEtcdLacks();
  if (lacks !== undefined) exitWith(3, lacks);
  const build = await copyBuild(await buildSubject(release));
  process.on("exit", () => rmSync(build, { recursive: true, force: true }));
  const runner = new Runner(join(build, "dist", "cli", "main.js"));
  mkdirSync(dirname(path), { recursive: true });
  const waiting = [...cases];
  const results: Result[] = [];
  // The cases that have begun are finished first, so that they end their members.
  for (const signal of ["SIGINT", "SIGTERM"]) process.once(signal, () => void waiting.splice(0));
  async function work(): Promise<void> {
    for (let one = waiting.shift(); one !== undefined; one = waiting.shift()) {
      const result = await runner.run(one);
      results.push(result);
      console.log(describeResult(result));
      appendFileSync(path, `${JSON.stringify({ release, ...result })}\n`);
    }
  }
  await Promise.all(Array.from({ length: jobs }, work)).finally(() => runner.close());
  return results;
}

const options = readOptions();
if (options.list) console.log(options.cases.map(({ id, end }) => `${id} | ${end}`).join("\n"));
else {
  const results = await runAll(options);
  const passed = results.filter(isPass);
  const ends = ["done", "paused", "refused"].map((end) => `${end}: ${passed.filter((one) => one.end === end).length}`);
  console.log(`\npassed: ${passed.length} of ${results.length} (${ends.join("; ")})`);
  process.exitCode = passed.length === options.cases.length ? 0 : 1;
}
