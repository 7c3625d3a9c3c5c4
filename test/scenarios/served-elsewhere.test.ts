/**
 * The file has new ports, and `up` was not run or not completed since, so members still serve at the old ports.
 * @module-tag slow
 */
import { beforeEach, describe, expect, it } from "vitest";
import { adviceOf } from "../../src/jobs/advise/collect-advice.ts";
import { applyPlan } from "../../src/jobs/run/apply-plan.ts";
import { hashCheck, health } from "../../src/jobs/connect/ask-health.ts";
import { planOf, survey, type PlanOptions } from "../../src/jobs/run/survey/survey.ts";
import { surveyDatabase, type DatabaseSurveyOptions } from "../../src/jobs/run/survey/survey-database.ts";
import type { MemberSpec, Spec } from "../../src/cluster-file/spec.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { Scenario } from "./scenario.ts";

const from = sampleSpec();

/** @param ports which ports of each member change */
function moved(ports: readonly ("client" | "peer")[], by = 1000): Spec {
  const move = (member: MemberSpec, what: "client" | "peer"): MemberSpec => {
    const { address, port } = member[what];
    const at = (url: string): string => url.replace(`:${port}`, `:${port + by}`);
    return {
      ...member,
      [what]: { address, port: port + by, url: at(member[what].url), listen: member[what].listen.map(at) },
    };
  };
  return { ...from, members: from.members.map((member) => ports.reduce(move, member)) };
}

describe.each([
  ["new client ports", moved(["client"]), [1, 3, 5, 7]],
  ["new client and peer ports", moved(["client", "peer"]), [1, 4, 7, 10, 13]],
])("a healthy cluster that is to get %s", (_, to, boundaries) => {
  let scenario: Scenario;

  beforeEach(async () => {
    scenario = new Scenario(from);
    await scenario.formed();
  });

  const expectHealthy = async (spec = to): Promise<void> => {
    const world = scenario.world.session(undefined, spec);
    expect(await health(spec, world)).toMatchObject({ healthy: true });
    expect(await hashCheck(spec, world)).toMatchObject({ verdict: "equal" });
    expect((await adviceOf(spec, world)).filter(({ severity }) => severity === "critical")).toEqual([]);
  };

  it("is healthy according to health, hash-check and advise", () => expectHealthy());

  it.each(boundaries)("is healthy after a run that was killed at boundary %i", async (at) => {
    const { report } = await scenario.up({ spec: to, atBoundary: (n, session) => n === at && session.kill() });
    expect(report?.outcome).not.toBe("done");
    scenario.world.clock.advance(60_000);
    scenario.world.etcd.settle();
    await expectHealthy();
  });

  it("is healthy after a further change of the file", async () => {
    await scenario.up({ spec: to, atBoundary: (_n, session) => session.kill() });
    await expectHealthy(moved(["client"], 3000));
  });

  it("is unhealthy when a member is down", async () => {
    scenario.world.machine("b").powerOff();
    const proved = await health(to, scenario.world.session(undefined, to));
    expect(proved.members.map(({ healthy }) => healthy)).toEqual([true, false, true]);
  });

  it.each<[PlanOptions["goal"], DatabaseSurveyOptions]>([
    ["compacted", { keep: 0n }],
    ["defragmented", { force: true }],
    ["rebuilt", { rebuild: "c", force: true }],
  ])("supports maintenance until the database is %s", async (goal, options) => {
    const [process] = scenario.world.machines.flatMap(({ supervisor }) => supervisor.process ?? []);
    scenario.world.etcd.of(process ?? expect.fail()).revision = 7;
    const world = scenario.world.session(undefined, to);
    const surveyed = await surveyDatabase(await survey(to, world), world, options);
    const plan = planOf(surveyed, { goal });
    expect(plan.stages).not.toEqual([]);
    const report = await applyPlan({ spec: to, world, survey: surveyed, plan, command: "test" });
    expect([report.failure, report.stagesDone]).toEqual([undefined, plan.stages.length]);
    // Only the addresses may still differ from the file.
    const found = report.deviations.map(({ found }) => found);
    expect(found.filter((one) => !/on the (member )?list/.test(one))).toEqual([]);
  });
});
