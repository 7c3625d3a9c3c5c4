/** @module-tag slow */
import { describe, expect, it } from "vitest";
import { Scenario } from "./scenario.ts";

describe("the first up", () => {
  it("creates a cluster on three new hosts, and a second run has nothing to do", async () => {
    const scenario = new Scenario();
    await scenario.up();
    const before = scenario.world.machines.map(({ done }) => done.length);
    await scenario.up();
    expect(scenario.world.machines.map(({ done }) => done.length)).toEqual(before);
    await scenario.expectGolden("first-up");
  });

  it("creates a cluster without a host that is down, and a later run adds that host", async () => {
    const scenario = new Scenario();
    scenario.event("c is off", () => scenario.world.machine("c").powerOff());
    await scenario.up();
    await scenario.up({ remark: "c is still off" });
    scenario.event("c is on", () => scenario.world.machine("c").powerOn());
    await scenario.up();
    await scenario.up();
    await scenario.expectGolden("one-host-down");
  });

  it("changes nothing when too few hosts answer", async () => {
    const scenario = new Scenario();
    scenario.event("b and c are off", () => ["b", "c"].forEach((name) => scenario.world.machine(name).powerOff()));
    await scenario.up();
    expect(scenario.world.machine("a").done).toEqual([]);
    await scenario.expectGolden("too-few-hosts");
  });

  it("reports the log when etcd does not start, and continues after the cause was resolved", async () => {
    const scenario = new Scenario();
    scenario.event("c has a broken loader", () => {
      scenario.world.machine("c").supervisor.sabotage = [
        "etcd: error while loading shared libraries: libc.so.6",
        "Main process exited, code=exited, status=127",
      ];
    });
    await scenario.up();
    scenario.event("c is repaired", () => {
      scenario.world.machine("c").supervisor.sabotage = undefined;
    });
    await scenario.up();
    await scenario.expectGolden("start-fails");
  });

  it("creates a cluster of one member without TLS", async () => {
    const scenario = new Scenario({ members: 1, tls: false });
    await scenario.up();
    await scenario.up();
    await scenario.expectGolden("one-member-plaintext");
  });

  it("generates keys on the hosts when the file requires it", async () => {
    const scenario = new Scenario({ keysOn: "host" });
    await scenario.up();
    await scenario.up();
    expect(scenario.world.machine("a").done.filter((line) => line.startsWith("make-key"))).toHaveLength(2);
    await scenario.expectGolden("keys-on-hosts");
  });

  it("reports the warning of a source of binaries", async () => {
    const scenario = new Scenario();
    scenario.world.operator.release.doubt = "the file has no signature";
    const { events } = await scenario.up();
    expect(events).toContainEqual(
      expect.objectContaining({ type: "step-warning", member: "a", message: "the file has no signature" }),
    );
  });

  it("runs local members as processes", async () => {
    const scenario = new Scenario({ kind: "process" });
    await scenario.up();
    await scenario.up();
    await scenario.expectGolden("local-processes");
  });
});
