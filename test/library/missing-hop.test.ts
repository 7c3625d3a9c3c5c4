/** An upgrade path whose last release no source has. */
import { expect, it, onTestFinished } from "vitest";
import type { Release } from "../../src/adapters/release/release.ts";
import { QuorateError } from "../../src/base/errors/errors.ts";
import { up } from "../../src/jobs/up/up.ts";
import { worldContext } from "../../src/jobs/connect/world-context.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

it.each([
  ["a plan", true],
  ["a run", false],
])("%s is refused before a member is restarted", async (_, dryRun) => {
  const fake = new FakeWorld(sampleSpec({ version: "3.5.30" }));
  await attempt(fake);
  const session = fake.session();
  onTestFinished(() => session.close());
  const offered = fake.operator.release;
  offered.others = ["3.5.35"];
  const release: Release = {
    newest: () => offered.newest(),
    offers: () => offered.offers(),
    read: (folder, name) => offered.read(folder, name),
    async fetch(version, arch) {
      if (version === "3.6.16") throw new QuorateError("E_RELEASE_NOT_FOUND", "no source has etcd 3.6.16");
      return offered.fetch(version, arch);
    },
  };
  const processes = () => ["a", "b", "c"].map((name) => fake.machine(name).supervisor.process);
  const before = processes();

  const context = worldContext(sampleSpec({ version: "3.6.16" }), { ...session, release }, { command: "up" });
  const result = await up(context, { dryRun });
  expect(result.outcome).toBe("refused");
  expect(result.problems.filter(({ severity }) => severity === "refuse").map(({ code }) => code)).toEqual([
    "E_RELEASE_NOT_FOUND",
  ]);
  expect(processes().every((process, index) => process !== undefined && process === before[index])).toBe(true);
});
