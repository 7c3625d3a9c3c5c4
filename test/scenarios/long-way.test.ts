import { describe, expect, it } from "vitest";
import { sampleSpec } from "../fake/sample-spec.ts";
import { Scenario } from "./scenario.ts";

const of = (version: string): ReturnType<typeof sampleSpec> => sampleSpec({ version, tls: false });

describe("an upgrade from 3.4 to 3.7", () => {
  it("passes through every minor version with the required patch versions, and checks the data before 3.6", async () => {
    const scenario = new Scenario(of("3.4.23"));
    scenario.world.operator.release.others = ["3.5.30", "3.5.35", "3.6.10", "3.6.16"];
    scenario.world.operator.release.newestVersion = "3.7.3";
    await scenario.formed();
    const [first] = scenario.world.machines.flatMap(({ supervisor: { process } }) =>
      process === undefined ? [] : [process],
    );
    scenario.event("the cluster has some history", () => (scenario.world.etcd.of(first ?? expect.fail()).revision = 7));
    const { plan, report } = await scenario.up({ spec: of("3.7.3") });
    expect([report?.outcome, report?.failure]).toEqual(["done", undefined]);
    const steps = (plan?.stages ?? []).flatMap((stage) => stage.steps);
    const reported = steps.flatMap((step) =>
      step.kind === "save-snapshot"
        ? [step.label]
        : step.kind === "compare-members" || step.kind === "check-v2-store"
          ? [step.kind]
          : step.kind === "restart-member"
            ? [step.version]
            : [],
    );
    const hop = (version: string): string[] => [version, version, version];
    const v2StoreChecks = hop("check-v2-store");
    expect(reported).toEqual([
      ...["before-3.4.23-to-3.5.35", ...hop("3.5.35")],
      ...[
        "compare-members",
        "before-3.5.35-to-3.6.16",
        ...hop("3.5.35"),
        ...v2StoreChecks,
        "compare-members",
        ...hop("3.6.16"),
      ],
      ...["before-3.6.16-to-3.7.3", ...hop("3.6.16"), ...hop("3.7.3")],
    ]);
    expect(plan?.problems.map(({ message }) => message.slice(0, 16))).toEqual(
      expect.arrayContaining(["3.4.23 → 3.5.35:", "3.5.35 → 3.6.16:", "3.6.16 → 3.7.3: "]),
    );
    await scenario.expectGolden("upgrade-3.4-to-3.7");
  });
});
