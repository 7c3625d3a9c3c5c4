/**
 * A roll trusts the members' logs for their connections, and falls back to the timer without them.
 * @module-tag slow
 */
import { describe, expect, it } from "vitest";
import { attempt } from "../fake/attempt.ts";
import { changed, formed } from "./setting-changed.ts";

async function roll(logsStreams: boolean, blocked: (from: string) => boolean = () => false) {
  const world = await formed();
  world.etcd.logsStreams = logsStreams;
  world.etcd.blocked = blocked;
  const begun = world.clock.elapsed();
  const { report, events } = await attempt(world, { spec: changed() });
  const waits = events.flatMap((event) => (event.type === "waiting" ? [event.message] : []));
  const restarted = events.flatMap((event) =>
    event.type === "step-started" && event.title.startsWith("restart it") ? [event.member] : [],
  );
  return { report, waits, restarted, took: world.clock.elapsed() - begun };
}

describe("a roll of three members", () => {
  it("does not wait for a dial to fail when their logs show the dials", async () => {
    const { report, waits, took } = await roll(true);
    expect([report?.outcome, waits]).toEqual(["done", []]);
    expect(took).toBeLessThan(8_000);
  });

  it("waits for each member when their logs show nothing, and reports each wait", async () => {
    const { report, waits, took } = await roll(false);
    expect(report?.outcome).toBe("done");
    expect(waits.map((message) => /the log of (\w+)/.exec(message)?.[1])).toEqual(["b", "c", "a"]);
    expect(took).toBeGreaterThan(3 * 8_000);
  });

  it.each([true, false])("stops at the first member that cannot dial, with logs: %s", async (logsStreams) => {
    const { report, restarted } = await roll(logsStreams, (from) => from === "b");
    expect(report?.failure?.code).toBe("E_NOT_CONNECTED");
    expect(new Set(restarted)).toEqual(new Set(["b"]));
  });
});
