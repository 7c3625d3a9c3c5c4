import { expect, test } from "vitest";
import { memberNamed } from "../../src/cluster-file/spec.ts";
import { closedPort } from "../../src/jobs/heal/spares.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

test("a member that a host cannot dial speaks against that host only while the member serves", async () => {
  const spec = sampleSpec();
  const world = new FakeWorld(spec);
  await attempt(world);
  world.machine("c").barred.set(memberNamed(spec, "a").peer.address, "refused");
  const check = (): Promise<string | undefined> =>
    closedPort(memberNamed(spec, "c"), spec.members.slice(0, 2), world.session());
  expect(await check()).toMatch(/^c cannot connect to port 2380 of a /);
  world.machine("a").powerOff();
  expect(await check()).toBeUndefined();
});
