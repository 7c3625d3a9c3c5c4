/** Members that a release has started, under systemd or as processes, keep running: each release renders its own unit. */
import { expect, it } from "vitest";
import { parseSpec } from "../../../src/cluster-file/load.ts";
import type { Reachable } from "../../../src/adapters/host/host.ts";
import { observe } from "../../../src/engine/observe/observe.ts";
import { desiredOf, settledSpec } from "../../../src/engine/plan/desired.ts";
import { attempt } from "../../fake/attempt.ts";
import { FakeWorld } from "../../fake/fake-world.ts";
import { importBuilt, type Release } from "../releases.ts";

const hosts = "name: c\nmembers: { a: 10.0.0.1, b: 10.0.0.2, c: 10.0.0.3 }\n";
const files = {
  systemd: hosts,
  processes: "name: c\nhosts: local\nmembers: { a: 127.0.0.1, b: 127.0.0.1, c: 127.0.0.1 }\n",
  plaintext: `${hosts}tls: off\n`,
  "own paths": `${hosts}paths: { data: /srv/etcd, wal: /srv/wal }\n`,
  limits: `${hosts}service: { user: db, open-files: 100000, memory-max: 4294967296 }\n`,
  revocation: `${hosts}tls: { revocation: true }\n`,
};
const fileWith = (text: string, version: string, settings = "{}") =>
  `${text}etcd: { version: ${version}, settings: ${settings} }\n`;
const specOf = (text: string) => parseSpec(text, { file: "/srv/cluster.yaml" });

export function unitsOf({ folder, name }: Release): void {
  async function releasedUnits(text: string, version: string, arch = "amd64") {
    const library = await importBuilt<{ parseSpec: typeof parseSpec }>(folder, "cluster-file/load.js", "index.js");
    const planner = await importBuilt<{ desiredOf: typeof desiredOf }>(
      folder,
      "plan/desired.js",
      "engine/plan/desired.js",
    );
    const spec = library.parseSpec(text, { file: "/srv/cluster.yaml" });
    return spec.members.map((member) => planner.desiredOf(spec, member, version, arch));
  }

  it.each(Object.entries(files))("has the settings of its file today too: %s", async (_, base) => {
    for (const version of ["3.4.23", "3.5.16", "3.5.30", "3.6.16", "3.7.3"]) {
      for (const settings of ["{}", "{ snapshot-count: 5000, auto-compaction-retention: 1h }"]) {
        for (const arch of ["amd64", "arm64"]) {
          const text = fileWith(base, version, settings);
          const [released] = await releasedUnits(text, version, arch);
          const spec = { ...specOf(text), presentConfigs: { a: released!.config } };
          const { config } = desiredOf(spec, spec.members[0]!, version, arch);
          expect(config, `${version} ${arch} ${settings}`).toBe(released!.config);
        }
      }
    }
  });

  it("has the settings of its file today too when the release has only adopted it", async () => {
    const text = fileWith(hosts, "3.5.30");
    const [released] = await releasedUnits(text, "3.5.30");
    const adopted = { process: "p", unit: "u", config: released!.config };
    const marker = JSON.stringify({ member: "a", clusterId: "1f", adopted });
    const host = { reach: "reachable", service: {}, texts: {}, marker } as Reachable;
    const spec = settledSpec(specOf(text), { hosts: { a: host } });
    expect(desiredOf(spec, spec.members[0]!, "3.5.30", "amd64").config).toBe(released!.config);
  });

  /** A simulated cluster whose hosts run the units of the release. */
  async function startedByRelease() {
    const text = fileWith(hosts, "3.5.30");
    const fake = new FakeWorld(specOf(text));
    await attempt(fake);
    for (const [index, { unit }] of (await releasedUnits(text, "3.5.30")).entries()) {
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

  it("gets today's unit without a restart, and then nothing is left to do", async () => {
    const fake = await startedByRelease();
    const first = await attempt(fake);
    expect(kindsIn(first).filter((kind) => kind !== "install-unit")).toEqual([]);
    if (name === "b5d89d3") expect(first.report?.outcome).toBe("done");
    expect((await attempt(fake)).plan).toMatchObject({ stages: [], problems: [] });
    expect(fake.machines[0]!.files.text("/etc/systemd/system/etcd.service")).toContain("UnsetEnvironment=");
    expect(fake.machines[0]!.files.text("/etc/systemd/system/etcd.service")).not.toContain("ProcSubset=");
  });

  it("is started again alone after it has stopped", async () => {
    const fake = await startedByRelease();
    fake.machine("b").supervisor.stop();
    const started = await attempt(fake);
    expect(kindsIn(started).filter((kind) => kind !== "install-unit")).toEqual(["start-member"]);
    expect(started.report?.outcome).toBe("done");
  });

  it("can be restarted on request while it has the release's unit", async () => {
    const restarted = await attempt(await startedByRelease(), { goal: "restarted", only: ["b"] });
    expect(restarted.report).toMatchObject({ outcome: "done", deviations: [] });
  });

  it("is restarted when its file asks for another setting", async () => {
    const fake = await startedByRelease();
    const changed = await attempt(fake, { spec: specOf(fileWith(hosts, "3.5.30", "{ snapshot-count: 5000 }")) });
    expect(kindsIn(changed)).toContain("restart-member");
    expect(changed.report?.outcome).toBe("done");
  });
}
