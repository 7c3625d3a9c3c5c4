/** The records of places and of unexpected members, from which `destroy` knows where to look. */
import { beforeAll, expect, it } from "vitest";
import { recordKnownMembers, recordUnexpectedMembers } from "../../src/engine/apply/known-members.ts";
import { memberNamed } from "../../src/cluster-file/spec.ts";
import type { Observation } from "../../src/engine/observe/observation.ts";
import type { Plan } from "../../src/engine/plan/plan.ts";
import { survey } from "../../src/jobs/run/survey/survey.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { running } from "../fake/restoring.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { otherwise } from "../plan/world-of.ts";
import { stepOf } from "../properties/arbitrary/step.ts";

const spec = sampleSpec();
let observation: Observation;
beforeAll(async () => {
  ({ observation } = await survey(spec, (await running()).session()));
});

it("a place is kept, unless its member has left it with its data", async () => {
  const [world, five] = [new FakeWorld(spec).session(), sampleSpec({ members: 5 })];
  await world.ledger.recordPlaces(five.members);
  const moved = { ...stepOf("update-member", spec, memberNamed(spec, "b")), from: memberNamed(five, "d").peer.url };
  const plan = { before: otherwise({}).facts, stages: [{ steps: [moved] }] } as unknown as Plan;
  await recordKnownMembers(world, spec, plan);
  expect((await world.ledger.places()).map(({ name }) => name).sort()).toEqual(["a", "b", "c", "e"]);
});

it("an unexpected member is recorded until a member list shows that it is expected or gone", async () => {
  const world = new FakeWorld(spec).session();
  const recorded = async (members: number, observed: Observation): Promise<string[]> => {
    await recordUnexpectedMembers(world, { ...spec, members: spec.members.slice(0, members) }, observed);
    return (await world.ledger.unexpectedMembers()).map(({ name }) => name);
  };
  expect(await recorded(2, observation)).toEqual(["c"]);
  expect(await recorded(2, { ...observation, etcd: {} })).toEqual(["c"]);
  expect(await recorded(3, observation)).toEqual([]);
});
