import { expect, test } from "vitest";
import { up } from "../../src/jobs/up/up.ts";
import { worldContext } from "../../src/jobs/connect/world-context.ts";
import { QuorateError } from "../../src/base/errors/errors.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

test("a failed run says why no way back can be planned", async () => {
  const world = new FakeWorld(sampleSpec());
  await attempt(world, { file: "name: ${GONE_SINCE}" });
  await attempt(world, { goal: "stopped" });
  world.machine("a").beforeAction = (action) => {
    if (JSON.stringify(action).includes('"start')) throw new QuorateError("E_HOST_LOST", "the host is gone");
  };
  const context = worldContext(world.spec, world.session(), { command: "quorate up", text: "name: edited" });
  const { outcome, wayBack } = await up(context, { confirm: async () => true });
  expect(outcome).toBe("failed");
  expect(wayBack?.next).toMatch(/^first resolve what blocks the undo \(.+\); until then, `quorate undo \S+` cannot/);
});
