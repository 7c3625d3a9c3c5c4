/** @module-tag slow */
import { expect, it } from "vitest";
import { planOf, survey } from "../../src/jobs/run/survey/survey.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { Killed } from "../fake/killed.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

it("keeps the running version instead of the recorded one when the cluster file has none", async () => {
  const world = new FakeWorld(sampleSpec({ version: "3.5.35" }));
  const { ledger, release } = world.operator;
  release.others = ["3.5.35"];
  expect((await attempt(world)).report?.outcome).toBe("done");
  const formed = await ledger.formed();
  await ledger.recordFormed({ clusterId: "", at: "", ...formed, version: "3.5.30" });
  await ledger.recordVersion("3.5.30");
  const surveyed = await survey(sampleSpec({ version: undefined }), world.session());
  const { stages, problems } = planOf(surveyed);
  expect([surveyed.version, stages, problems]).toEqual(["3.5.35", [], []]);
});

it.each([
  ["without a version in the cluster file", undefined],
  ["with the version in the cluster file", "3.6.16"],
])("starts a stopped cluster with the version that it ran last, %s", { timeout: 60_000 }, async (_, version) => {
  const world = new FakeWorld(sampleSpec());
  await attempt(world);
  world.operator.release.others = ["3.5.30", "3.5.35", "3.6.14", "3.6.16"];
  const versions = (): (string | undefined)[] => world.machines.map(({ supervisor }) => supervisor.process?.version);
  const upgraded = await attempt(world, {
    spec: sampleSpec({ version: "3.6.16" }),
    onEvent: ({ type }, session) => {
      if (type !== "stage-done" || versions().some((one) => one !== "3.6.16")) return;
      session.kill();
      throw new Killed();
    },
  });
  expect([upgraded.killed, (await world.operator.ledger.formed())?.version]).toEqual([true, "3.5.30"]);
  const spec = sampleSpec({ version });
  expect((await attempt(world, { spec, goal: "stopped" })).report?.outcome).toBe("done");
  const { report } = await attempt(world, { spec });
  expect([report?.outcome, report?.failure, versions()]).toEqual(["done", undefined, Array(3).fill("3.6.16")]);
});
