/**
 * `npm test`: types, lint, the quick unit tests, and the life of one real cluster. It needs no root, installs no
 * program and builds no etcd. scripts/test-slow.mjs has the other tiers.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { project, ready } from "./ready.mjs";
import { chooseSample } from "./sample.mjs";
import { lifeEtcdLacks, lifeVersion } from "./test-etcd.mjs";
import { limitOf, notRun, runCommands, runVitest, summarize } from "./tiers.mjs";

const tsc = [process.execPath, join(project, "node_modules", "typescript-7", "bin", "tsc")];
const checkCommands = [".", "src/serve/page"].map((folder) => [...tsc, "--noEmit", "-p", folder]);

/** The commands of `npm run lint`, each of which counts as one test. */
const lintCommands = JSON.parse(readFileSync(join(project, "package.json"), "utf8"))
  .scripts.lint.split(" && ")
  .map((command) => command.split(" "))
  .map(([name, ...args]) => [join(project, "node_modules", ".bin", name), ...args]);

async function runLife() {
  const lacks = await lifeEtcdLacks();
  if (lacks !== undefined) return notRun("life", "lacking", lacks);
  return runVitest("life", { limit: limitOf("life"), parallel: true, env: { QUORATE_LIFE_ETCD: lifeVersion } });
}

chooseSample();
ready();
// The cluster mostly waits, so it runs beside the other tiers.
const life = runLife();
const check = await runCommands("check", checkCommands);
const lint = await runCommands("lint", lintCommands);
const unit = await runVitest("unit", { limit: limitOf("unit"), env: { QUORATE_UNIT: "quick" } });
process.exitCode = summarize([check, lint, unit, await life]);
console.log("\n`npm run test:slow` runs the other tiers.");
