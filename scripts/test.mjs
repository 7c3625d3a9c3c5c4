/**
 * `npm test`: runs every tier that this machine can run, and reports what the others require. `--no-lab` skips the lab.
 * The unit tests run in parallel with the end-to-end tests, which mostly wait for etcd. The commit determines the
 * samples of large matrices (test/support/sample.ts); `--full` runs them completely.
 */
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { labLacks } from "./lab-needs.mjs";
import { project, ready } from "./ready.mjs";
import { testEtcdLacks } from "./test-etcd.mjs";
import { installPrograms } from "./test-programs.mjs";
import { limits, notRun, runCommands, runVitest, summarize } from "./tiers.mjs";

process.env.QUORATE_SAMPLE = process.argv.includes("--full") ? "all" : (process.env.QUORATE_SAMPLE ?? seedOfCommit());
const withLab = !process.argv.includes("--no-lab");
const bin = (name) => join(project, "node_modules", ".bin", name);
/** Seconds for all tiers, slightly less than CI allows, so that a slow tier is stopped here and reported as failed. */
const totalSeconds = 5_100;
const limitOf = (tier) => {
  if (process.env.QUORATE_SAMPLE === "all") return 4 * limits[tier];
  return Math.max(1, Math.min(limits[tier], Math.round(totalSeconds - process.uptime())));
};

/**
 * @returns the number of commits, which selects the next sample with each commit. In a shallow clone, it is unknown,
 *   and the hash of the committed files selects the sample. "all" outside of a git repository.
 */
function seedOfCommit() {
  const git = (...args) => spawnSync("git", args, { cwd: project, encoding: "utf8" }).stdout?.trim() ?? "";
  const isShallow = git("rev-parse", "--is-shallow-repository") !== "false";
  return git(...(isShallow ? ["rev-parse", "HEAD^{tree}"] : ["rev-list", "--count", "HEAD"])) || "all";
}

/** The commands of `npm run lint`, each of which counts as one test. */
const lintCommands = JSON.parse(readFileSync(join(project, "package.json"), "utf8"))
  .scripts.lint.split(" && ")
  .map((command) => command.split(" "))
  .map(([name, ...args]) => [bin(name), ...args]);

const { QUORATE_SAMPLE: sample } = process.env;
if (sample === "all") console.log("sample: all, every cell of every matrix");
else console.log(`sample: ${sample} (QUORATE_SAMPLE=${sample} repeats it, \`npm run test:full\` runs everything)`);
const tsc = [process.execPath, join(project, "node_modules", "typescript-7", "bin", "tsc")];

ready();
installPrograms();
const etcd = testEtcdLacks();
const check = await runCommands(
  "check",
  [".", "src/serve/page"].map((folder) => [...tsc, "--noEmit", "-p", folder]),
);
const lint = await runCommands("lint", lintCommands);
const unit = runVitest("unit", { limit: limitOf("unit"), parallel: true });
const noEtcd = await etcd;
const outcomes = [check, lint];
const e2e = noEtcd === undefined ? await runVitest("e2e", { limit: limitOf("e2e") }) : notRun("e2e", "lacking", noEtcd);
outcomes.push(await unit, e2e);
// The life cycle of a local cluster with another Node version, which depends on the sample.
const life = [process.execPath, join(project, "scripts", "test-nodes.mjs"), "--life", "--sample"];
outcomes.push(noEtcd === undefined ? await runCommands("nodes", [life]) : notRun("nodes", "lacking", noEtcd));
if (withLab) {
  const lacks = noEtcd ?? labLacks();
  outcomes.push(
    lacks === undefined ? await runVitest("lab", { limit: limitOf("lab") }) : notRun("lab", "lacking", lacks),
  );
} else outcomes.push(notRun("lab", "left out", "--no-lab; run it with `npm run test:lab`"));
process.exitCode = summarize(outcomes);
