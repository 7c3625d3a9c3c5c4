/**
 * The phases of a change of the CA, in the fake world.
 * @module-tag slow
 */
import { describe, expect, it } from "vitest";
import { attempt, factsNow, type Attempt } from "../fake/attempt.ts";
import { FakeWorld, type FakeSession } from "../fake/fake-world.ts";
import { Killed } from "../fake/killed.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { withAnyLeader } from "../scenarios/reference.ts";
import { spreadPoints } from "../support/matrix.ts";

function killSession(session: FakeSession): never {
  session.kill();
  throw new Killed();
}

/** Runs again. If a member that was restarted just before the kill does not serve yet, runs once more after a delay. */
async function resume(world: FakeWorld): Promise<Attempt> {
  const again = await attempt(world);
  if (again.report !== undefined || again.plan?.problems.length === 0) return again;
  await world.clock.sleep(10_000);
  return attempt(world);
}

/** A running cluster whose CA is to be replaced. */
async function changing(): Promise<FakeWorld> {
  const world = new FakeWorld(sampleSpec());
  await attempt(world);
  world.operator.authority.changeCa();
  return world;
}

describe("a change of the CA", () => {
  it("adds the new CA, verifies it, signs with it, verifies all connections and drops the old CA, in this order", async () => {
    const world = await changing();
    const { plan, report } = await attempt(world);
    expect(report?.outcome).toBe("done");
    const titles = (plan?.stages ?? []).map(({ title }) => title.replace(/ [a-z0-9-]+$/, ""));
    const parts = [
      "verify that every listener accepts",
      "sign with",
      "install new certificates for",
      "verify the new",
      "prepare",
      "verify that all members are connected",
      "drop",
    ];
    const found = parts.map((part, index) =>
      titles.findIndex((title, at) => title.startsWith(part) && at >= (index === 2 ? 6 : index === 4 ? 8 : 0)),
    );
    expect(found.every((at) => at >= 0)).toBe(true);
    expect([...found].sort((a, b) => a - b)).toEqual(found);
    expect((await attempt(world)).plan?.stages).toEqual([]);
  });

  it("stops before it changes a member's certificate while a client still uses the old CA", async () => {
    const world = await changing();
    world.operator.authority.waiting = ["backup"];
    const { plan } = await attempt(world);
    expect(plan?.problems.map(({ code }) => code)).toEqual(["E_CA_WAITS"]);
    expect(plan?.stages.flatMap(({ steps }) => steps).filter(({ kind }) => kind === "renew-trust")).toEqual([]);
    world.operator.authority.waiting = [];
    expect((await resume(world)).report?.outcome).toBe("done");
  });

  it("restarts no member while two members are not connected to each other", async () => {
    const world = await changing();
    const processes = world.machines.map(({ supervisor }) => supervisor.process);
    world.etcd.cut = ["b", "c"];
    const { plan } = await attempt(world);
    expect(plan?.problems.map(({ code }) => code)).toContain("E_NO_SPARE");
    expect(world.machines.map(({ supervisor }) => supervisor.process)).toEqual(processes);
  });

  it("stops when two members lose their connection during the verification, and names them", async () => {
    const world = await changing();
    const { plan, report } = await attempt(world, {
      onEvent: (event) => {
        if (event.type === "step-started" && event.title.startsWith("verify TLS")) world.etcd.cut = ["b", "c"];
      },
    });
    expect(plan?.problems).toEqual([]);
    expect(report?.failure).toMatchObject({ code: "E_TRUST_UNPROVEN" });
    expect(report?.failure?.message).toMatch(/: b → c \(https:\S*\): not connected; c → b \(\S*\): not connected$/);
    world.etcd.cut = [];
    expect((await resume(world)).report?.outcome).toBe("done");
  });

  it("has the same result when it is killed at any step boundary and run again", async () => {
    const uninterrupted = await changing();
    const { boundaries } = await attempt(uninterrupted);
    expect(boundaries).toBeGreaterThan(20);
    const expected = withAnyLeader(await factsNow(uninterrupted));
    const points = spreadPoints("trust/phases", boundaries, 12);
    for (const at of points) {
      const world = await changing();
      const first = await attempt(world, { atBoundary: (n, session) => (n === at ? killSession(session) : undefined) });
      expect(first.killed).toBe(true);
      const second = await resume(world);
      expect([second.error?.message, second.report?.failure, second.plan?.problems]).toEqual([
        undefined,
        undefined,
        [],
      ]);
      await factsNow(world); // the fake starts the last restarted member only when it is observed
      await world.clock.sleep(10_000);
      expect(withAnyLeader(await factsNow(world)), `killed at boundary ${at}`).toEqual(expected);
      expect((await attempt(world)).plan?.stages, `killed at boundary ${at}`).toEqual([]);
    }
    console.log(`a change of the CA: killed at ${points.length} of ${boundaries} boundaries`);
  }, 300_000);
});
