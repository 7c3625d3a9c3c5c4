/**
 * Failures of members, and jumps of the operator's clock, during a rolling restart.
 * @module-tag slow
 */
import { describe, expect, it } from "vitest";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { only } from "./changes.ts";
import { changed, formed } from "./setting-changed.ts";

describe("a rolling restart during which two of three members stop", () => {
  const losses: readonly [string, (world: FakeWorld, name: string) => void, string][] = [
    ["processes that were stopped", (world, name) => world.machine(name).supervisor.stop(), "c does not run"],
    ["hosts without power", (world, name) => world.machine(name).powerOff(), "the host of c cannot be reached"],
  ];
  it.each(losses)("fails soon and names the cause: %s", async (_, lose, reason) => {
    const world = await formed();
    let lostAt = 0;
    let reportedAt = Infinity;
    const { report } = await attempt(world, {
      spec: changed(),
      onEvent(event) {
        if (event.type === "quorum-lost") reportedAt = world.clock.elapsed();
        if (event.type !== "step-started" || !event.title.startsWith("restart it") || lostAt > 0) return;
        lostAt = world.clock.elapsed();
        for (const { name } of world.machines) if (name !== event.member) lose(world, name);
      },
    });
    expect(report).toMatchObject({ outcome: "failed", failure: { code: "E_NO_QUORUM" } });
    expect(report?.failure?.message).toContain(reason);
    expect(world.clock.elapsed() - lostAt).toBeLessThan(60_000);
    expect(reportedAt - lostAt).toBeLessThan(5_000);
  });

  it("fails soon in a step that repeats its request to the cluster", async () => {
    const world = new FakeWorld(only("abc"));
    await attempt(world);
    world.add(only("abcde"));
    let lostAt = 0;
    const { report } = await attempt(world, {
      spec: only("abcde"),
      onEvent(event) {
        if (event.type !== "step-started" || !event.title.startsWith("add it") || lostAt > 0) return;
        lostAt = world.clock.elapsed();
        for (const name of ["b", "c"]) world.machine(name).supervisor.stop();
      },
    });
    expect(report?.failure).toMatchObject({ code: "E_NO_QUORUM" });
    expect(world.clock.elapsed() - lostAt).toBeLessThan(30_000);
  });

  it("continues when the members serve again within seconds", async () => {
    const world = await formed();
    let isLost = false;
    const { report, events } = await attempt(world, {
      spec: changed(),
      onEvent(event, { clock }) {
        if (event.type !== "step-started" || !event.title.startsWith("restart it") || isLost) return;
        isLost = true;
        const others = world.machines.filter(({ name }) => name !== event.member);
        for (const { supervisor } of others) supervisor.stop();
        void clock.sleep(8_000).then(() => {
          for (const { supervisor } of others) supervisor.start(supervisor.unit.name);
        });
      },
    });
    expect(report?.outcome).toBe("done");
    const reported = events.map(({ type }) => type).filter((type) => type.startsWith("quorum-"));
    expect(reported).toEqual(["quorum-lost", "quorum-restored"]);
  });
});

it("the reported quorum after a stage is observed, not planned", async () => {
  const world = await formed();
  const { events } = await attempt(world, {
    spec: changed(),
    onEvent(event) {
      if (event.type === "step-started" && event.title.startsWith("restart it")) world.machine("c").powerOff();
    },
  });
  const quorums = events.flatMap((event) => (event.type === "stage-done" ? [event.quorum] : []));
  expect(quorums.at(-1)).toBe("2 of 3 voters serve and are connected, 2 needed, 0 to spare");
});

describe("a change of the system clock while quorate waits", () => {
  it.each([3_600_000, -3_600_000])("does not end or prolong a wait: %d ms", async (jump) => {
    const world = await formed();
    const begun = world.clock.elapsed();
    const { report, events } = await attempt(world, {
      spec: changed(),
      onEvent(event, { clock }) {
        if (event.type === "step-started" && event.title.startsWith("restart it"))
          void clock.sleep(5).then(() => (world.clockJump += jump));
      },
    });
    expect(report?.outcome).toBe("done");
    expect(events.filter(({ type }) => type === "member-put-back")).toEqual([]);
    expect(world.clock.elapsed() - begun).toBeLessThan(120_000);
  });
});
