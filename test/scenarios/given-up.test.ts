/**
 * Downgrades and upgrades that were reverted or interrupted: the next run completes or cancels them.
 * @module-tag slow
 */
import { describe, expect, it } from "vitest";
import { EtcdError, type Member } from "../../src/adapters/etcd/cluster.ts";
import { allowDowngrade } from "../../src/engine/steps/allow-downgrade.ts";
import { Killed } from "../fake/killed.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { Scenario } from "./scenario.ts";

const of = (version: string | undefined): ReturnType<typeof sampleSpec> => sampleSpec({ version, tls: false });
const versions = ({ world }: Scenario): (string | undefined)[] =>
  world.machines.map(({ supervisor }) => supervisor.process?.version);
const replicaOf = ({ world }: Scenario): ReturnType<Scenario["world"]["etcd"]["of"]> =>
  world.etcd.of(world.machines[0]?.supervisor.process ?? expect.fail("no member runs"));
const three = (version: string): string[] => [version, version, version];

async function formed(version: string): Promise<Scenario> {
  const scenario = new Scenario(of(version));
  scenario.world.operator.release.others = ["3.5.35", "3.6.16"];
  await scenario.formed();
  return scenario;
}

describe("an enabled downgrade", () => {
  it("is canceled when the file has the current version", async () => {
    const scenario = await formed("3.6.16");
    replicaOf(scenario).downgrade = { line: "3.5", since: 0 };
    const { plan, report } = await scenario.up();
    expect(plan?.stages.flatMap(({ steps }) => steps).map(({ kind }) => kind)).toEqual(["cancel-downgrade"]);
    expect([report?.outcome, replicaOf(scenario).downgrade]).toEqual(["done", undefined]);
    expect((await scenario.up()).plan?.stages).toEqual([]);
  });

  it("is completed when the run that enabled it was killed", async () => {
    const scenario = await formed("3.6.16");
    replicaOf(scenario).downgrade = { line: "3.5", since: scenario.world.clock.now() };
    const { plan, report } = await scenario.up({ spec: of("3.5.35") });
    const kinds = plan?.stages.flatMap(({ steps }) => steps).map(({ kind }) => kind) ?? [];
    expect(kinds.indexOf("allow-downgrade")).toBeGreaterThanOrEqual(0);
    expect(kinds.indexOf("allow-downgrade")).toBeLessThan(kinds.indexOf("restart-member"));
    expect([report?.outcome, report?.failure]).toEqual(["done", undefined]);
    expect(versions(scenario)).toEqual(three("3.5.35"));
  });

  it.each([
    ["the cluster version is not updated after an upgrade", "invalid downgrade target version"],
    ["the previous downgrade is not finished", "cluster has a downgrade job in progress"],
  ])("is requested again while %s", async (_, refusal) => {
    const scenario = await formed("3.6.16");
    const world = scenario.world.session();
    const refusals = [0, 0, 0];
    const asked: string[] = [];
    const member = (url: string): Member => ({
      ...world.cluster.member(url),
      downgrade: async (action) => {
        asked.push(action);
        if (refusals.pop() !== undefined) throw new EtcdError("status", `etcdserver: ${refusal}`, 3);
      },
    });
    const context = {
      spec: scenario.world.spec,
      world: { ...world, cluster: { ...world.cluster, member } },
      hostOf: () => undefined,
      urlOf: () => "",
      progress() {},
      warn() {},
    };
    await allowDowngrade.run({ kind: "allow-downgrade", member: "a", line: "3.5", everyone: [] }, context, undefined);
    expect(asked).toEqual(["validate", "validate", "validate", "validate", "enable"]);
  });
});

describe("up without a version in the file", () => {
  it("keeps the running version, not the version that was chosen first", async () => {
    const scenario = new Scenario(of(undefined));
    scenario.world.operator.release.newestVersion = "3.5.30";
    await scenario.formed();
    await scenario.up({ spec: of("3.5.35") });
    expect(versions(scenario)).toEqual(three("3.5.35"));
    const { plan } = await scenario.up({ spec: of(undefined) });
    expect(plan?.stages).toEqual([]);
    expect(plan?.version).toBe("3.5.35");
  });

  it("completes an interrupted upgrade to the newest running version", async () => {
    const scenario = await formed("3.5.30");
    const { killed } = await scenario.up({
      spec: of("3.5.35"),
      atBoundary: (_n, session) => {
        const processes = scenario.world.machines.map(({ supervisor }) => supervisor.process);
        const done = processes.find((process) => process?.version === "3.5.35");
        if (done === undefined || !scenario.world.etcd.serves(done)) return;
        session.kill();
        throw new Killed();
      },
    });
    expect(killed).toBe(true);
    const { report } = await scenario.up({ spec: of(undefined) });
    expect([report?.outcome, report?.failure]).toEqual(["done", undefined]);
    expect(versions(scenario)).toEqual(three("3.5.35"));
  });
});
