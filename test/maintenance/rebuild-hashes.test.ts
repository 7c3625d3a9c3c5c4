/** A hash makes a member read its whole database, so a rebuild asks for no more than it needs. */
import { expect, test, vi } from "vitest";
import { worldContext } from "../../src/jobs/connect/world-context.ts";
import { rebuild, type RebuildResult } from "../../src/jobs/recover/rebuild.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

/** Rebuilds c. @returns with the number of hashes that a has given */
async function rebuilt(fault: (world: FakeWorld) => void): Promise<RebuildResult & { readonly hashed: number }> {
  const world = new FakeWorld(sampleSpec());
  await attempt(world);
  fault(world);
  const session = world.session();
  const ask = session.cluster.member.bind(session.cluster);
  let hashed = 0;
  vi.spyOn(session.cluster, "member").mockImplementation((url) => ({
    ...ask(url),
    hashKv(...asked) {
      if (url === world.spec.members[0]?.client.url) hashed += 1;

      return ask(url).hashKv(...asked);
    },
  }));
  const context = worldContext(world.spec, session, { command: "quorate rebuild" });
  const result = await rebuild(context, { member: "c", confirm: () => true, skipHostChecks: true });
  await session.close();
  return { ...result, hashed };
}

// The third hash is for the question whether the rebuild loses writes.
test("the others are compared once before a member that is down joins again, and all once afterwards", async () => {
  const { outcome, hashed, survey, hashes } = await rebuilt((world) => world.machine("c").supervisor.stop());
  expect({ outcome, hashed, before: survey.sources?.agreeing, after: hashes?.agreeing }).toEqual({
    outcome: "done",
    hashed: 3,
    before: ["a", "b"],
    after: ["a", "b", "c"],
  });
});

test("others that differ still refuse the rebuild", async () => {
  const { outcome, survey } = await rebuilt((world) => {
    world.machine("c").supervisor.stop();
    world.machine("b").corruption = "x";
  });
  expect([outcome, survey.upkeep?.doubt]).toEqual(["refused", expect.stringContaining("not have the same data")]);
});
