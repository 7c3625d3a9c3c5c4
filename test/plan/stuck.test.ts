/** A member in a crash loop counts as running, because its supervisor restarts it, but plans must still report it. */
import { beforeAll, describe, expect, it } from "vitest";
import { isTransient, type Plan } from "../../src/engine/plan/plan.ts";
import type { Spec } from "../../src/cluster-file/spec.ts";
import { planOf, survey, type Survey } from "../../src/jobs/run/survey/survey.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { arrange, formOnce, type Formed } from "../properties/arrange.ts";

let formed: Formed;
beforeAll(async () => {
  formed = await formOnce(sampleSpec());
});

/** The plan when b does not serve and was restarted this number of times. */
async function failing(restarts: number, spec: Spec = sampleSpec()): Promise<Plan> {
  const world = await arrange(formed, ["running", "running", "running"], true);
  const surveyed: Survey = await survey(spec, world.session());
  const b = surveyed.observation.hosts["b"];
  if (b?.reach !== "reachable") throw new Error("b is unreachable");
  const service = { ...b.service, restarts, logTail: ["one", "two", "three", "no space left on device"] };
  const etcd = {
    ...surveyed.observation.etcd,
    b: { state: "silent" as const, why: "connection refused", kind: "refused" },
  };
  return planOf({
    ...surveyed,
    observation: { ...surveyed.observation, etcd, hosts: { ...surveyed.observation.hosts, b: { ...b, service } } },
  });
}

describe("a member in a crash loop", () => {
  it("is reported with the end of its log, even if the plan is empty", async () => {
    const plan = await failing(7);
    expect(plan.stages).toEqual([]);
    expect(plan.problems).toMatchObject([
      { code: "E_MEMBER_FAILED", member: "b", severity: "degraded", message: expect.stringContaining("7 times") },
    ]);
    expect(plan.problems[0]?.found).toBe("one\ntwo\nthree\nno space left on device");
  });

  it("is a transient problem, because it may be starting after the cause was resolved", async () => {
    expect(isTransient(await failing(7))).toBe(true);
  });

  it("is reported as not serving while it has restarted only twice", async () => {
    const { problems } = await failing(2);
    expect(problems).toMatchObject([{ code: "E_NOT_AS_WANTED", member: "b", severity: "degraded", passing: true }]);
  });

  it("is not reported when the plan restarts it", async () => {
    const plan = await failing(7, sampleSpec({ settings: { "heartbeat-interval": "50" } }));
    expect(
      plan.stages.flatMap(({ steps }) => steps).some(({ kind, member }) => kind === "restart-member" && member === "b"),
    ).toBe(true);
    expect(plan.problems.filter(({ code }) => code === "E_MEMBER_FAILED")).toEqual([]);
  });
});
