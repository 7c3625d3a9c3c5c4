/** @module-tag slow */
import { describe, expect, it } from "vitest";
import { only } from "./changes.ts";
import { Scenario } from "./scenario.ts";

/** While a cluster is stopped, the member list is unknown, so members that were taken out of the file may be voters. */
describe("a stopped cluster whose file has other members than before", () => {
  it.each([
    ["abc", "a", "b, c"],
    ["abcde", "ab", "c, d, e"],
  ])("is not started when the file has no quorum of the previous members: %s to %s", async (before, after, former) => {
    const scenario = new Scenario(only(before));
    await scenario.formed();
    await scenario.stop();
    const { plan, report } = await scenario.up({ spec: only(after) });
    expect(report).toBeUndefined();
    expect(plan?.problems.map(({ code, severity }) => [code, severity])).toEqual([["E_NO_QUORUM", "refuse"]]);
    expect(plan?.problems[0]?.next).toContain(`put ${former} back into the file`);
    expect(scenario.world.machines.map(({ supervisor }) => supervisor.process)).not.toContainEqual(expect.anything());
    await scenario.up({ remark: "with the previous members in the file" });
    const last = await scenario.up({ spec: only(after), remark: "without them in the file" });
    expect([last.report?.outcome, last.report?.deviations]).toEqual(["done", []]);
    await scenario.expectGolden(`unlisted-${before}-${after}`);
  });

  it.each([
    ["abcde", "abc"],
    ["abc", "abd"],
  ])(
    "is started when the file has a quorum of the previous members, and the next run changes the members: %s to %s",
    async (before, after) => {
      const scenario = new Scenario(only(before));
      await scenario.formed();
      await scenario.stop();
      await scenario.up({ spec: only(after) });
      await scenario.up({ spec: only(after) });
      const { plan } = await scenario.up({ spec: only(after) });
      expect([plan?.stages, plan?.problems]).toEqual([[], []]);
      await scenario.expectGolden(`unlisted-${before}-${after}`);
    },
  );

  it("is started without a removed member when --remove names it", async () => {
    const scenario = new Scenario(only("ab"));
    await scenario.formed();
    scenario.event("the host of b goes down after b was removed", () => undefined);
    await scenario.up({
      spec: only("a"),
      onEvent: (event) => {
        if (event.type === "step-done" && event.member === "b") scenario.world.machine("b").powerOff();
      },
    });
    await scenario.stop({ spec: only("a") });
    // With the member list in the records, the removal would be known.
    const { ledger } = scenario.world.session();
    await ledger.recordFormed({ ...(await ledger.formed())!, members: undefined });
    const { plan } = await scenario.up({ spec: only("a") });
    expect(plan?.problems.find(({ code }) => code === "E_NO_QUORUM")?.next).toContain("--remove b");
    const last = await scenario.up({ spec: only("a"), remove: ["b"] });
    expect(last.report?.failure).toBeUndefined();
    expect(scenario.world.machine("a").supervisor.process).toBeDefined();
    await scenario.expectGolden("unlisted-had-left");
  });
});
