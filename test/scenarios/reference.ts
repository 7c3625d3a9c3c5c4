/** The state of a cluster after an undisturbed run, for comparison. */
import type { Facts } from "../../src/engine/observe/facts.ts";
import { attempt, factsNow } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import type { Spec } from "../../src/cluster-file/spec.ts";

/** The facts with the number of leaders instead of the leader, because any member may be elected. */
export function withAnyLeader(facts: Facts): Facts & { readonly leaders: number } {
  const members = Object.entries(facts.members);
  return {
    ...facts,
    members: Object.fromEntries(members.map(([name, member]) => [name, { ...member, leader: false }])),
    leaders: members.filter(([, { leader }]) => leader).length,
  };
}

export async function formedFacts(
  spec: Spec,
): Promise<{ readonly facts: Facts; readonly boundaries: number; readonly actions: number }> {
  const world = new FakeWorld(spec);
  const { boundaries } = await attempt(world);
  const actions = world.machines.reduce((sum, machine) => sum + machine.actions, 0);
  return { facts: withAnyLeader(await factsNow(world)), boundaries, actions };
}
