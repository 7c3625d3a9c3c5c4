/**
 * Members that a release has started, under systemd or as processes, keep running: each release renders its own unit.
 * @module-tag slow
 */
import { expect } from "vitest";
import type { Reachable } from "../../src/adapters/host/host.ts";
import { parseSpec } from "../../src/cluster-file/load.ts";
import { observe } from "../../src/engine/observe/observe.ts";
import { desiredOf, settledSpec } from "../../src/engine/plan/desired.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import type { Opened } from "./opened.ts";
import { clusterFiles, fileWith, hosts, variantsOf } from "./samples.ts";
import { testsOf } from "./writers.ts";

interface Units {
  /** The digest of the first member's settings, by the name of the file and the title of its variant. */
  readonly configs: Readonly<Record<string, string>>;
  /** Of `plainFile`. */
  readonly members: readonly Pick<ReturnType<typeof desiredOf>, "unit" | "config">[];
}

const test = testsOf("interface", { tags: ["promise/stored-data"] });
const specOf = (text: string) => parseSpec(text, { file: "/srv/cluster.yaml" });
const plainFile = fileWith(hosts, "3.5.30");
const only = ["b5d89d3", "3c503d9"];

test("built", "its members have the settings of their file today too", {}, (release) => {
  const { configs } = release.parsed<Units>("units.json");
  for (const [name, base] of Object.entries(clusterFiles)) {
    for (const { title, text, version, arch } of variantsOf(base)) {
      const released = configs[`${name} ${title}`]!;
      const spec = { ...specOf(text), presentConfigs: { a: released } };
      expect(desiredOf(spec, spec.members[0]!, version, arch).config, `${name} ${title}`).toBe(released);
    }
  }
});

test("built", "so has a member that it has only adopted", {}, (release) => {
  const { config } = release.parsed<Units>("units.json").members[0]!;
  const marker = JSON.stringify({ member: "a", clusterId: "1f", adopted: { process: "p", unit: "u", config } });
  const host = { reach: "reachable", service: {}, texts: {}, marker } as Reachable;
  const spec = settledSpec(specOf(plainFile), { hosts: { a: host } });
  expect(desiredOf(spec, spec.members[0]!, "3.5.30", "amd64").config).toBe(config);
});

/** A simulated cluster whose hosts run the units of the release. */
async function startedBy(release: Opened): Promise<FakeWorld> {
  const fake = new FakeWorld(specOf(plainFile));
  await attempt(fake);
  for (const [index, { unit }] of release.parsed<Units>("units.json").members.entries()) {
    const machine = fake.machines[index]!;
    machine.files.write(unit.path, unit.text, { mode: unit.mode, owner: "root", group: "root" });
    machine.powerOff();
    machine.powerOn();
  }
  // Simulated members begin an election, and notice its end, only when they are asked.
  for (let round = 0; round < 3; round += 1) {
    await observe(fake.spec, fake.session(), []);
    fake.clock.advance(60_000);
  }
  return fake;
}

const kindsIn = ({ plan }: Awaited<ReturnType<typeof attempt>>) => [
  ...new Set(plan!.stages.flatMap(({ steps }) => steps.map(({ kind }) => kind))),
];

test("built", "its member gets today's unit without a restart, and then nothing is left", {}, async (opened) => {
  const fake = await startedBy(opened);
  const first = await attempt(fake);
  expect(kindsIn(first).filter((kind) => kind !== "install-unit")).toEqual([]);
  if (opened.release.name === "b5d89d3") expect(first.report?.outcome).toBe("done");
  expect((await attempt(fake)).plan).toMatchObject({ stages: [], problems: [] });
  expect(fake.machines[0]!.files.text("/etc/systemd/system/etcd.service")).toContain("UnsetEnvironment=");
  expect(fake.machines[0]!.files.text("/etc/systemd/system/etcd.service")).not.toContain("ProcSubset=");
});

test("built", "its member is started again alone after it has stopped", { only }, async (release) => {
  const fake = await startedBy(release);
  fake.machine("b").supervisor.stop();
  const started = await attempt(fake);
  expect(kindsIn(started).filter((kind) => kind !== "install-unit")).toEqual(["start-member"]);
  expect(started.report?.outcome).toBe("done");
});

test("built", "its member can be restarted on request while it has the release's unit", { only }, async (release) => {
  const restarted = await attempt(await startedBy(release), { goal: "restarted", only: ["b"] });
  expect(restarted.report).toMatchObject({ outcome: "done", deviations: [] });
});

test("built", "its member is restarted when the file asks for another setting", { only }, async (release) => {
  const spec = specOf(fileWith(hosts, "3.5.30", "{ snapshot-count: 5000 }"));
  const changed = await attempt(await startedBy(release), { spec });
  expect(kindsIn(changed)).toContain("restart-member");
  expect(changed.report?.outcome).toBe("done");
});
