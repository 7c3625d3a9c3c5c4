import { expect, it } from "vitest";
import { settledPlan } from "../../src/jobs/run/settled-plan.ts";
import { planOf, survey } from "../../src/jobs/run/survey/survey.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

it("surveys again while members run and none answers yet, instead of reporting lost data", async () => {
  const world = new FakeWorld(sampleSpec());
  await attempt(world);
  for (const machine of world.machines) machine.powerOff();
  world.machine("c").loseData();
  for (const machine of world.machines) machine.powerOn();
  const session = world.session();
  const options = { replaceData: ["c"] };
  const atOnce = planOf(await survey(world.spec, session), options);
  expect(atOnce.problems.map(({ code }) => code)).toContain("E_DATA_LOST");
  const { plan } = await settledPlan(world.spec, session, options);
  expect(plan.problems).toEqual([]);
  expect(plan.stages[0]?.steps).toMatchObject([{ kind: "remove-member", member: "c" }]);
});
