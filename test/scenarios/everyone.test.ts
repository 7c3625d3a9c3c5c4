import { describe, expect, it } from "vitest";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { only } from "./changes.ts";
import { Scenario } from "./scenario.ts";

/** Two of three members were taken out of the file, but `up` was not run since: the records still have them. */
describe("stop and destroy with a file that has only one of three running members", () => {
  it("stop all three", async () => {
    const scenario = new Scenario(only("abc"));
    await scenario.formed();
    const { report } = await scenario.stop({ spec: only("a") });
    expect([report?.outcome, report?.deviations]).toEqual(["done", []]);
    expect(scenario.world.machines.map(({ supervisor }) => supervisor.process)).toEqual([
      undefined,
      undefined,
      undefined,
    ]);
    await scenario.expectGolden("everyone-stopped");
  });

  it("remove all three, and then the records", async () => {
    const scenario = new Scenario(only("abc"));
    await scenario.formed();
    const { report } = await scenario.destroy({ spec: only("a") });
    expect([report?.outcome, report?.deviations]).toEqual(["done", []]);
    expect(scenario.world.machines.map(({ files, member }) => files.isFolder(member.paths.data))).toEqual([
      false,
      false,
      false,
    ]);
    expect(await scenario.world.operator.ledger.knownMembers()).toEqual([]);
    await scenario.expectGolden("everyone-removed");
  });

  it("keep the records of a former member until its unreachable host was cleaned up", async () => {
    const scenario = new Scenario(only("abc"));
    await scenario.formed();
    scenario.event("the host of c is unreachable", () => scenario.world.machine("c").powerOff());
    const { report } = await scenario.destroy({ spec: only("a") });
    expect(report?.outcome).toBe("degraded");
    expect(report?.deviations.map(({ member, unknown }) => [member, unknown])).toEqual([["c", true]]);
    expect((await scenario.world.operator.ledger.knownMembers()).map(({ name }) => name)).toContain("c");
    const again = await scenario.destroy({ spec: only("a") });
    expect(again.plan?.problems.map(({ member, severity }) => [member, severity])).toEqual([["c", "degraded"]]);
    scenario.event("the host of c is reachable again", () => scenario.world.machine("c").powerOn());
    const last = await scenario.destroy({ spec: only("a") });
    expect(last.report?.outcome).toBe("done");
    expect(await scenario.world.operator.ledger.knownMembers()).toEqual([]);
    await scenario.expectGolden("everyone-removed-later");
  });

  it("report a member that is in the member list and whose host is unknown", async () => {
    const scenario = new Scenario(only("abc"));
    await scenario.formed();
    const { ledger } = scenario.world.operator;
    scenario.event("the records of b and c are lost");
    await ledger.recordKnownMembers(only("a").members);
    await ledger.recordPlaces([]);
    const { plan, report } = await scenario.destroy({ spec: only("a") });
    expect(plan?.problems.map(({ code, severity }) => [code, severity])).toEqual([
      ["E_MEMBERSHIP", "degraded"],
      ["E_MEMBERSHIP", "degraded"],
    ]);
    expect(report?.outcome).toBe("degraded");
    expect(report?.deviations.map(({ member }) => member)).toEqual(["b", "c"]);
    expect((await ledger.knownMembers()).map(({ name }) => name)).toEqual(["a"]);
    await scenario.expectGolden("everyone-but-unexpected-members");
  });

  it.each(["stopped", "absent"] as const)(
    "still report such members when no member serves the member list any more: %s",
    async (goal) => {
      const world = new FakeWorld(only("abc"));
      await attempt(world);
      const { ledger } = world.operator;
      await ledger.recordKnownMembers(only("a").members);
      await ledger.recordPlaces([]);
      const spec = only("a");
      await attempt(world, { spec, goal });
      const again = await attempt(world, { spec, goal });
      expect(again.plan?.problems.map(({ code, severity }) => [code, severity])).toEqual([
        ["E_MEMBERSHIP", "degraded"],
        ["E_MEMBERSHIP", "degraded"],
      ]);
      const names = Object.keys(again.plan?.before.members ?? {}).filter((name) => name.includes("@"));
      for (const name of ["b", "c"]) world.machine(name).supervisor.stop();
      const gone = await attempt(world, { spec, goal: "absent", remove: names });
      expect(gone.plan?.problems.map(({ code, severity }) => [code, severity])).toEqual([
        ["E_MEMBERSHIP", "warn"],
        ["E_MEMBERSHIP", "warn"],
      ]);
    },
  );
});
