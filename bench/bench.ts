/**
 * `npm run bench`: measures quorate against anchors, the best known ways to get the same results without it. It prints
 * mostly ratios of medians, measured in turns, because times differ between machines and between minutes.
 */
import { mkdirSync, writeFileSync } from "node:fs";
import { cpus, loadavg } from "node:os";
import { join } from "node:path";
import { project } from "../test/lab/folders.ts";
import { queueOfCores } from "../test/runner/queue.ts";
import { cases, type Case } from "./cases.ts";
import { evaluate, type EvaluatedFigure } from "./measure.ts";
import { exitWithUsage, options } from "./options.ts";
import { table } from "./report.ts";

const runs = options.runs === undefined ? undefined : Number(options.runs);
if (runs !== undefined && !(Number.isInteger(runs) && runs > 0))
  exitWithUsage("--runs requires a whole number above zero");
const words = (options.only ?? "").split(",");
const chosen = cases.filter(({ name }) => words.some((word) => name.startsWith(word)));
const unknown = words.find((word) => !cases.some(({ name }) => name.startsWith(word)));
if (unknown !== undefined)
  exitWithUsage(`there is no bench ${unknown}; available: ${cases.map((entry) => entry.name).join(", ")}`);

function whyNotRun({ needsLab, followsRelease, provide }: Case): string | undefined {
  if (options.release !== undefined && followsRelease !== true) return "it can measure only this checkout";
  const labLacks = needsLab ? process.env["QUORATE_BENCH_LAB_LACKS"] : undefined;
  return labLacks ?? provide?.();
}

interface Results {
  readonly figures: EvaluatedFigure[];
  readonly skipped: string[];
  readonly failed: string[];
}

/** @param at the start of the bench, which names the file */
function save(at: string, results: Results): void {
  const folder = join(project, ".cache", "bench-results");
  mkdirSync(folder, { recursive: true });
  const machine = { cores: cpus().length, model: cpus()[0]?.model, load: loadavg(), node: process.version };
  const text = JSON.stringify({ at, release: options.release, machine, ...results }, undefined, 2);
  writeFileSync(join(folder, `${at.replace(/[:.]/g, "-")}.json`), text);
}

async function measure(entry: Case, { figures, skipped, failed }: Results): Promise<void> {
  const why = whyNotRun(entry);
  if (why !== undefined) return void skipped.push(`${entry.name} was not run: ${why}`);
  console.error(`${entry.name}: ${entry.title}`);
  try {
    figures.push(...(await entry.measure(runs ?? entry.runs)).map(evaluate));
  } catch (error) {
    console.error(error);
    failed.push(`${entry.name} failed: ${error instanceof Error ? error.message : String(error)}`);
  }
}

if (options.list) for (const entry of cases) console.log(`${entry.name.padEnd(12)} ${entry.title}`);
else {
  const endTurn = await queueOfCores().enter("npm run bench", Infinity, () =>
    console.error("waiting for a run of tests"),
  );
  const at = new Date().toISOString();
  const results: Results = { figures: [], skipped: [], failed: [] };
  for (const entry of chosen) {
    await measure(entry, results);
    // A run that is interrupted keeps the figures of its finished cases.
    save(at, results);
  }
  for (const cleanUp of new Set(chosen.map((entry) => entry.cleanUp))) await cleanUp?.();
  endTurn();
  const { figures, skipped, failed } = results;
  console.log(`\n${table(figures)}`);
  for (const line of [...skipped, ...failed]) console.log(line);
  process.exitCode = failed.length === 0 && figures.every((figure) => figure.passed) ? 0 : 1;
}
