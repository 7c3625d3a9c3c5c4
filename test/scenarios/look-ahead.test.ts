/** @module-tag slow */
import { describe, expect, it } from "vitest";
import { sampleSpec } from "../fake/sample-spec.ts";
import { Scenario } from "./scenario.ts";

const of = (version: string, settings: Readonly<Record<string, string>> = {}): ReturnType<typeof sampleSpec> =>
  sampleSpec({ version, tls: false, settings });

describe("an upgrade from 3.5 to 3.6", () => {
  const versions = ({ world }: Scenario): (string | undefined)[] =>
    world.machines.map(({ supervisor }) => supervisor.process?.version);

  it("is refused before the first restart while the data has keys of the v2 API", async () => {
    const scenario = new Scenario(of("3.5.35"));
    await scenario.formed();
    scenario.event("all members have keys that were written with the v2 API", () => {
      for (const machine of scenario.world.machines) machine.v2Content = true;
    });
    const refused = await scenario.up({ spec: of("3.6.16") });
    expect(refused.report?.failure).toMatchObject({ code: "E_V2_CONTENT", message: expect.stringMatching(/of a in/) });
    expect(versions(scenario)).toEqual(["3.5.35", "3.5.35", "3.5.35"]);
    scenario.event("the keys are removed", () => {
      for (const machine of scenario.world.machines) machine.v2Content = false;
    });
    await scenario.up({ spec: of("3.6.16") });
    expect(versions(scenario)).toEqual(["3.6.16", "3.6.16", "3.6.16"]);
    await scenario.expectGolden("v2-content");
  });

  it("does not check for keys of the v2 API with a setting that makes etcd 3.6 ignore them", async () => {
    const scenario = new Scenario(of("3.5.35"));
    await scenario.formed();
    for (const machine of scenario.world.machines) machine.v2Content = true;
    const { report } = await scenario.up({ spec: of("3.6.16", { "v2-deprecation": "write-only-skip-check" }) });
    expect([report?.outcome, report?.failure]).toEqual(["done", undefined]);
    expect(scenario.world.machines.flatMap(({ done }) => done).join()).not.toContain("v2 store");
  });

  it("is refused when the release has no etcdutl", async () => {
    const scenario = new Scenario(of("3.5.35"));
    await scenario.formed();
    const machine = scenario.world.machine("b");
    machine.beforeAction = (action) => {
      if (action.do === "check-v2-store") machine.files.remove(action.etcdutl);
    };
    const { report } = await scenario.up({ spec: of("3.6.16") });
    expect(report?.failure).toMatchObject({ code: "E_V2_CONTENT", message: expect.stringMatching(/\bb\b/) });
    expect(report?.failure?.message).toContain("/opt/etcd/etcd-v3.5.35/etcdutl is missing on ");
  });

  it("is refused when etcdutl is too old for the check", async () => {
    const scenario = new Scenario(of("3.5.16"));
    scenario.world.operator.release.newestVersion = "3.6.16";
    await scenario.formed();
    const spec = of("3.6.16");
    const { report } = await scenario.up({ spec: { ...spec, etcd: { ...spec.etcd, accept: ["gate-3.6"] } } });
    expect(report?.failure).toMatchObject({ code: "E_V2_CONTENT", message: expect.stringMatching(/of a;/) });
    expect(report?.failure?.message).toContain("3.5.18 and later can");
    expect(versions(scenario)).toEqual(["3.5.16", "3.5.16", "3.5.16"]);
  });

  it.each([
    { label: "zombie", zombieIds: ["dead"], removedIds: [] },
    { label: "removed", zombieIds: [], removedIds: ["b"] },
  ])("is refused before any change when a v3 store has a $label member", async ({ label, zombieIds, removedIds }) => {
    const scenario = new Scenario(of("3.5.35"));
    await scenario.formed();
    const [, b] = scenario.world.etcd.listing(scenario.world.machine("a").supervisor.process ?? expect.fail());
    scenario.event(`the v3 store of c has a ${label} member`, () => {
      const machine = scenario.world.machine("c");
      machine.zombieIds = zombieIds;
      machine.removedIds = removedIds.map(() => b?.id ?? "");
    });
    const { report } = await scenario.up({ spec: of("3.6.16") });
    expect(report?.failure).toMatchObject({
      code: "E_ZOMBIE_MEMBERS",
      message: expect.stringContaining("v3 store of c "),
    });
    expect(report?.stagesDone).toBe(0);
    expect(versions(scenario)).toEqual(["3.5.35", "3.5.35", "3.5.35"]);
    await scenario.expectGolden(`${label}-member`);
  });

  it("compares the members again after the restarts that take snapshots, because they may have changed", async () => {
    const scenario = new Scenario(of("3.5.35"));
    await scenario.formed();
    const { report } = await scenario.up({
      spec: of("3.6.16"),
      onEvent: (event) => {
        if (event.type === "step-started" && event.title.startsWith("restart it"))
          scenario.world.machine("c").zombieIds = ["new"];
      },
    });
    expect(report?.failure).toMatchObject({ code: "E_ZOMBIE_MEMBERS" });
    expect(versions(scenario)).toEqual(["3.5.35", "3.5.35", "3.5.35"]);
  });
});
