/** Provides what jobs need, runs them, prints each result, and adds it to the ledger. */
import { readFileSync } from "node:fs";
import { relative } from "node:path";
import { project } from "../lab/folders.ts";
import type { Job } from "./jobs.ts";
import { append } from "./ledger.ts";
import { findIsolation } from "./namespaces.ts";
import { provideFor } from "./needs.ts";
import { queueOfControlPlanes, queueOfCores } from "./queue.ts";
import { sumOf, type Count } from "./results.ts";
import { needsNamespace, runJob, type Outcome, type Result } from "./run-job.ts";
import { runInTurn } from "./schedule.ts";
import type { Summary } from "./summary.ts";
import { headOf, treeOf } from "./tree.ts";

export interface Run {
  /** The hash of the tree from which `dist` was built. */
  readonly tree: string | undefined;
  readonly secondsLeft: () => number;
  /** The seed, in a run of `test:explore`. */
  readonly explored?: number;
  /** As in `Setting`. */
  readonly onlyPromises?: boolean;
}

export async function runJobs(
  jobs: readonly Job[],
  { tree, secondsLeft, explored, onlyPromises }: Run,
): Promise<Summary> {
  const commit = headOf(project);
  const lacks = await provideFor(jobs.flatMap((job) => (job.kind === "tests" ? job.files : [])));
  const isolate = findIsolation();
  let runnable = jobs.flatMap((job): Job[] => {
    if (job.kind === "check") return [job];
    const files = job.files.filter((file) => !lacks.has(file));
    return files.length === 0 ? [] : [{ ...job, files }];
  });
  if (isolate === undefined && runnable.some(needsNamespace)) {
    console.log("This user may make no network namespace, so the e2e files run one at a time.");
    runnable = runnable.map((job) => (needsNamespace(job) ? { ...job, weight: Infinity } : job));
  }

  const counts: Count[] = [];
  const run = async (job: Job): Promise<void> => {
    const outcome = await runJob(job, { isolate, explored, onlyPromises });
    counts.push(outcome);
    const tested = {
      at: new Date().toISOString(),
      tree: treeOf(project) === tree ? tree : undefined,
      commit,
      explored,
    };
    append(outcome.results.map((result) => ({ ...rounded(result), ...tested })));
    print(job, outcome, `${counts.length}/${runnable.length}`);
  };
  const queues = { queue: queueOfCores(), controlPlanes: queueOfControlPlanes() };
  const left = await runInTurn(runnable, { ...queues, secondsLeft, run, say: console.log });
  return { ...sumOf(counts), lacks, left };
}

function rounded(result: Result): Result {
  const toTenths = (seconds: number): number => Math.round(seconds * 10) / 10;
  return { ...result, wallSeconds: toTenths(result.wallSeconds), cpuSeconds: toTenths(result.cpuSeconds) };
}

function print({ name }: Job, outcome: Outcome, progress: string): void {
  const hasFailed = outcome.failures.length > 0;
  const times = `${outcome.wallSeconds.toFixed(0).padStart(4)} s, CPU ${outcome.cpuSeconds.toFixed(0).padStart(4)} s`;
  if (hasFailed) console.log(`\n── ${relative(project, outcome.log)}\n${readFileSync(outcome.log, "utf8")}`);
  console.log(`${progress.padStart(7)} ${hasFailed ? "failed" : "passed"} ${times}  ${name}`);
}
