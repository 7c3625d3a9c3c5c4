/** A plan adds a member only where etcd accepts that. The fake etcd refuses by its own copy of the rule. */
import { expect, test } from "vitest";
import { planOf, survey } from "../../src/jobs/run/survey/survey.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import type { Spec } from "../../src/cluster-file/spec.ts";

async function withDeadVoter(members: number, version: string): Promise<{ world: FakeWorld; spec: Spec }> {
  const world = new FakeWorld(sampleSpec({ members, version }));
  const spec = sampleSpec({ members: members + 1, version });
  world.add(spec);
  await attempt(world);
  world.machine("b").powerOff();
  world.etcd.settle();
  return { world, spec };
}

test.each([
  [3, "3.5.30"],
  [5, "3.5.16"],
])("with one of %i voters dead on %s, the plan that adds a member is refused", async (members, version) => {
  const { world, spec } = await withDeadVoter(members, version);
  const { stages, problems } = planOf(await survey(spec, world.session(world.operator, spec)));
  expect(stages).toEqual([]);
  expect(problems).toContainEqual(expect.objectContaining({ code: "E_CHANGE_REFUSED", member: "b" }));
});

test("with one of 5 voters dead on 3.5.30, a member joins", async () => {
  const { world, spec } = await withDeadVoter(5, "3.5.30");
  await attempt(world, { spec });
  const { before } = planOf(await survey(spec, world.session(world.operator, spec)));
  expect(before.members["f"]).toMatchObject({ listed: "started", learner: false });
});
