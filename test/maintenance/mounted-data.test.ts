import { expect, it } from "vitest";
import { noUpkeep } from "../../src/engine/plan/upkeep.js";
import { planOf, survey } from "../../src/use-cases/change/survey.js";
import { attempt } from "../fake/attempt.js";
import { FakeWorld } from "../fake/fake-world.js";
import { sampleSpec } from "../fake/sample-spec.js";

it("a member is not removed for rebuilding when its data cannot be renamed", async () => {
  const world = new FakeWorld(sampleSpec());
  await attempt(world);
  const codes = async (mount: string): Promise<string[]> => {
    world.machine("b").mount = mount;
    const surveyed = await survey(world.spec, world.session());
    const upkeep = { ...noUpkeep, rebuild: "b", condemned: ["b"], cleared: ["a", "c"] };
    const { problems } = planOf({ ...surveyed, upkeep }, { goal: "rebuilt" });
    return problems.map(({ code }) => code);
  };
  expect(await codes("/")).toEqual([]);
  expect(await codes("/var/lib/etcd")).toEqual(["E_DATA_MOUNT"]);
});
