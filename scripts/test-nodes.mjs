/**
 * `npm run test:nodes`: runs the unit tests, and the life cycle of a local cluster with real etcd (up, a changed
 * setting, stop, destroy), on every supported Node version. `--node 22,24` chooses versions, `--life` skips the unit
 * tests, and `--sample` runs one of the newer versions, which QUORATE_SAMPLE determines.
 */
import { createHash } from "node:crypto";
import { spawnSync } from "node:child_process";
import { delimiter, dirname, join } from "node:path";
import { parseArgs } from "node:util";
import { nodeBinary, nodeVersions } from "./nodes.mjs";
import { project, ready } from "./ready.mjs";
import { testEtcdLacks } from "./test-etcd.mjs";
import { runToEnd } from "./tiers.mjs";

const { values } = parseArgs({
  options: { node: { type: "string" }, life: { type: "boolean" }, sample: { type: "boolean" } },
});
const vitest = join(project, "node_modules", "vitest", "vitest.mjs");
/** Timeouts in seconds. */
const limits = { life: 900, unit: 2_600 };

function versions() {
  if (values.node !== undefined) return values.node.split(",");
  const seed = process.env.QUORATE_SAMPLE ?? "all";
  if (!values.sample || seed === "all") return nodeVersions;
  const newer = nodeVersions.slice(1);
  // The seed is a number of commits, or any text; see test/support/sample.ts.
  const turn = /^\d{1,9}$/.test(seed) ? Number(seed) : createHash("sha256").update(seed).digest().readUInt32BE();
  return [newer[turn % newer.length]];
}

ready();
const lacks = await testEtcdLacks();
if (lacks !== undefined) {
  console.error(lacks);
  process.exit(1);
}
const failed = [];
for (const version of versions()) {
  const node = nodeBinary(version);
  const { stdout } = spawnSync(node, ["--version"], { encoding: "utf8" });
  const env = { PATH: `${dirname(node)}${delimiter}${process.env.PATH}` };
  const on = async (name, limit, ...args) => {
    console.log(`\n── Node ${stdout.trim()}: ${name}`);
    const how = await runToEnd([node, vitest, "run", ...args], { env, limit });
    if (how !== "ok") failed.push(`${name} on Node ${stdout.trim()}`);
  };
  await on("the life cycle of a local cluster", limits.life, "--project", "life");
  if (!values.life) await on("the unit tests", limits.unit, "--project", "unit");
}
for (const name of failed) console.error(`FAILED ${name}`);
process.exitCode = failed.length === 0 ? 0 : 1;
