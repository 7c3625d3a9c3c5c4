/**
 * A member without connections after its restart gets its earlier settings back, and no other is restarted.
 * @module-tag slow
 */
import { describe, expect, it } from "vitest";
import { attempt, factsNow } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { changed, formed } from "./setting-changed.ts";

const processes = (world: FakeWorld): Record<string, unknown> =>
  Object.fromEntries(world.machines.map(({ name, supervisor }) => [name, supervisor.process]));

const restarted = (before: Record<string, unknown>, world: FakeWorld): string[] =>
  Object.entries(processes(world)).flatMap(([name, process]) => (process === before[name] ? [] : [name]));

describe("a member that is not connected after its restart", () => {
  const directions: readonly [string, (world: FakeWorld, first: string) => void, RegExp][] = [
    ["cannot dial the others", (world, first) => (world.etcd.blocked = (from) => from === first), /b → a .*b → c/],
    ["is not reached by the others", (world, first) => (world.etcd.blocked = (_, to) => to === first), /a → b .*c → b/],
    [
      "cannot dial one of the others",
      (world, first) => (world.etcd.blocked = (from, to) => from === first && to === "c"),
      /b → c/,
    ],
  ];
  it.each(directions)(
    "ends the run with the reason, and gets its earlier settings back: %s",
    async (_, block, pairs) => {
      const world = await formed();
      const units = world.machines.map(({ files, member }) => files.text(member.paths.unit));
      const before = processes(world);
      block(world, "b");
      const { report, events } = await attempt(world, { spec: changed() });
      expect(report).toMatchObject({ outcome: "failed", failure: { code: "E_NOT_CONNECTED" } });
      expect(report?.failure?.message).toMatch(pairs);
      expect(report?.failure?.message).toContain("b was restored to its earlier settings");
      expect(events.filter(({ type }) => type === "member-put-back")).toMatchObject([{ member: "b" }]);
      expect(restarted(before, world)).toEqual(["b"]);
      // No other member starts with the refused setting either when its host boots.
      expect(world.machines.map(({ files, member }) => files.text(member.paths.unit))).toEqual(units);
      const [, unit] = units;
      const { config } = world.machine("b").supervisor.process ?? {};
      expect(unit).toContain(config);
      const now = await factsNow(world, { spec: changed() });
      expect(now.members["b"]?.connected).toBe("no");
    },
  );

  it("prevents further restarts, even if quorate was killed before it restored the settings", async () => {
    const world = await formed();
    const before = processes(world);
    world.etcd.blocked = (from) => from === "b";
    await attempt(world, {
      spec: changed(),
      onEvent: (event, session) => {
        if (event.type === "step-started" && event.title.startsWith("restart it"))
          void session.clock.sleep(5_000).then(() => session.kill());
      },
    });
    expect(restarted(before, world)).toEqual(["b"]);
    world.clock.advance(10_000);
    const again = await attempt(world, { spec: changed() });
    expect(again.report).toBeUndefined();
    expect(again.plan?.problems).toMatchObject([{ code: "E_NO_SPARE", member: "b" }, { code: "E_NOT_CONNECTED" }]);
    expect(restarted(before, world)).toEqual(["b"]);
    world.etcd.blocked = () => false;
    expect((await attempt(world, { spec: changed() })).report?.outcome).toBe("done");
  });

  const slow = { "election-timeout": "50000", "heartbeat-interval": "5000" };
  it.each([
    ["the new", {}, slow],
    ["the earlier", slow, {}],
  ])(
    "prevents further restarts while a connection attempt may last as long as %s election timeout",
    async (_, from, to) => {
      const world = new FakeWorld(sampleSpec({ settings: from }));
      expect((await attempt(world)).report?.outcome).toBe("done");
      const before = processes(world);
      // Members that keep the earlier timeout dial the restarted one; that one dials with the new timeout.
      world.etcd.blocked = (dialling, dialled) => (to === slow ? dialling : dialled) === "b";
      const spec = sampleSpec({ settings: to });
      const { report } = await attempt(world, { spec });
      expect(report).toMatchObject({ outcome: "failed", failure: { code: "E_NOT_CONNECTED" } });
      expect(restarted(before, world)).toEqual(["b"]);
      world.etcd.blocked = () => false;
      expect((await attempt(world, { spec })).report?.outcome).toBe("done");
    },
  );

  it("does not prevent the next run after the cause was resolved", async () => {
    const world = await formed();
    world.etcd.blocked = (from) => from === "b";
    expect((await attempt(world, { spec: changed() })).report?.outcome).toBe("failed");
    world.etcd.blocked = () => false;
    expect((await attempt(world, { spec: changed() })).report?.outcome).toBe("done");
    expect((await attempt(world, { spec: changed() })).plan?.stages).toEqual([]);
  });
});

describe("a member that cannot dial the others after its start", () => {
  it.each(["1000", "50000"])(
    "is a deviation after the first start, with an election timeout of %s ms",
    async (timeout) => {
      const settings = { "election-timeout": timeout, "heartbeat-interval": "100" };
      const world = new FakeWorld(sampleSpec({ settings }));
      world.etcd.blocked = (from) => from === "b";
      const { report } = await attempt(world);
      expect(report?.outcome).toBe("degraded");
      expect(report?.deviations).toMatchObject(
        ["a", "c"].map((name) => ({ member: "b", expected: `a connection to ${name}` })),
      );
    },
  );

  it("prevents the restart of another member", async () => {
    const world = await formed();
    world.machine("b").supervisor.stop();
    const before = processes(world);
    world.etcd.blocked = (from) => from === "b";
    const { report } = await attempt(world, { spec: changed() });
    expect(report).toMatchObject({ outcome: "failed", failure: { code: "E_NOT_CONNECTED" } });
    expect(restarted(before, world)).toEqual(["b"]);
  });

  it("prevents the restart of the only running member after the others were started together", async () => {
    const world = await formed();
    for (const name of ["b", "c"]) world.machine(name).supervisor.stop();
    const before = processes(world);
    world.etcd.blocked = (from, to) => from === "b" && to === "c";
    const { report } = await attempt(world, { spec: changed() });
    expect(report?.outcome).toBe("failed");
    expect(restarted(before, world)).toEqual(["b", "c"]);
  });

  it("is not promoted when it is a new learner", async () => {
    const world = await formed();
    const spec = sampleSpec({ members: 4 });
    world.add(spec);
    world.etcd.blocked = (from) => from === "d";
    const { report } = await attempt(world, { spec });
    expect(report).toMatchObject({ outcome: "failed", failure: { code: "E_NOT_CONNECTED" } });
    expect((await factsNow(world, { spec })).members["d"]).toMatchObject({ learner: true });
  });
});
