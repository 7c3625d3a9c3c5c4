/** `npm run test:rescue`: runs many cases, and counts those in which quorate got less back than etcd's own tools. */
import { parseArgs } from "node:util";
import { caseOf, describeCase } from "./cases.ts";
import { runCase, versions, type Result } from "./trial.ts";

const { values } = parseArgs({
  options: {
    cases: { type: "string", default: "10" },
    seed: { type: "string", default: "1" },
    only: { type: "string" },
    jobs: { type: "string", default: "5" },
    list: { type: "boolean", default: false },
  },
});
const seeds =
  values.only?.split(",").map(Number) ??
  Array.from({ length: Number(values.cases) }, (_, index) => Number(values.seed) + index);
const jobs = Number(values.jobs);
if (seeds.length === 0 || jobs < 1 || ![...seeds, jobs].every((one) => Number.isSafeInteger(one) && one >= 0))
  throw new Error("--cases, --seed and --jobs take whole numbers, and --only takes seeds such as 3,17");

const waiting = seeds.map((seed) => caseOf(seed, versions));
const results: Result[] = [];

// Members outlive this process, so the cases that have begun are finished first.
for (const signal of ["SIGINT", "SIGTERM"] as const) process.once(signal, () => void waiting.splice(0));

async function work(): Promise<void> {
  for (let one = waiting.shift(); one !== undefined; one = waiting.shift()) {
    const result = await runCase(one, true);
    results.push(result);
    console.log(`${describeCase(one)}\n  ${result.outcome}: ${result.summary}`);
  }
}

if (values.list) console.log(waiting.map(describeCase).join("\n"));
else {
  await Promise.all(Array.from({ length: jobs }, work));
  const count = (outcome: Result["outcome"]): number => results.filter((one) => one.outcome === outcome).length;
  console.log(`\netcd ${versions.join(", ")}`);
  console.log(`cases: ${results.length}; rescued: ${count("rescued")}; nothing to save: ${count("nothing to save")}`);
  console.log(`failed for another reason: ${count("failed")}`);
  console.log(`got less than by hand: ${count("less")}`);
  process.exitCode = count("rescued") + count("nothing to save") === seeds.length ? 0 : 1;
}
