/** @module-tag slow */
import { describe, expect, it } from "vitest";
import { attempt } from "../fake/attempt.ts";
import { only } from "./changes.ts";
import { Scenario } from "./scenario.ts";

/** A cluster in which the host of c failed, and d replaced it. */
async function replaced(): Promise<Scenario> {
  const scenario = new Scenario(only("abc"));
  await scenario.formed();
  scenario.event("the host of c goes down", () => scenario.world.machine("c").powerOff());
  const { report } = await scenario.up({ spec: only("abd") });
  expect([report?.outcome, report?.failure]).toEqual(["done", undefined]);
  return scenario;
}

describe("the host of a removed member", () => {
  it("is reported as unreachable by the plan that removes the member, unless --remove names it", async () => {
    for (const remove of [[], ["c"]]) {
      const scenario = new Scenario(only("abc"));
      await scenario.formed();
      scenario.world.machine("c").powerOff();
      const { plan, report } = await scenario.up({ spec: only("ab"), remove });
      expect(plan?.problems.map(({ code, member, severity }) => [code, member, severity])).toEqual(
        remove.length === 0 ? [["E_FORMER_AWAY", "c", "warn"]] : [],
      );
      expect([report?.outcome, plan?.after.members["c"]?.listed]).toEqual(["done", "absent"]);
    }
  });

  it("is cleaned up by the next run when it is reachable again", async () => {
    const scenario = await replaced();
    const { supervisor, files, member } = scenario.world.machine("c");
    scenario.event("the host of c is up again", () => scenario.world.machine("c").powerOn());
    for (let second = 0; second < 5; second += 1) {
      scenario.world.etcd.settle();
      await scenario.world.clock.sleep(1_000);
    }
    expect(supervisor.process, "etcd on c exits because the member was removed").toBeUndefined();
    const { plan, report } = await scenario.up({ spec: only("abd") });
    expect(plan?.stages.flatMap(({ steps }) => steps.map(({ kind, member: name }) => [kind, name]))).toEqual([
      ["retire-member", "c"],
    ]);
    expect(report?.outcome).toBe("done");
    expect(files.text(member.paths.unit)).toBeUndefined();
    expect(files.isFolder(member.paths.data)).toBe(false);
    expect(files.names("/var/lib").filter((name) => name.startsWith("etcd.removed-"))).toHaveLength(1);
    const again = await scenario.up({ spec: only("abd") });
    expect([again.plan?.stages, again.plan?.problems]).toEqual([[], []]);
    expect((await scenario.world.operator.ledger.knownMembers()).map(({ name }) => name)).toEqual(["a", "b", "d"]);
    await scenario.expectGolden("former-host-returns");
  });

  it("is not observed any more after --remove", async () => {
    const scenario = await replaced();
    const { report } = await scenario.up({ spec: only("abd"), remove: ["c"] });
    expect(report?.outcome).toBe("done");
    expect((await scenario.world.operator.ledger.knownMembers()).map(({ name }) => name)).toEqual(["a", "b", "d"]);
    const again = await scenario.up({ spec: only("abd") });
    expect([again.plan?.stages, again.plan?.problems]).toEqual([[], []]);
    await scenario.expectGolden("former-host-removed");
  });

  it("is not changed when another cluster uses it now", async () => {
    const scenario = await replaced();
    const machine = scenario.world.machine("c");
    const log = `${machine.member.paths.data}/member/wal/0000000000000000-0000000000000000.wal`;
    machine.files.write(log, JSON.stringify({ clusterId: "c0ffee", memberId: "f00d", voters: [] }), {
      ...{ mode: "0600", owner: "etcd", group: "etcd" },
    });
    machine.powerOn();
    const before = machine.done.length;
    const { plan } = await attempt(scenario.world, { spec: only("abd") });
    expect([plan?.stages, plan?.problems]).toEqual([[], []]);
    expect(machine.done).toHaveLength(before);
  });

  it("is cleaned up by a later run when it fails during the cleanup", async () => {
    const scenario = await replaced();
    const machine = scenario.world.machine("c");
    machine.powerOn();
    await scenario.world.clock.sleep(5_000);
    machine.beforeAction = () => {
      machine.powerOff();
      throw new Error("the connection was lost");
    };
    const cut = await attempt(scenario.world, { spec: only("abd") });
    expect(cut.report?.outcome).toBe("failed");
    machine.beforeAction = undefined;
    machine.powerOn();
    await scenario.world.clock.sleep(5_000);
    const { report } = await attempt(scenario.world, { spec: only("abd") });
    expect([report?.outcome, report?.failure]).toEqual(["done", undefined]);
    expect(machine.files.isFolder(machine.member.paths.data)).toBe(false);
  });
});
