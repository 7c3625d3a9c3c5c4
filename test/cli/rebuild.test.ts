import { expect, it } from "vitest";
import { printHashes } from "../../src/cli/verbs/rebuild.ts";
import { compareHashes } from "../../src/engine/observe/hashes.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { fakeTerminal } from "./fake-terminal.ts";

it.each<[string, (world: FakeWorld) => void, number, RegExp]>([
  ["0 when all members have the same data", () => undefined, 0, /All 3 members have the same data/],
  ["3 when a member differs", (world) => void (world.machine("c").corruption = "x"), 3, /c differs from the majority/],
  ["3 when a member is not compared", (world) => world.machine("c").powerOff(), 3, /^c .* connection refused$/m],
])("the comparison after a rebuild returns %s", async (_, change, code, text) => {
  const world = new FakeWorld(sampleSpec());
  await attempt(world);
  change(world);
  const [terminal, session] = [fakeTerminal(), world.session()];
  const compared = await compareHashes(world.spec, session.cluster, session.clock);
  expect(printHashes(terminal.session, world.spec.name, compared)).toBe(code);
  expect(terminal.out()).toMatch(text);
  await session.close();
});
