/** Errors for missing versions when a source does not answer. */
import { beforeEach, expect, it } from "vitest";
import { findUpgradePath, upgradeTarget } from "../../src/jobs/run/survey/upgrade-path.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

let world: FakeWorld;
beforeEach(() => {
  world = new FakeWorld(sampleSpec());
  world.operator.release.unasked = ["official: connection refused"];
});

it("a minor version that no source has is refused with the errors of the sources", async () => {
  await expect(upgradeTarget("9.9", world.spec, world.session())).rejects.toMatchObject({
    code: "E_RELEASE_NOT_FOUND",
    message: expect.stringContaining("; official: connection refused") as string,
  });
});

it("an upgrade path without a needed version is refused with the errors of the sources, a forbidden path without them", async () => {
  const blocked = async (from: string[], to: string): Promise<string | undefined> => {
    return (await findUpgradePath(world.spec, from, 7n, to, "amd64", world.session())).blocked?.message;
  };
  world.operator.release.newestVersion = "3.7.3";
  expect(await blocked(["3.5.33"], "3.7.3")).toMatch(/no acceptable 3\.6 .*; official: connection refused$/);
  expect(await blocked(["3.4.23"], "3.5.33")).toBeUndefined();
  expect(await blocked(["3.4.23", "3.6.14"], "3.6.14")).not.toContain("official");
});
