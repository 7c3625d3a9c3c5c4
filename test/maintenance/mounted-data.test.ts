import { expect, it } from "vitest";
import { noUpkeep } from "../../src/engine/plan/upkeep.ts";
import { planOf, survey } from "../../src/jobs/run/survey/survey.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

it.each([
  ["/", "/var/lib/etcd"],
  ["/var/lib/etcd", "/var/lib/etcd/member"],
])("a rebuild with a disk mounted at %s renames %s, which stays on that disk", async (mount, path) => {
  const world = new FakeWorld(sampleSpec());
  await attempt(world);
  world.machine("b").mount = mount;
  const surveyed = await survey(world.spec, world.session());
  const upkeep = { ...noUpkeep, rebuild: "b", condemned: ["b"], cleared: ["a", "c"] };
  const { problems, stages } = planOf({ ...surveyed, upkeep }, { goal: "rebuilt" });
  const moves = stages.flatMap(({ steps }) => steps.flatMap((step) => (step.kind === "move-aside" ? step.moves : [])));
  expect(problems).toEqual([]);
  expect(moves).toEqual([{ path, to: expect.stringContaining(`${path}.aside-`) }]);
});
