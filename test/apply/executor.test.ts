/**
 * Applying a plan: waiting, the lock, the journal, and the observation before the first step.
 * @module-tag slow
 */
import { describe, expect, it, vi } from "vitest";
import { applyPlan, type ApplyPlanOptions } from "../../src/jobs/run/apply-plan.ts";
import type { RunEvent } from "../../src/engine/apply/events.ts";
import { QuorateError } from "../../src/base/errors/errors.ts";
import type { Plan } from "../../src/engine/plan/plan.ts";
import { planOf, survey } from "../../src/jobs/run/survey/survey.ts";
import { attempt, factsNow } from "../fake/attempt.ts";
import { keyCanary } from "../fake/fake-authority.ts";
import { FakeWorld, fakeOperator } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

const locked = (world: FakeWorld): string[] =>
  world.machines.filter(({ lock }) => lock !== undefined).map(({ name }) => name);

async function ready(world: FakeWorld): Promise<ApplyPlanOptions> {
  const session = world.session();
  const surveyed = await survey(world.spec, session);
  return { spec: world.spec, world: session, survey: surveyed, plan: planOf(surveyed), command: "test" };
}

describe("waiting", () => {
  it("ends after the timeout with the unmet conditions, and observes the members at a limited rate", async () => {
    const world = new FakeWorld(sampleSpec());
    // The processes run, but no leader is ever elected.
    vi.spyOn(world.etcd, "serves").mockReturnValue(false);
    const { report } = await attempt(world);
    expect(report?.failure?.code).toBe("E_NOT_SERVING");
    expect(world.clock.elapsed()).toBeGreaterThan(60_000);
    expect(world.clock.elapsed()).toBeLessThan(120_000);
    // Three members for a minute: several observations in the first second, then at most four per second.
    expect(world.clock.sleeps).toBeLessThan(3_000);
    expect(locked(world)).toEqual([]);
  });

  it("that fails has the advised commands as lists of arguments", async () => {
    const world = new FakeWorld({ ...sampleSpec(), words: ["-f", "my.yaml"] });
    vi.spyOn(world.etcd, "serves").mockReturnValue(false);
    const { report } = await attempt(world);
    expect(report?.failure?.commands).toEqual([["quorate", "status", "-f", "my.yaml"]]);
  });

  it("ends at once with the log when the supervisor no longer restarts the member", async () => {
    const world = new FakeWorld(sampleSpec({ members: 1 }));
    world.machine("a").supervisor.sabotage = ["bind: address already in use"];
    const { report } = await attempt(world);
    expect(report?.failure).toMatchObject({ code: "E_MEMBER_FAILED", log: ["bind: address already in use"] });
    expect(world.clock.elapsed()).toBeLessThan(5_000);
  });

  it("detects a process that ends after its listener was open, while it waits for the others", async () => {
    const world = new FakeWorld(sampleSpec());
    vi.spyOn(world.etcd, "serves").mockReturnValue(false);
    const { report } = await attempt(world, {
      onEvent(event) {
        if (event.type !== "stage-started" || event.stage !== 3) return;
        world.machine("b").supervisor.sabotage = ["panic: runtime error"];
        world.machine("b").supervisor.crash("panic: runtime error");
      },
    });
    expect(report?.failure).toMatchObject({ code: expect.stringMatching(/E_MEMBER_FAILED|E_NOT_SERVING/) });
    const failures = world.operator.ledger;
    const [run = ""] = await failures.runs();
    const events = (await failures.read(run))
      .trim()
      .split("\n")
      .map((line) => JSON.parse(line) as RunEvent);
    const failed = events.flatMap((event) =>
      event.type === "step-failed" && event.member === "b" ? [event.failure] : [],
    );
    expect(failed.map(({ code, log }) => [code, log?.[0]])).toContainEqual(["E_MEMBER_FAILED", "panic: runtime error"]);
  });

  it("lasts until a started member serves, not only until it runs", async () => {
    const world = new FakeWorld(sampleSpec());
    await attempt(world);
    await attempt(world, { goal: "stopped" });
    await attempt(world);
    const serving = Object.values((await factsNow(world)).members).map((member) => member.serving);
    expect(serving).toEqual(["yes", "yes", "yes"]);
  });
});

describe("the lock", () => {
  it("is released when a step fails, a host fails, the plan is outdated, or quorate has a bug", async () => {
    const cases: ((world: FakeWorld) => Partial<Parameters<typeof attempt>[1]>)[] = [
      (world) => {
        world.machine("b").beforeAction = () => {
          throw new Error("no");
        };
        return {};
      },
      (world) => ({ onEvent: (event) => (event.type === "stage-started" ? world.machine("c").powerOff() : undefined) }),
      (world) => ({ meanwhile: () => void (world.machine("a").arch = "arm64") }),
      (world) => ({ meanwhile: () => world.machine("c").powerOff() }),
    ];
    for (const disturb of cases) {
      const world = new FakeWorld(sampleSpec());
      await attempt(world, disturb(world));
      expect(locked(world)).toEqual([]);
    }
    const world = new FakeWorld(sampleSpec());
    const wrong = attempt(world, {
      atBoundary: () => {
        throw new TypeError("a bug");
      },
    });
    await expect(wrong).rejects.toThrow("a bug");
    expect(locked(world)).toEqual([]);
  });

  it("is held before the chosen version is recorded", async () => {
    const world = new FakeWorld(sampleSpec({ version: undefined }));
    const theirs = world.session(fakeOperator("theirs"));
    await theirs.host("c").lock({ operator: "ann", machine: "m", pid: 1, command: "c", since: "s", run: "r" });
    expect((await attempt(world)).error?.code).toBe("E_LOCKED");
    expect(await world.operator.ledger.chosenVersion()).toBeUndefined();
    await theirs.host("c").unlock();
    const { plan } = await attempt(world);
    expect(await world.operator.ledger.chosenVersion()).toBe(plan?.version);
  });

  it("is released on all hosts when another run holds it on one of them", async () => {
    const world = new FakeWorld(sampleSpec());
    const theirs = world.session(fakeOperator("theirs"));
    await theirs.host("c").lock({ operator: "ann", machine: "m", pid: 1, command: "c", since: "s", run: "r" });
    const { error } = await attempt(world);
    expect([error?.code, error?.details.where]).toEqual(["E_LOCKED", "c"]);
    expect(locked(world)).toEqual(["c"]);
  });

  it("is released when the observation after it fails", async () => {
    const world = new FakeWorld(sampleSpec());
    const options = await ready(world);
    vi.spyOn(options.world.host("b"), "observe").mockRejectedValue(new TypeError("a bug"));
    await expect(applyPlan(options)).rejects.toThrow("a bug");
    expect(locked(world)).toEqual([]);
  });

  it("allows only one of several simultaneous runs", async () => {
    const world = new FakeWorld(sampleSpec());
    const results = await Promise.all(Array.from({ length: 4 }, () => attempt(world)));
    expect(results.filter(({ report }) => report?.outcome === "done")).toHaveLength(1);
    for (const { error, report } of results)
      if (report === undefined) expect(["E_LOCKED", "E_CHANGED"]).toContain(error?.code);
    expect(locked(world)).toEqual([]);
  });
});

describe("the check before the first step", () => {
  it("accepts a plan that was written to a file and read again", async () => {
    const world = new FakeWorld(sampleSpec());
    await attempt(world);
    await attempt(world, { goal: "stopped" });
    const options = await ready(world);
    const plan = JSON.parse(JSON.stringify(options.plan)) as Plan;
    expect(plan.stages.length).toBeGreaterThan(0);
    expect((await applyPlan({ ...options, plan })).outcome).toBe("done");
  });

  it("refuses a plan with a refusing problem, and an outdated plan", async () => {
    const world = new FakeWorld(sampleSpec());
    const options = await ready(world);
    await expect(
      applyPlan({
        ...options,
        plan: { ...options.plan, problems: [{ code: "E_ARCH", member: "a", message: "", severity: "refuse" }] },
      }),
    ).rejects.toMatchObject({ code: "E_REFUSED" });
    await expect(
      applyPlan({ ...options, plan: { ...options.plan, stages: options.plan.stages.slice(1) } }),
    ).rejects.toMatchObject({ code: "E_CHANGED" });
    expect(world.machines.flatMap(({ done }) => done)).toEqual([]);
  });

  it("refuses an empty plan when a new problem has appeared", async () => {
    const world = new FakeWorld(sampleSpec());
    await attempt(world);
    const options = await ready(world);
    expect(options.plan.stages).toEqual([]);
    world.machine("a").machineId = "machine-b";
    await expect(applyPlan(options)).rejects.toMatchObject({ code: "E_CHANGED" });
  });
});

describe("the journal", () => {
  /** Every started step ends exactly once, and the run's first and last events are its start and its end. */
  const expectComplete = (events: readonly RunEvent[]): void => {
    const [first, last] = [events[0], events.at(-1)];
    expect([first?.type, last?.type]).toEqual(["run-started", "run-finished"]);
    const begun = events.flatMap((event) => (event.type === "step-started" ? [event.step] : []));
    const ended = events.flatMap((event) =>
      event.type === "step-done" || event.type === "step-failed" ? [event.step] : [],
    );
    expect(ended.toSorted()).toEqual([...new Set([...begun, ...ended])].toSorted());
    expect(begun.filter((step) => !ended.includes(step))).toEqual([]);
  };

  it("has the result of every step, whenever a host fails", async () => {
    const undisturbed = new FakeWorld(sampleSpec());
    const { boundaries } = await attempt(undisturbed);
    for (let at = 1; at <= boundaries; at += 1) {
      const world = new FakeWorld(sampleSpec());
      const { report, events } = await attempt(world, {
        atBoundary: (n) => (n === at ? world.machine("b").powerOff() : undefined),
      });
      expectComplete(events);
      expect(report?.outcome === "failed").toBe(events.some(({ type }) => type === "step-failed"));
    }
  });

  it("is the same on the operator's machine and on every host, and contains no key", async () => {
    const world = new FakeWorld(sampleSpec());
    const { report, events } = await attempt(world);
    const run = report?.run ?? "";
    const text = await world.operator.ledger.read(run);
    const [first, ...rest] = events.filter(({ type }) => type !== "step-progress");
    const reported = [{ format: 1, ...first }, ...rest].map((event) => JSON.stringify(event));
    expect(text.trim().split("\n")).toEqual(reported);
    for (const { files, member } of world.machines) {
      expect(files.text(`${member.paths.state}/runs/${run}.jsonl`)).toBe(text);
      expect(files.text(`${member.paths.state}/runs/index`)).toBe(`${run}\n`);
    }
    expect(text).not.toContain(keyCanary);
  });

  it("is created before the first change, so a full disk on the operator's machine prevents all changes", async () => {
    const world = new FakeWorld(sampleSpec());
    world.operator.ledger.fault = new Error("ENOSPC: no space left on device");
    const { error } = await attempt(world);
    expect(error).toBeInstanceOf(QuorateError);
    expect([error?.code, error?.details.found]).toEqual(["E_JOURNAL", "ENOSPC: no space left on device"]);
    expect(world.machines.flatMap(({ done }) => done)).toEqual([]);
    expect(locked(world)).toEqual([]);
  });

  it("causes an error after the last step when it could not be completed", async () => {
    const world = new FakeWorld(sampleSpec());
    const { error } = await attempt(world, {
      onEvent(event) {
        if (event.type === "stage-started") world.operator.ledger.fault = new Error("ENOSPC");
      },
    });
    expect(error?.code).toBe("E_JOURNAL");
    expect(Object.values((await factsNow(world)).members).map((member) => member.serving)).toEqual([
      "yes",
      "yes",
      "yes",
    ]);
    expect(locked(world)).toEqual([]);
  });

  it("has every failed step of a stage, not only the first one", async () => {
    const world = new FakeWorld(sampleSpec());
    for (const name of ["a", "c"]) {
      world.machine(name).beforeAction = (action) => {
        if (action.do === "enable") throw new Error("systemd is out of order");
      };
    }
    const { events, report } = await attempt(world);
    const failed = events.flatMap((event) =>
      event.type === "step-failed" ? [`${event.member} ${event.failure.log?.[0]}`] : [],
    );
    expect(failed).toEqual(["a systemd is out of order", "c systemd is out of order"]);
    const done = events.filter((event) => event.type === "step-done").length;
    expect([report?.outcome, report?.stagesDone, done]).toEqual(["failed", 0, 10]);
    expectComplete(events);
  });
});

describe("round trips", () => {
  it("are few: creating a cluster takes at most seven for each host, and observing it takes one", async () => {
    const world = new FakeWorld(sampleSpec());
    const options = await ready(world);
    await applyPlan(options);
    for (const { name } of world.machines) expect(options.world.host(name).roundTrips, name).toBeLessThanOrEqual(7);
    const session = world.session();
    const done = world.machines.map(({ actions }) => actions);
    expect(planOf(await survey(world.spec, session)).stages).toEqual([]);
    for (const { name } of world.machines) expect(session.host(name).roundTrips).toBe(1);
    expect(world.machines.map(({ actions }) => actions)).toEqual(done);
  });
});

describe("a run with an unreachable host", () => {
  it("is degraded, or failed when a step fails too", async () => {
    const world = new FakeWorld(sampleSpec());
    world.machine("c").powerOff();
    expect((await attempt(world)).report?.outcome).toBe("degraded");
    const other = new FakeWorld(sampleSpec());
    other.machine("c").powerOff();
    other.machine("b").supervisor.sabotage = ["no"];
    expect((await attempt(other)).report?.outcome).toBe("failed");
  });
});
