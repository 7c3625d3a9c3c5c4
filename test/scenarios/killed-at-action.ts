/** Kills quorate in the middle of a step. */
import { attempt, type Attempt, type AttemptOptions } from "../fake/attempt.ts";
import type { FakeSession, FakeWorld } from "../fake/fake-world.ts";
import { Killed } from "../fake/killed.ts";

export function die(session: FakeSession): never {
  session.kill();
  throw new Killed();
}

/** @param at quorate is killed before this action, counted from 1 over all hosts; never if there are fewer actions */
export async function killedAtAction(world: FakeWorld, at: number, options: AttemptOptions = {}): Promise<Attempt> {
  let session: FakeSession | undefined;
  let count = 0;
  for (const machine of world.machines)
    machine.beforeAction = () => {
      count += 1;
      if (count === at && session !== undefined) die(session);
    };
  const ended = await attempt(world, { ...options, onEvent: (_, current) => (session = current) });
  for (const machine of world.machines) machine.beforeAction = undefined;
  return ended;
}
