/**
 * `npm run bench`: measures quorate against anchors, the best known ways to get the same results without it. It prints
 * mostly ratios of medians, measured in turns, because times differ between machines and between minutes.
 */
import { mkdirSync, writeFileSync } from "node:fs";
import { cpus, loadavg } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { project } from "../test/lab/folders.js";
import { Queue } from "../test/runner/queue.js";
import { cases } from "./cases.js";
import { evaluate, type EvaluatedFigure } from "./measure.js";
import { table } from "./report.js";

function exitWithUsage(problem: string): never {
  console.error(`${problem}\nnpm run bench -- [--list] [--only NAME,…] [--runs N]`);
  process.exit(2);
}

function parseOptions(): { only?: string | undefined; runs?: string | undefined; list: boolean } {
  try {
    return parseArgs({
      options: { only: { type: "string" }, runs: { type: "string" }, list: { type: "boolean", default: false } },
    }).values;
  } catch (error) {
    return exitWithUsage((error as Error).message);
  }
}

const values = parseOptions();
const runs = values.runs === undefined ? undefined : Number(values.runs);
if (runs !== undefined && !(Number.isInteger(runs) && runs > 0))
  exitWithUsage("--runs requires a whole number above zero");
const words = (values.only ?? "").split(",");
const chosen = cases.filter(({ name }) => words.some((word) => name.includes(word)));
const unknown = words.find((word) => !cases.some(({ name }) => name.includes(word)));
if (unknown !== undefined)
  exitWithUsage(`there is no bench ${unknown}; available: ${cases.map((entry) => entry.name).join(", ")}`);

if (values.list) for (const entry of cases) console.log(`${entry.name.padEnd(12)} ${entry.title}`);
else {
  const endTurn = await new Queue().enter("npm run bench", Infinity, () => console.error("waiting for a run of tests"));
  const figures: EvaluatedFigure[] = [];
  const skipped: string[] = [];
  const failed: string[] = [];
  for (const entry of chosen) {
    if (entry.needsLab && process.env["QUORATE_BENCH_LAB_LACKS"]) {
      skipped.push(`${entry.name} was not run: ${process.env["QUORATE_BENCH_LAB_LACKS"]}`);
      continue;
    }
    console.error(`${entry.name}: ${entry.title}`);
    try {
      for (const figure of await entry.measure(runs ?? entry.runs)) figures.push(evaluate(figure));
    } catch (error) {
      console.error(error);
      failed.push(`${entry.name} failed: ${error instanceof Error ? error.message : String(error)}`);
    }
  }
  endTurn();
  const folder = join(project, ".cache", "bench-results");
  mkdirSync(folder, { recursive: true });
  const at = new Date().toISOString();
  const machine = { cores: cpus().length, model: cpus()[0]?.model, load: loadavg(), node: process.version };
  writeFileSync(
    join(folder, `${at.replace(/[:.]/g, "-")}.json`),
    JSON.stringify({ at, machine, figures, skipped, failed }, undefined, 2),
  );
  console.log(`\n${table(figures)}`);
  for (const line of [...skipped, ...failed]) console.log(line);
  process.exitCode = failed.length === 0 && figures.every((figure) => figure.passed) ? 0 : 1;
}
