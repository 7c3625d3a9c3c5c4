/**
 * A cluster file that turns TLS off for a cluster with data, or on for a stopped cluster, changes nothing.
 * @module-tag slow
 */
import { describe, expect, it } from "vitest";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

const withTls = sampleSpec();
const without = sampleSpec({ tls: false });

describe("`tls: off` on a cluster with TLS", () => {
  it.each([
    ["runs", ""],
    ["runs except for one member", "c"],
    ["is stopped", "abc"],
  ])("is refused with one error when it %s", async (_, stopped) => {
    const world = new FakeWorld(withTls);
    await attempt(world);
    for (const name of stopped) world.machine(name).supervisor.stop();
    const before = world.machines.map(({ done }) => [...done]);
    const { plan, report } = await attempt(world, { spec: without });
    expect([report, plan?.problems.map(({ code, severity }) => [code, severity])]).toEqual([
      undefined,
      [["E_TLS_SWITCH", "refuse"]],
    ]);
    expect(plan?.problems[0]?.message).toContain("`tls: off`");
    expect(world.machines.map(({ done }) => done)).toEqual(before);
  });

  it.each(["compacted", "defragmented", "writable", "renewed"] as const)(
    "is refused when a cluster is to be %s",
    async (goal) => {
      const world = new FakeWorld(withTls);
      await attempt(world);
      const { plan } = await attempt(world, { spec: without, goal });
      expect(plan?.problems[0]?.code).toBe("E_TLS_SWITCH");
    },
  );

  it("does not prevent stopping and destroying the cluster", async () => {
    const world = new FakeWorld(withTls);
    await attempt(world);
    for (const goal of ["stopped", "absent"] as const)
      expect((await attempt(world, { spec: without, goal })).report?.outcome).toBe("done");
  });
});

describe("TLS for a plaintext cluster", () => {
  it("is refused while the cluster is stopped, and enabled once it serves", async () => {
    const world = new FakeWorld(without);
    await attempt(world);
    await attempt(world, { goal: "stopped" });
    const { plan, report } = await attempt(world, { spec: withTls });
    expect([report, plan?.problems.map(({ code }) => code)]).toEqual([undefined, ["E_TLS_SWITCH"]]);
    expect((await attempt(world)).report?.outcome).toBe("done");
    const done = await attempt(world, { spec: withTls });
    expect([done.report?.failure, done.plan?.problems.map(({ code }) => code)]).toEqual([undefined, ["E_PLAINTEXT"]]);
    const restarts = (done.plan?.stages ?? []).flatMap(({ steps }) =>
      steps.flatMap((step) => (step.kind === "restart-member" ? [step.why] : [])),
    );
    expect(restarts.slice(0, 3)).toEqual(Array(3).fill("new TLS settings"));
  });
});
