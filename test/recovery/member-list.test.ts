import { expect, test } from "vitest";
import { planRecovery } from "../../src/jobs/recover/plan-recovery.ts";
import { attempt, factsNow } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { only } from "../scenarios/changes.ts";

test("--replace-data also holds while a lost member is removed", async () => {
  const world = new FakeWorld(only("abcde"));
  await attempt(world);
  world.machine("e").powerOff();
  world.machine("d").loseData();
  await world.clock.sleep(10_000);

  const spec = only("abcd");
  const session = world.session(undefined, spec);
  const { diagnosis, surveyed, planning, plan } = await planRecovery(spec, session, { replaceData: ["d"] });
  await session.close();
  expect(diagnosis.case).toBe("member-list");
  expect(plan.problems.filter(({ code }) => code === "E_DATA_LOST")).toEqual([]);

  await attempt(world, { ...planning, spec, closer: async () => surveyed });
  const { members } = await factsNow(world, { spec });
  expect(members["d"]).toMatchObject({ serving: "yes", learner: false, data: "ours" });
});
