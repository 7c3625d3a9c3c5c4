/**
 * The commands that a plan's problems advise have the flags that named the cluster.
 * @module-tag slow
 */
import { expect, test } from "vitest";
import { digestOf } from "../../src/engine/plan/digest.ts";
import { planOf, survey } from "../../src/jobs/run/survey/survey.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { dataHazards } from "./hazard-cases/data.ts";
import { memberHazards } from "./hazard-cases/members.ts";
import { placeHazards } from "./hazard-cases/places.ts";
import { trustHazards } from "./hazard-cases/trust.ts";
import { upkeepHazards } from "./hazard-cases/upkeep.ts";
import { problemsIn } from "./observed.ts";

const words = ["-f", "my.yaml"];

test("hazards advise no command without the cluster file", () => {
  const advised = [dataHazards, memberHazards, placeHazards, trustHazards, upkeepHazards]
    .flatMap((situations) => Object.values(situations))
    .flatMap((situation) => problemsIn({ ...situation, spec: { ...situation.spec, words } }))
    .flatMap(({ next }) => next?.match(/`quorate [a-z][^`]*`/g) ?? []);
  expect(advised.length).toBeGreaterThan(10);
  expect(advised.filter((command) => !command.endsWith(" -f my.yaml`"))).toEqual([]);
});

test("a refusal without advice of its own gets the catalogue's, with the cluster file", async () => {
  const world = new FakeWorld(sampleSpec());
  await attempt(world);
  const surveyed = await survey({ ...world.spec, words }, world.session());
  const objection = { code: "E_SECOND_CLUSTER", member: undefined, message: "old members serve" } as const;
  const diagnosis = { case: "unclear", summary: "", members: [], objections: [objection] } as const;
  expect(planOf({ ...surveyed, diagnosis }, { goal: "recovered" }).problems).toMatchObject([
    { severity: "refuse", commands: [["quorate", "recover", ...words]] },
  ]);
});

test("the digest of a saved plan does not depend on the flags", async () => {
  const world = new FakeWorld(sampleSpec());
  const surveyed = await survey(world.spec, world.session());
  const named = { ...surveyed, spec: { ...surveyed.spec, words } };
  expect(digestOf(planOf(named))).toBe(digestOf(planOf(surveyed)));
});
