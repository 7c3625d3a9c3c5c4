/** Runs the whole proof in several processes. */
import { fork } from "node:child_process";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { changes } from "./changes.ts";
import { cpu, newTally, prove, type Tally } from "./proof.ts";
import { isUpkeep, upkeepGoals } from "./promises.ts";
import { openRecord, type Part } from "./record.ts";
import { cachingPlanner } from "./remember.ts";
import { some } from "./sample.ts";
import { addTally, formatTally } from "./say.ts";
import { printSeven } from "./seven.ts";
import { carefulPlanner, casesOf } from "./upkeep.ts";
import { worldsOf, type World } from "./worlds.ts";
import { withEveryLayout } from "./client-worlds.ts";

const { values } = parseArgs({
  options: {
    list: { type: "boolean" },
    count: { type: "boolean" },
    change: { type: "string" },
    goal: { type: "string", default: "running" },
    members: { type: "string", default: "5" },
    least: { type: "string", default: "1" },
    every: { type: "string", default: "1" },
    seed: { type: "string", default: "0" },
    orders: { type: "boolean", default: false },
    clients: { type: "boolean", default: false },
    jobs: { type: "string", default: "2" },
    record: { type: "string" },
    part: { type: "string" },
  },
});

const chosen = changes.filter(({ name }) => values.change === undefined || name === values.change);
const [least, most] = [Number(values.least), Number(values.members)];
const sizes = Array.from({ length: most - least + 1 }, (_, index) => least + index);
const goal = upkeepGoals.find((one) => one === values.goal) ?? "running";
if (goal !== values.goal) throw new Error(`the proof has no goal ${values.goal}`);
const [jobs, every, seed] = [Number(values.jobs), Number(values.every), Number(values.seed)];

if (values.list === true) for (const { name } of chosen) console.log(name);
else if (values.count === true) printCounts();
else if (values.part !== undefined) workOn(JSON.parse(values.part) as Part);
else await askAll();

function printCounts(): void {
  let total = 0;
  for (const change of chosen) {
    const counts = sizes.map((size) => countOf(worldsOf(change, size, values.orders)));
    total += counts.reduce((sum, count) => sum + count, 0);
    console.log(`${change.name}: ${counts.map((count, index) => `${count} of ${sizes[index]}`).join(", ")}`);
  }
  console.log(`${total} worlds`);
}

function countOf(worlds: Iterable<unknown>): number {
  let count = 0;
  for (const _world of worlds) count += 1;
  return count;
}

/** Runs one part. Each part has its own process, so that the planner's cache has no entries of other parts. */
function workOn({ change: name, size, orders }: Part): void {
  const tally = newTally();
  // The cache knows only the members' facts.
  const planner = isUpkeep(goal) ? carefulPlanner() : values.clients ? undefined : cachingPlanner();
  const variants = (world: World): Iterable<World> =>
    isUpkeep(goal) ? casesOf(world, goal) : values.clients ? withEveryLayout(world) : [world];
  for (const change of chosen)
    if (change.name === name)
      for (const world of some(change, size, every, seed, orders))
        for (const one of variants(world)) prove(one, tally, planner);
  tally.cpu = cpu();
  process.send?.(tally);
}

async function askAll(): Promise<void> {
  const begin = performance.now();
  const record = openRecord(values.record);
  const parts = sizes.flatMap((size) =>
    chosen.map(({ name: change }): Part => ({
      goal: values.clients ? "clients" : goal,
      change,
      size,
      every,
      seed,
      orders: values.orders,
    })),
  );
  const open = parts.filter((part) => record.tallyOf(part) === undefined);
  if (open.length < parts.length)
    console.log(`${parts.length - open.length} of ${parts.length} parts are done already`);
  const work = async (): Promise<void> => {
    for (let part = open.shift(); part !== undefined; part = open.shift()) {
      const tally = await provePart(part);
      record.keep(part, tally);
      console.log(formatTally(`${part.size} members, ${part.change}`, tally).split("\n")[0]);
    }
  };
  await Promise.all(Array.from({ length: jobs }, work));
  for (const size of sizes) {
    const tallies = parts.filter((part) => part.size === size).map((part) => record.tallyOf(part) ?? newTally());
    console.log(formatTally(`\nclusters of ${size}`, tallies.reduce(addTally, newTally())));
  }
  const total = parts.map((part) => record.tallyOf(part) ?? newTally()).reduce(addTally, newTally());
  console.log(formatTally("\nin total", total));
  console.log(`  ${((performance.now() - begin) / 1_000).toFixed(0)} s in ${jobs} processes`);
  console.log(printSeven(cpu));
  process.exitCode = Object.keys(total.violations).length > 0 ? 1 : 0;
}

function provePart(part: Part): Promise<Tally> {
  return new Promise((resolve, reject) => {
    const child = fork(fileURLToPath(import.meta.url), [...process.argv.slice(2), "--part", JSON.stringify(part)]);
    child.on("message", (tally: Tally) => resolve(tally));
    child.on("exit", (code) => reject(new Error(`${part.size} members, ${part.change}: ended with ${code}`)));
  });
}
