/**
 * `quorate restart` restarts members with their current settings.
 * @module-tag slow
 */
import { describe, expect, it } from "vitest";
import { attempt, type Attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { die } from "./killed-at-action.ts";

const goal = "restarted";

async function running(): Promise<FakeWorld> {
  const world = new FakeWorld(sampleSpec());
  expect((await attempt(world)).report?.outcome).toBe("done");
  return world;
}

const processes = ({ machines }: FakeWorld): unknown[] => machines.map(({ supervisor }) => supervisor.process);
const units = ({ machines }: FakeWorld): unknown[] =>
  machines.map(({ files, member }) => files.read(member.paths.unit));
const found = ({ plan }: Attempt): unknown[] => plan?.problems.map(({ code, severity }) => `${severity} ${code}`) ?? [];

describe("quorate restart", () => {
  it("starts new processes with unchanged units, the leader last, after a transfer of leadership", async () => {
    const world = await running();
    const before = [processes(world), units(world)];
    const { plan, report } = await attempt(world, { goal });
    expect([report?.outcome, report?.failure]).toEqual(["done", undefined]);
    expect(plan?.stages.map(({ steps: [step] }) => step?.kind)).toEqual([
      ...["restart-member", "restart-member", "move-leader", "restart-member"],
    ]);
    expect(units(world)).toEqual(before[1]);
    for (const [index, process] of processes(world).entries()) expect(process).not.toBe((before[0] ?? [])[index]);
  });

  it("restarts only the named members", async () => {
    const world = await running();
    const [a, b, c] = world.spec.members.map(({ name }) => name);
    const before = processes(world);
    const { report } = await attempt(world, { goal, only: [b ?? ""] });
    expect(report?.outcome, [a, c].join()).toBe("done");
    expect(processes(world).map((process, index) => process === before[index])).toEqual([true, false, true]);
  });

  it("keeps the current settings, and warns when the file has others", async () => {
    const world = await running();
    const before = units(world);
    const { etcd } = world.spec;
    const spec = { ...world.spec, etcd: { ...etcd, settings: { ...etcd.settings, "snapshot-count": "5000" } } };
    const done = await attempt(world, { goal, spec });
    expect(done.report?.outcome).toBe("done");
    expect(found(done)).toEqual(Array.from({ length: 3 }, () => "warn E_NOT_AS_WANTED"));
    expect(units(world)).toEqual(before);
  });

  it("refuses stopped members", async () => {
    const world = await running();
    await attempt(world, { goal: "stopped" });
    const refused = await attempt(world, { goal });
    expect(refused.report).toBeUndefined();
    expect(found(refused)).toContain("refuse E_NOT_SERVING");
    expect(processes(world)).toEqual([undefined, undefined, undefined]);
  });

  it("is completed by the next run after quorate was killed", async () => {
    for (let at = 1; ; at += 1) {
      const world = await running();
      const first = await attempt(world, { goal, atBoundary: (n, session) => (n === at ? die(session) : undefined) });
      if (!first.killed) break;
      const second = await attempt(world, { goal });
      expect([second.error ?? second.report?.failure, second.report?.outcome], `killed at boundary ${at}`).toEqual([
        undefined,
        "done",
      ]);
    }
  });
});
