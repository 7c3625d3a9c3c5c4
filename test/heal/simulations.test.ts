/**
 * Healing never acts on a failure that is none: the whole monitor on a fake world. `QUORATE_HEAL_SEEDS=1-1000` names the
 * seeds; seed N has the episode number N modulo 9. timelines.test.ts has more seeds, for the history and the policy alone.
 * @module-tag mocks
 * @module-tag slow
 */
import { rmSync } from "node:fs";
import { join } from "node:path";
import { afterEach, expect, test } from "vitest";
import { seed as runSeed } from "../support/matrix.ts";
import { Dice, names } from "./dice.ts";
import { episodes } from "./episodes.ts";
import { graceMs, Site } from "./site.ts";

const kinds = Object.entries(episodes);
const usualFirst = 1 + 2 * kinds.length * (runSeed - 1);
const usual = `${usualFirst}-${usualFirst + 2 * kinds.length - 1}`;
const [first = 1, last = first] = (process.env["QUORATE_HEAL_SEEDS"] ?? usual).split("-").map(Number);
const seeds = Array.from({ length: last - first + 1 }, (_, index) => first + index);

let site: Site;
afterEach(() => site.close());

/** With a `quorate serve` that has no memory, and has seen a stable cluster. */
async function play(seed: number): Promise<void> {
  const dice = new Dice(seed, graceMs);
  for (const state of [".serve", ".serve-2"]) rmSync(join(site.folder, state), { recursive: true, force: true });
  await site.serve();
  await site.pass(dice.between(0, 10_000));
  await kinds[seed % kinds.length]![1](site, dice);
  await site.pass(10_000);
}

const isAction = (decision: string): boolean => /^(acting|done|failed) (?!run$)/.test(decision);

test.each(kinds.map(([kind], index) => [kind, index] as const))("%s: no action", async (_, index) => {
  site = await Site.create();
  for (const seed of seeds.filter((one) => one % kinds.length === index)) {
    site.lines.length = 0;
    await play(seed);
    const changes = (await site.changes()).filter((command) => command !== "operator");
    const done = { actions: site.decisions.filter(isAction), changes, listed: site.listed };
    expect(done, `seed ${seed}\n${site.lines.join("\n")}`).toEqual({ actions: [], changes: [], listed: names });
    await site.stop();
    await site.forgetRuns();
  }
});

test.each([
  ["a dead host", "done replace", (name: string) => site.world.machine(name).powerOff()],
  ["a host that is cut off from all", "done replace", (name: string) => site.isolate(name)],
  ["lost data", "done rebuild", (name: string) => site.world.machine(name).loseData()],
])("after such an episode, %s is healed soon after the grace period", async (_, action, fail) => {
  site = await Site.create();
  // The first monitor must go on.
  await play(seeds.find((seed) => kinds[seed % kinds.length]![0] !== "two serve") ?? 1);
  fail(new Dice(first, graceMs).pick(names));
  await site.until(() => site.decisions.includes(action), 2 * graceMs);
  expect(site.listed).toHaveLength(3);
});
