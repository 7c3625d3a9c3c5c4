/** Runs one job, and gives its count and its lines for the ledger. */
import { chmodSync, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { project } from "../lab/folders.ts";
import { partialName, type Duration } from "./durations.ts";
import { isReal, type Tier } from "./files.ts";
import type { Job, TestJob } from "./jobs.ts";
import type { Entry } from "./ledger.ts";
import { runMeasured, type Measured } from "./measured.ts";
import { isRoot, type Isolate } from "./namespaces.ts";
import { showProgress } from "./progress.ts";
import { everyPromise } from "./promises.ts";
import { readReport, type Line } from "./report.ts";
import { countFile, failuresOfJob, sumOf, type Count } from "./results.ts";
import { hasTag } from "./tags.ts";

export type Result = Pick<Entry, "name" | "result" | "wallSeconds" | "cpuSeconds">;

export interface Outcome extends Count, Duration {
  /** Of each of its files, or of the check. */
  readonly results: readonly Result[];
  readonly log: string;
}

export interface Setting {
  readonly isolate: Isolate | undefined;
  /** The seed, in a run of `test:explore`. */
  readonly explored: number | undefined;
  /** Of the tests on real etcd, only those of promises run. */
  readonly onlyPromises: boolean | undefined;
}

const logs = join(project, ".cache", "tests");
const vitest = join(project, "node_modules", "vitest", "vitest.mjs");
const projects: Readonly<Record<Tier, string>> = { unit: "unit", slow: "unit", smoke: "smoke", e2e: "e2e", lab: "lab" };

const downloads = (job: Job): boolean => job.kind === "tests" && job.files.some((file) => hasTag(file, "downloads"));

/** Whether the job has listeners that would meet those of others. A lab makes its own namespaces. */
export const needsNamespace = (job: Job): boolean => job.kind === "tests" && job.tier === "e2e" && !downloads(job);

/** Unit tests get one only from root, since a user namespace would hide who owns a file. */
const takesNamespace = (job: Job): boolean =>
  needsNamespace(job) || (job.kind === "tests" && projects[job.tier] === "unit" && isRoot());

function argvOf(job: Job, { onlyPromises }: Setting): string[] {
  if (job.kind === "check") return ["npm", "run", job.script];
  const reporters = ["--reporter=default", `--reporter=${join(project, "test", "runner", "reporter.ts")}`];
  const files = job.files.map((file) => join(project, file));
  const filter = onlyPromises === true && isReal(job.tier) ? [`--tagsFilter=${everyPromise}`] : [];
  const names = new Set(job.files.map((file) => (hasTag(file, "mocks") ? "mocks" : projects[job.tier])));
  const chosen = [...names].map((name) => `--project=${name}`);
  const workers = job.tier === "slow" ? ["--maxWorkers=1"] : [];
  return [process.execPath, vitest, "run", ...chosen, ...workers, ...filter, ...reporters, ...files];
}

export async function runJob(job: Job, setting: Setting): Promise<Outcome> {
  mkdirSync(logs, { recursive: true });
  const log = join(logs, `${job.name.replace(/^test\/|\.test\.ts$/g, "").replaceAll(/[/ :]/g, "-")}.log`);
  // A short name, since the path of a socket has at most 107 bytes. Some tests act as another user.
  const scratch = mkdtempSync(join(tmpdir(), "q"));
  chmodSync(scratch, 0o1777);
  const report = join(scratch, "report.jsonl");
  const isolate = takesNamespace(job) ? setting.isolate : undefined;
  const env = {
    TMPDIR: scratch,
    QUORATE_REPORT: report,
    QUORATE_OWN_NETWORK: isolate === undefined ? "no" : "yes",
    // Node would strip the types of the source at each start, and quorate keeps no code below a shared TMPDIR.
    NODE_COMPILE_CACHE: join(project, ".cache", "node"),
    QUORATE_EXPLORE: String(setting.explored ?? ""),
    // Each start of Node would read these CAs, and only a download needs them.
    NODE_EXTRA_CA_CERTS: downloads(job) ? process.env["NODE_EXTRA_CA_CERTS"] : undefined,
  };
  const endProgress = job.kind === "tests" && job.tier === "unit" ? showProgress(job, report) : undefined;
  const measured = await runMeasured({ argv: argvOf(job, setting), env, isolate, log, report }).finally(endProgress);
  const outcome = job.kind === "check" ? ofCheck(job.name, measured) : ofTests(job, measured, readReport(report));
  if (outcome.failures.length === 0) rmSync(scratch, { recursive: true, force: true, maxRetries: 3 });
  return { ...outcome, log };
}

function ofCheck(name: string, { exit, wallSeconds, cpuSeconds }: Measured): Omit<Outcome, "log"> {
  const count = exit === "ok" ? { passed: 1, failures: [] } : { passed: 0, failures: [`${name} failed`] };
  const results = [{ name, result: resultOf(count), wallSeconds, cpuSeconds }];
  return { ...count, wallSeconds, cpuSeconds, results };
}

function ofTests(job: TestJob, measured: Measured, lines: readonly Line[]): Omit<Outcome, "log"> {
  const whole = {
    wallSeconds: measured.wallSeconds,
    cpuSeconds: measured.cpuSeconds + secondsOf(lines, "cpu of host"),
  };
  const ofJob = { passed: 0, failures: failuresOfJob(job.name, lines, measured.exit) };
  const counts: Count[] = [ofJob];
  const results: Result[] = [];
  for (const file of job.files) {
    const own = lines.filter((line) => "file" in line && line.file === file);
    const count = countFile(file, own);
    const share = { wallSeconds: secondsOf(own, "file ended"), cpuSeconds: 0 };
    counts.push(count);
    const name = own.some(({ kind }) => kind === "left out") ? partialName(file) : file;
    results.push({ name, result: resultOf(sumOf([ofJob, count])), ...(projects[job.tier] === "unit" ? share : whole) });
  }
  return { ...sumOf(counts), ...whole, results };
}

const resultOf = ({ failures }: Count): Result["result"] => (failures.length === 0 ? "passed" : "failed");

function secondsOf(lines: readonly Line[], kind: "file ended" | "cpu of host"): number {
  return lines.reduce((sum, line) => (line.kind === kind ? sum + line.seconds : sum), 0);
}
