/** A unit that is caught while it starts says nothing about who has started its etcd. */
import { expect, test } from "vitest";
import { planOf, survey } from "../../src/jobs/run/survey/survey.ts";
import { reachableHost } from "../../src/engine/observe/observation.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

test.each([
  ["is foreign with an etcd that lacks quorate's variable", "/usr/bin/etcd", true],
  ["is not foreign before it has a process, or after that has ended", undefined, false],
  ["is not foreign while its process is a copy of systemd", "/usr/lib/systemd/systemd", false],
  ["is not foreign while its process is systemd's executor", "/usr/lib/systemd/systemd-executor", false],
])("a starting unit %s", async (_title, executable, isForeign) => {
  const spec = sampleSpec();
  const world = new FakeWorld(spec);
  await attempt(world);
  const surveyed = await survey(spec, world.session());
  const { name } = spec.members[0]!;
  const host = reachableHost(surveyed.observation, name)!;
  const service = { ...host.service, state: "starting" as const, config: undefined, executable };
  const hosts = { ...surveyed.observation.hosts, [name]: { ...host, service } };
  const { problems } = planOf({ ...surveyed, observation: { ...surveyed.observation, hosts } });
  expect(problems.some(({ code }) => code === "E_FOREIGN_ETCD")).toBe(isForeign);
});
