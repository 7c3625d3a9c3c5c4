/**
 * The result of a run: its outcome, its records, and the cases in which it does not start.
 * @module-tag slow
 */
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { apply, type ApplyOptions, type Report } from "../../src/engine/apply/apply.ts";
import type { RunEvent } from "../../src/engine/apply/events.ts";
import { QuorateError } from "../../src/base/errors/errors.ts";
import { EtcdError } from "../../src/adapters/etcd/cluster.ts";
import type { Goal, Problem } from "../../src/engine/plan/plan.ts";
import { kindOf, type Step } from "../../src/engine/steps/kinds.ts";
import { expectationOf, planOf, survey } from "../../src/jobs/run/survey/survey.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { changing, madeUp, refusing, removeMadeUp, type MadeUpKind } from "./made-up-step.ts";

let world: FakeWorld;
let events: RunEvent[];
const problem = (severity: Problem["severity"]): Problem => ({ code: "E_ARCH", member: "a", message: "", severity });

/** A run that makes the same plan again under the lock, regardless of what has changed. */
async function run(change: (options: ApplyOptions) => Partial<ApplyOptions> = () => ({})): Promise<Report> {
  const session = world.session();
  const surveyed = await survey(world.spec, session);
  const plan = planOf(surveyed);
  const options: ApplyOptions = {
    ...{ spec: surveyed.spec, world: session, plan, versions: surveyed.versions, command: "test" },
    expected: expectationOf(surveyed, { goal: "running" }),
    replan: async () => plan,
    listen: (event) => void events.push(event),
  };
  try {
    return await apply({ ...options, ...change(options) });
  } finally {
    await session.close();
  }
}

/** Replaces the stages of the plan with one for each of these kinds. */
const planning =
  (kind: MadeUpKind, goal: Goal = "running", ...later: MadeUpKind[]) =>
  (options: ApplyOptions): Partial<ApplyOptions> => {
    const stages = [kind, ...later].map((one) => ({ title: "", steps: [madeUp(one)], quorum: "" }));
    const plan = { ...options.plan, goal, stages };
    return { plan, replan: async () => plan };
  };

afterEach(removeMadeUp);
beforeEach(() => {
  world = new FakeWorld(sampleSpec());
  events = [];
});

describe("a run", () => {
  it("has a name that sorts by time", async () => {
    expect((await run()).run).toMatch(/^2026-11-22T10-00-0\d-\d{3}Z-[0-9a-f]{6}$/);
  });

  it("is degraded when there are deviations at its end, and then does not record the state as reached", async () => {
    const recorded = vi.spyOn(world.operator.ledger, "recordKnownMembers");
    const report = await run(({ plan }) => {
      let open = plan.stages.flatMap(({ steps }) => steps).length;
      return {
        listen: (event) => {
          events.push(event);
          if (event.type === "step-done") open -= 1;
          if (open === 0) world.machine("c").supervisor.stop();
        },
      };
    });
    expect([report.outcome, report.failure]).toEqual(["degraded", undefined]);
    expect(report.deviations.map(({ member }) => member)).toContain("c");
    expect(events.at(-1)).toMatchObject({ type: "run-finished", deviations: report.deviations });
    expect(recorded).toHaveBeenCalledTimes(1);
    expect((await run()).outcome).toBe("done");
    expect(events.at(-1)).toMatchObject({ type: "run-finished", deviations: undefined });
    expect(recorded).toHaveBeenCalledTimes(3);
  });

  it("is degraded when its plan has a degrading problem, even without deviations", async () => {
    await run();
    const degraded = await run(({ plan }) => {
      const short = { ...plan, problems: [problem("warn"), problem("degraded")] };
      return { plan: short, replan: async () => short };
    });
    expect([degraded.outcome, degraded.deviations]).toEqual(["degraded", []]);
  });

  it('records the version only when the file has none, and the members only for the goal "running"', async () => {
    await run();
    expect(await world.operator.ledger.chosenVersion()).toBeUndefined();
    const recorded = vi.spyOn(world.operator.ledger, "recordKnownMembers");
    expect((await attempt(world, { goal: "stopped" })).report?.outcome).toBe("done");
    expect(recorded).not.toHaveBeenCalled();
  });

  it("does not start, and writes nothing to a host, when the plan is refused under the lock", async () => {
    const refusing = run(({ plan }) => ({ replan: async () => ({ ...plan, problems: [problem("refuse")] }) }));
    await expect(refusing).rejects.toMatchObject({ code: "E_CHANGED" });
    expect(events).toEqual([]);
    expect(world.machines.map(({ actions }) => actions)).toEqual([0, 0, 0]);
  });

  it("passes the reason for an unreachable host to the planner under the lock", async () => {
    await run();
    world.machine("c").powerOff();
    const why = async (...problems: Problem[]): Promise<unknown> => {
      let reported: unknown;
      await run(({ plan }) => ({
        plan: { ...plan, stages: [], problems },
        replan: async ({ hosts }) => {
          reported = hosts["c"]?.reach === "unreachable" && hosts["c"].error.message;
          return { ...plan, stages: [] };
        },
      }));
      return reported;
    };
    const about = (member: string): Problem => ({ ...problem("warn"), member, message: `about ${member}` });
    expect(await why(about("b"), about("c"))).toBe("about c");
    expect(await why(about("b"))).toBe("the host of c was unreachable when the plan was made");
  });

  it("takes another run's lock only when it is told to", async () => {
    await world.session().host("a").lock({ operator: "ann", machine: "m", pid: 1, command: "c", since: "s", run: "r" });
    await expect(run()).rejects.toMatchObject({ code: "E_LOCKED" });
    expect((await run(() => ({ steal: true }))).outcome).toBe("done");
  });

  it("is done when its plan has only warnings", async () => {
    expect((await run(({ plan }) => ({ plan: { ...plan, problems: [problem("warn")] } }))).outcome).toBe("done");
  });

  it("keeps the records when it fails to destroy the cluster", async () => {
    const forget = vi.spyOn(world.operator.ledger, "forget");
    expect((await run(planning(refusing, "absent"))).outcome).toBe("failed");
    expect(forget).not.toHaveBeenCalled();
  });

  it("confirms the steps of a stage at the end of the next one, or of the run", async () => {
    const [vain, failure] = [
      { ...changing({ enabled: "yes" }), confirmLater: true, timeoutMs: 100 },
      { code: "E_NO_EFFECT" },
    ];
    expect(await run(planning(vain))).toMatchObject({ failure, stagesDone: 0 });
    expect(await run(planning(vain, "running", {}, {}))).toMatchObject({ failure, stagesDone: 1 });
  });

  it("reports a lost quorum, unless its goal stops all members on purpose", async () => {
    const stopAll = async (): Promise<void> => world.machines.forEach(({ supervisor }) => supervisor.stop());
    const reportsLoss = async (goal: Goal): Promise<boolean> => {
      await run();
      await run(planning({ ...changing({ enabled: "no" }), run: stopAll, timeoutMs: 1_500 }, goal));
      return events.some(({ type }) => type === "quorum-lost");
    };
    expect([await reportsLoss("restored"), await reportsLoss("running")]).toEqual([false, true]);
  });

  it("fails with the error of etcd or a host, and throws errors of quorate's code", async () => {
    const failing = async (error: Error): Promise<unknown> => {
      const [step] = planOf(await survey(world.spec, world.session())).stages[0]?.steps ?? [];
      const spy = vi.spyOn(kindOf(step as Step), "run").mockRejectedValue(error);
      try {
        return (await run()).failure?.code;
      } finally {
        spy.mockRestore();
      }
    };
    expect(await failing(new EtcdError("refused", "no"))).toBe("E_CHANGE_REFUSED");
    expect(await failing(new QuorateError("E_HOST_UNREACHABLE", "no"))).toBe("E_HOST_UNREACHABLE");
    await expect(failing(new TypeError("a bug"))).rejects.toThrow("a bug");
  });
});
