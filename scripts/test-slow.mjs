/**
 * `npm run test:slow`: every tier that `npm test` leaves out and this machine can run. It reports what the others
 * require. `--no-lab` skips the lab. The slow unit tests run beside the end-to-end tests, which mostly wait for etcd.
 */
import { join } from "node:path";
import { labLacks } from "./lab-needs.mjs";
import { project, ready } from "./ready.mjs";
import { chooseSample } from "./sample.mjs";
import { testEtcdLacks } from "./test-etcd.mjs";
import { installPrograms } from "./test-programs.mjs";
import { limitOf, notRun, runCommands, runVitest, summarize } from "./tiers.mjs";

/** The life of a local cluster with another Node version, which depends on the sample. */
const otherNode = [process.execPath, join(project, "scripts", "test-nodes.mjs"), "--life", "--sample"];

async function runLab(noEtcd) {
  if (process.argv.includes("--no-lab")) return notRun("lab", "left out", "--no-lab; run it with `npm run test:lab`");
  const lacks = noEtcd ?? labLacks();
  return lacks === undefined ? runVitest("lab", { limit: limitOf("lab") }) : notRun("lab", "lacking", lacks);
}

chooseSample();
ready();
installPrograms();
const slow = runVitest("slow", {
  project: "unit",
  limit: limitOf("slow"),
  parallel: true,
  env: { QUORATE_UNIT: "slow" },
});
const noEtcd = await testEtcdLacks();
const e2e = noEtcd === undefined ? await runVitest("e2e", { limit: limitOf("e2e") }) : notRun("e2e", "lacking", noEtcd);
const outcomes = [await slow, e2e];
outcomes.push(noEtcd === undefined ? await runCommands("nodes", [otherNode]) : notRun("nodes", "lacking", noEtcd));
outcomes.push(await runLab(noEtcd));
process.exitCode = summarize(outcomes);
