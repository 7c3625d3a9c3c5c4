/**
 * Hosts whose unit and data belong to another cluster, which a second cluster file must not damage.
 * @module-tag slow
 */
import { describe, expect, it } from "vitest";
import type { Spec } from "../../src/cluster-file/spec.ts";
import { attempt, type Attempt } from "../fake/attempt.ts";
import { FakeWorld, fakeOperator } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { only } from "./changes.ts";

const found = ({ plan }: Attempt): string[] =>
  plan?.problems.map(({ severity, code, member }) => `${severity} ${code} ${member}`) ?? [];

const log = "/var/lib/etcd/member/wal/0000000000000000-0000000000000000.wal";
const untouched = (world: FakeWorld): unknown[] =>
  world.machines.map(({ supervisor, files }) => [supervisor.process?.name, files.text(log) !== undefined]);

describe("a cluster file that names the hosts of another cluster", () => {
  const builtByQuorate = async (): Promise<FakeWorld> => {
    const world = new FakeWorld(sampleSpec({ name: "prod" }));
    await attempt(world);
    return world;
  };
  const withSimilarName = async (): Promise<FakeWorld> => {
    const world = new FakeWorld(sampleSpec({ name: "test-events" }));
    await attempt(world);
    return world;
  };
  const installedManually = async (): Promise<FakeWorld> => {
    const world = await builtByQuorate();
    for (const { files } of world.machines) files.remove("/var/lib/quorate");
    return world;
  };
  it.each([
    ["that quorate built", "stopped", builtByQuorate],
    ["that quorate built", "absent", builtByQuorate],
    ["that quorate built", "restarted", builtByQuorate],
    ["with a similar name", "stopped", withSimilarName],
    ["with a similar name", "absent", withSimilarName],
    ["that was installed manually", "stopped", installedManually],
    ["that was installed manually", "absent", installedManually],
  ] as const)("%s changes nothing on them for the goal %s", async (_, goal, make) => {
    const world = await make();
    const before = untouched(world);
    const [spec, operator] = [sampleSpec({ name: "test" }), fakeOperator("another")];
    const tried = await attempt(world, { spec, operator, goal, downtime: true });
    const severity = goal === "restarted" ? "refuse" : "degraded";
    expect(found(tried)).toEqual(
      expect.arrayContaining(["a", "b", "c"].map((name) => `${severity} E_FOREIGN_ETCD ${name}`)),
    );
    expect(tried.report).toBeUndefined();
    expect(untouched(world)).toEqual(before);
    expect(before).toEqual(["a", "b", "c"].map((name) => [name, true]));
  });
});

describe("a second cluster in the place of one that quorate has built", () => {
  const second = sampleSpec({ name: "test" });
  const unit = { unit: "etcd-test", path: "/etc/systemd/system/etcd-test.service" };
  const withOwnUnit: Spec = {
    ...second,
    members: second.members.map((member) => ({
      ...member,
      unit: unit.unit,
      paths: { ...member.paths, unit: unit.path },
    })),
  };
  it.each([
    ["unit etcd", "runs", second],
    ["unit etcd", "is stopped", second],
    ["the data in /var/lib/etcd", "runs", withOwnUnit],
    ["the data in /var/lib/etcd", "is stopped", withOwnUnit],
  ])("is told whose %s is while that one %s, and --move-aside takes nothing", async (what, state, spec) => {
    const world = new FakeWorld(sampleSpec({ name: "prod" }));
    await attempt(world);
    if (state === "is stopped") for (const { supervisor } of world.machines) supervisor.stop();
    const before = untouched(world);
    const { plan } = await attempt(world, { spec, operator: fakeOperator("another"), moveAside: ["a", "b", "c"] });
    expect(plan?.problems.map(({ severity, message }) => `${severity}: ${message}`)).toEqual(
      ["a", "b", "c"].map(
        (name) => `refuse: ${what} on the host of ${name} belongs to quorate's cluster prod, not to test`,
      ),
    );
    for (const { next } of plan?.problems ?? []) expect(next).not.toMatch(/stop|--move-aside/);
    expect(untouched(world)).toEqual(before);
  });
});

describe("a host that another cluster uses now", () => {
  const reused = async (): Promise<FakeWorld> => {
    const world = new FakeWorld(only("abc"));
    await attempt(world);
    const { files, supervisor } = world.machine("c");
    supervisor.stop();
    files.remove("/var/lib/quorate");
    files.write(log, JSON.stringify({ clusterId: "c0ffee", memberId: "f00d", voters: [] }), {
      ...{ mode: "0600", owner: "etcd", group: "etcd" },
    });
    return world;
  };

  it("is reported and not changed when the cluster is destroyed", async () => {
    const world = await reused();
    const destroyed = await attempt(world, { goal: "absent" });
    expect(found(destroyed)).toEqual(["degraded E_FOREIGN_ETCD c"]);
    expect(destroyed.report?.outcome).toBe("degraded");
    expect(world.machine("c").files.text(log)).toContain("c0ffee");
    expect(world.machine("a").files.text(log)).toBeUndefined();
  });

  it("causes only a warning when --remove names its member", async () => {
    const world = await reused();
    const destroyed = await attempt(world, { goal: "absent", remove: ["c"] });
    expect(found(destroyed)).toEqual(["warn E_FOREIGN_ETCD c"]);
    expect(destroyed.report?.outcome).toBe("done");
    expect(world.machine("c").files.text(log)).toContain("c0ffee");
  });
});

describe("the host of a former member, on which another etcd with a similar data folder runs now", () => {
  it("keeps its unit", async () => {
    const world = new FakeWorld(only("abc"));
    await attempt(world);
    const { files, supervisor, member } = world.machine("c");
    supervisor.stop();
    world.machine("c").powerOff();
    await attempt(world, { spec: only("ab") });
    world.machine("c").powerOn();
    for (const path of ["/var/lib/quorate", "/var/lib/etcd", "/etc/etcd"]) files.remove(path);
    const text = "[Service]\nExecStart=/usr/bin/etcd --data-dir=/var/lib/etcd-events\n";
    files.write(member.paths.unit, text, { mode: "0644", owner: "root", group: "root" });
    await attempt(world, { spec: only("ab") });
    expect(files.text(member.paths.unit)).toBe(text);
  });
});
