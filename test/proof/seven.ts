/** Measures planning for a cluster of seven. */
import { converge } from "../../src/engine/plan/converge.ts";
import type { Plan } from "../../src/engine/plan/plan.ts";
import { changes } from "./changes.ts";
import { worldsOf, type World } from "./worlds.ts";

/**
 * Seven healthy members with a leader, and a change of the file. Each call creates new objects, so no cache applies.
 */
export function worldOfSeven(name: string): World {
  const change = changes.find((one) => one.name === name);
  if (change === undefined) throw new Error(`no such change: ${name}`);
  let index = 0;
  for (const world of worldsOf(change, 7)) {
    index += 1;
    if (index === 2) return world();
  }
  throw new Error(`seven members cannot change like that: ${name}`);
}

export const costly = ["upgrade by two hops", "move house"] as const;

export const planSeven = ({ request, facts }: World): Plan => converge(request, facts, []);

/** @param cpu milliseconds of CPU used so far */
export function printSeven(cpu: () => number): string {
  return costly
    .map((name) => {
      const taken = Array.from({ length: 9 }, () => {
        const world = worldOfSeven(name);
        const begin = cpu();
        const plan = planSeven(world);
        return { milliseconds: cpu() - begin, stages: plan.stages.length };
      });
      const sorted = taken.map(({ milliseconds }) => milliseconds).toSorted((a, b) => a - b);
      return `7 members, ${name}: ${taken[0]?.stages} stages; ${taken[0]?.milliseconds.toFixed(1)} ms of CPU the first time, ${sorted[4]?.toFixed(1)} ms as the median of nine, all without a cache`;
    })
    .join("\n");
}
