import { expect, it } from "vitest";
import { unfinishedRun } from "../../src/jobs/status/unfinished-run.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

it("a run that was stopped with Ctrl-C is unfinished until another one ends", async () => {
  const world = new FakeWorld(sampleSpec());
  await attempt(world);
  const spec = sampleSpec({ settings: { "snapshot-count": "5000" } });
  const stop = new AbortController();
  const { report } = await attempt(world, {
    spec,
    signal: stop.signal,
    onEvent: ({ type }) => (type === "stage-done" ? stop.abort() : undefined),
  });
  expect(report?.outcome).toBe("interrupted");
  expect(await unfinishedRun(world.session())).toMatchObject({ command: "quorate up" });
  await attempt(world, { spec });
  expect(await unfinishedRun(world.session())).toBeUndefined();
});
