/**
 * Hosts that answer, and whose disks are full or read-only.
 * @module-tag slow
 */
import { describe, expect, it } from "vitest";
import type { Spec } from "../../src/cluster-file/spec.ts";
import { holderOf } from "../../src/engine/apply/lock.ts";
import { settledPlan } from "../../src/jobs/run/settled-plan.ts";
import { attempt, factsNow, type Attempt } from "../fake/attempt.ts";
import type { FakeMachine } from "../fake/fake-machine.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { CountingWorld, restore } from "../fake/restoring.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { applyPlan } from "../../src/jobs/run/apply-plan.ts";
import { planAgain } from "../../src/jobs/run/plan-again.ts";
import { objectionToPlan } from "../../src/jobs/heal/admit.ts";

const four = sampleSpec({ members: 4 });
const without = (name: string): Spec => ({ ...four, members: four.members.filter((member) => member.name !== name) });

const sicknesses = [
  { code: "E_READ_ONLY", sicken: (machine: FakeMachine) => void (machine.readOnly = true) },
  { code: "E_NO_SPACE", sicken: (machine: FakeMachine) => void (machine.freeBytes = 0) },
];

async function formed(): Promise<CountingWorld> {
  const world = new CountingWorld(without("d"));
  world.add(four);
  await attempt(world);
  return world;
}

async function serving(world: FakeWorld, spec: Spec = world.spec): Promise<string[]> {
  const { members } = await factsNow(world, { spec });
  return Object.keys(members).filter((name) => members[name]?.serving === "yes");
}

const problemsOf = ({ plan }: Attempt): string[] =>
  plan?.problems.map(({ severity, code, member }) => `${severity} ${code} ${member}`) ?? [];

/** What was done on the machine from now on. */
function watch(machine: FakeMachine): () => string[] {
  const { length } = machine.done;
  return () => machine.done.slice(length);
}

describe.each(sicknesses)("a host with $code", ({ code, sicken }) => {
  it.each([
    ["a", true],
    ["b", true],
    ["b", false],
  ])("of %s is replaced, and its member is only stopped (it has crashed: %s)", async (name, hasCrashed) => {
    const world = await formed();
    sicken(world.machine(name));
    if (hasCrashed) world.machine(name).supervisor.die();
    world.etcd.settle();
    const done = watch(world.machine(name));
    const spec = without(name);
    const run = await attempt(world, { spec });
    expect([run.error, run.report?.outcome, problemsOf(run)]).toEqual([undefined, "done", [`warn ${code} ${name}`]]);
    expect(await serving(world, spec)).toEqual(spec.members.map((member) => member.name));
    const disabling = ["disable etcd", "remove /var/lib/quorate/tutorial/bootstrap.env"];
    expect(done().filter((action) => action !== "stop etcd")).toEqual(code === "E_NO_SPACE" ? disabling : []);
    expect(world.machine(name).supervisor.process).toBeUndefined();

    const again = await attempt(world, { spec });
    expect([again.plan?.stages, problemsOf(again)]).toEqual([[], [`warn ${code} ${name}`]]);

    Object.assign(world.machine(name), { readOnly: false, freeBytes: 2 ** 34 });
    expect((await attempt(world, { spec })).report?.outcome).toBe("done");
    expect(world.machine(name).files.stat("/etc/systemd/system/etcd.service")).toBeUndefined();
  });

  it("is replaced by a second run, wherever the first was killed", async () => {
    for (let at = 1; ; at += 1) {
      const world = await formed();
      sicken(world.machine("b"));
      const spec = without("b");
      const first = await attempt(world, { spec, atBoundary: (n, session) => void (n === at && session.kill()) });
      await attempt(world, { spec });
      expect(await serving(world, spec), `killed at ${at}`).toEqual(["a", "c", "d"]);
      expect(world.machine("b").supervisor.process, `killed at ${at}`).toBeUndefined();
      if (!first.killed) return;
    }
  });

  it("does not count as a voter after its removal, when the others have stopped and one of them is off", async () => {
    const world = await formed();
    sicken(world.machine("b"));
    const spec = without("b");
    await attempt(world, { spec });
    await attempt(world, { spec, goal: "stopped" });
    expect((await attempt(world, { spec })).report?.outcome).toBe("done");
    await attempt(world, { spec, goal: "stopped" });
    world.machine("d").powerOff();
    await attempt(world, { spec });
    world.clock.advance(5_000);
    world.etcd.settle();
    expect(await serving(world, spec)).toEqual(["a", "c"]);
  });

  it("is forgotten on request", async () => {
    const world = await formed();
    sicken(world.machine("b"));
    const spec = without("b");
    expect((await attempt(world, { spec, remove: ["b"] })).report?.outcome).toBe("done");
    expect(problemsOf(await attempt(world, { spec }))).toEqual([]);
  });

  it("is left behind by a restore onto its successor, and its member stops", async () => {
    const world = await formed();
    sicken(world.machine("b"));
    const run = await restore(world, { spec: without("b") });
    expect([run.error, run.report?.outcome, problemsOf(run)]).toEqual([
      undefined,
      "done",
      [`warn ${code} b`, ...(code === "E_READ_ONLY" ? ["warn E_OLD_MEMBER b"] : [])],
    ]);
    world.machine("b").powerOff();
    if (code === "E_NO_SPACE") world.machine("b").powerOn();
    expect(world.machine("b").supervisor.process).toBeUndefined();
    expect(run.plan?.stages.at(-1)?.quorum).toMatch(/^3 of 3 voters /);
  });

  it("keeps a first revocation from taking effect, and the plan says who still accepts the certificate", async () => {
    const world = await formed();
    sicken(world.machine("b"));
    const at = new Date(world.clock.now()).toISOString();
    world.operator.authority.revoke({ name: "leaked", serial: "0A", reason: "key-compromise", at });
    const { plan, report } = await attempt(world);
    const { message } = plan?.problems.find((problem) => problem.code === "E_CRL_NOT_IN_FORCE") ?? {};
    expect([report?.outcome, message]).toEqual([
      "degraded",
      "after this run, a, b and c may still accept revoked certificates",
    ]);
  });

  it("refuses a restore that names it", async () => {
    const world = await formed();
    sicken(world.machine("b"));
    expect(problemsOf(await restore(world))).toEqual([`refuse ${code} b`]);
  });

  it("refuses new settings before any member is changed", async () => {
    const world = await formed();
    sicken(world.machine("c"));
    const run = await attempt(world, { spec: sampleSpec({ settings: { "heartbeat-interval": "50" } }) });
    expect(problemsOf(run)).toEqual([`refuse ${code} c`]);
  });

  it("does not keep another member from being started, and gets no write", async () => {
    const world = await formed();
    sicken(world.machine("a"));
    world.machine("c").supervisor.stop();
    const done = watch(world.machine("a"));
    expect((await attempt(world)).report?.outcome).toBe("done");
    expect(done()).toEqual([]);
  });

  it("is stopped with the others", async () => {
    const world = await formed();
    sicken(world.machine("a"));
    expect((await attempt(world, { goal: "stopped" })).report?.outcome).toBe("done");
    expect(world.machines.filter(({ supervisor }) => supervisor.process !== undefined)).toEqual([]);
  });

  it("still names the holder of its lock, which refuses the run", async () => {
    const world = await formed();
    await world
      .session()
      .host("b")
      .lock(holderOf("quorate restore", "other", 0));
    sicken(world.machine("b"));
    expect((await attempt(world, { spec: without("b") })).error?.code).toBe("E_LOCKED");
  });

  it("beside no other that can be locked refuses the run", async () => {
    const world = await formed();
    for (const machine of world.machines) sicken(machine);
    const { error } = await attempt(world, { goal: "stopped" });
    expect([error?.code, await serving(world)]).toEqual([code, ["a", "b", "c"]]);
  });

  it("fails no step that does not need it, when it falls sick during the run", async () => {
    const world = await formed();
    const run = await attempt(world, {
      goal: "stopped",
      onEvent: ({ type }) => void (type === "run-started" && sicken(world.machine("b"))),
    });
    expect(run.report?.outcome).toBe("done");
  });
});

it("a host that reports free space and cannot be locked is left alone by the next plan of the same command", async () => {
  const world = await formed();
  world.machine("b").isOverQuota = true;
  const spec = without("b");
  const session = world.session(undefined, spec);
  const report = await planAgain(async () => {
    const { surveyed, plan } = await settledPlan(spec, session);
    return applyPlan({ spec, world: session, survey: surveyed, plan, command: "quorate up" });
  });
  expect([report.outcome, await serving(world, spec)]).toEqual(["done", ["a", "c", "d"]]);
});

it("a disk that fills up during a restart fails the run with the ways out", async () => {
  const world = await formed();
  const { report } = await attempt(world, {
    spec: sampleSpec({ settings: { "heartbeat-interval": "50" } }),
    onEvent: ({ type }) => void (type === "run-started" && (world.machine("c").freeBytes = 0)),
  });
  expect(report?.failure?.remedies).toMatchObject([{ kind: "free-space", members: ["c"] }, { kind: "repeat" }, {}]);
  expect(await serving(world)).toEqual(["a", "b", "c"]);
});

it("a replaced member that a reboot has started on its read-only host does not keep healing from the others", async () => {
  const world = await formed();
  world.machine("b").readOnly = true;
  const spec = without("b");
  await attempt(world, { spec });
  world.machine("b").powerOff();
  world.machine("b").powerOn();
  world.machine("c").supervisor.stop();
  const { surveyed, plan } = await settledPlan(spec, world.session(undefined, spec));
  expect(plan.stages.flatMap(({ steps }) => steps.map(({ kind }) => kind))).toContain("stop-member");
  expect(objectionToPlan({ kind: "rebuild", member: "c" }, plan, surveyed)).toBeUndefined();
});

describe("stopped members", () => {
  async function stopped(): Promise<FakeWorld> {
    const world = await formed();
    await attempt(world, { goal: "stopped" });
    return world;
  }

  it("are all started when one disk has 440 MiB free, with a warning", async () => {
    const world = await stopped();
    world.machine("a").freeBytes = 440 * 2 ** 20;
    const run = await attempt(world);
    expect([run.report?.outcome, problemsOf(run)]).toEqual(["done", ["warn E_NO_SPACE a"]]);
    expect(await serving(world)).toEqual(["a", "b", "c"]);
  });

  it("get their quorum although the member on a full disk fails to start", async () => {
    const world = await stopped();
    Object.assign(world.machine("a"), {
      freeBytes: 0,
      beforeAction: () => {
        throw new Error("the unit has failed");
      },
    });
    expect((await attempt(world)).report?.outcome).toBe("failed");
    world.clock.advance(5_000);
    world.etcd.settle();
    expect(await serving(world)).toEqual(["b", "c"]);
  });

  it("get their quorum without the one whose disk is read-only", async () => {
    const world = await stopped();
    world.machine("a").readOnly = true;
    const run = await attempt(world);
    expect([run.report?.outcome, problemsOf(run)]).toEqual(["degraded", ["degraded E_READ_ONLY a"]]);
    expect(await serving(world)).toEqual(["b", "c"]);
  });
});

it("a new member whose name one host cannot resolve is refused before anything changes", async () => {
  const world = await formed();
  const members = four.members.map((member) =>
    member.name === "d"
      ? { ...member, peer: { ...member.peer, address: "d.example", url: "https://d.example:2380" } }
      : member,
  );
  const spec = { ...four, members };
  const codes = async (): Promise<unknown[]> => {
    const { plan } = await settledPlan(spec, world.session(undefined, spec));
    return plan.problems
      .filter(({ code }) => code === "E_NAME_UNRESOLVED")
      .map(({ severity, message }) => [severity, message]);
  };
  expect(await codes()).toEqual([]);
  world.machine("b").unknownNames = ["d.example"];
  expect(await codes()).toEqual([
    ["refuse", "the name d.example, at which the members are to reach d, does not resolve on the host of b"],
  ]);
});
