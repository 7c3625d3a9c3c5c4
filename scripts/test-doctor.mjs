/**
 * `npm run test:doctor`: causes each fault for real, and counts the answers of `quorate doctor`. With words, it runs only
 * the files that have one in their paths. `--replay` runs none, and judges the evidence of the last run again.
 * `--record` keeps the evidence in the project, for test/doctor/recorded.test.ts.
 */
import { spawnSync } from "node:child_process";
import { rmSync } from "node:fs";
import { join } from "node:path";
import { project, ready } from "./ready.mjs";

const args = process.argv.slice(2);
const flags = args.filter((arg) => arg.startsWith("--"));
const words = args.filter((arg) => !arg.startsWith("--"));
const outcomes = join(project, ".cache", "doctor");
process.env.QUORATE_DOCTOR_OUTCOMES = outcomes;

const node = (...argv) => spawnSync(process.execPath, argv, { cwd: project, stdio: "inherit" }).status ?? 1;

/** An exploration has each trial on each of its versions. @returns the exit code */
function runTrials() {
  rmSync(outcomes, { recursive: true, force: true });
  const files = words.length > 0 ? words : ["test/doctor/trials/", "test/lab/doctor-"];
  return node("scripts/test.mjs", "explore", "--seed", "1", ...files);
}

ready();
const code = flags.includes("--replay") ? 0 : runTrials();
process.exitCode = node("test/doctor/trials/report.ts", ...flags) || code;
