/**
 * The disk of c hangs: it gives its status and keeps its connections, but applies no proposal.
 * @module-tag slow
 */
import { describe, expect, it } from "vitest";
import { formatQuorum, observedQuorum } from "../../src/engine/observe/quorum.ts";
import { attempt, type Attempt, type AttemptOptions } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

async function running(members = 3): Promise<FakeWorld> {
  const world = new FakeWorld(sampleSpec({ members }));
  expect((await attempt(world)).report?.outcome).toBe("done");
  return world;
}

function hang(world: FakeWorld, name = "c"): FakeWorld {
  const machine = world.machine(name);
  machine.hanging = machine.supervisor.process;
  return world;
}

const found = ({ plan }: Attempt): string[] => plan?.problems.map(({ code, severity }) => `${severity} ${code}`) ?? [];
const stepsOf = ({ plan }: Attempt): string[] =>
  plan?.stages.flatMap(({ steps }) => steps.map(({ kind, member }) => `${kind} ${member}`)) ?? [];
const pidOf = (world: FakeWorld, name: string): number | undefined => world.machine(name).supervisor.process?.pid;

const ofB: [string, AttemptOptions][] = [
  ["stop", { goal: "member-stopped", only: ["b"] }],
  ["restart", { goal: "restarted", only: ["b"] }],
];

describe.each(ofB)("the %s of another voter", (_name, options) => {
  it("is refused, and the plan names the voter that does not count", async () => {
    const refused = await attempt(hang(await running()), options);
    expect(found(refused)).toEqual(["refuse E_NO_SPARE", "warn E_NOT_SERVING"]);
    expect(refused.plan?.problems[0]?.message).toBe("c applies no proposal, so b must stay up");
    expect(formatQuorum(observedQuorum(refused.plan!.before))).toMatch(/^2 of 3 voters apply proposals/);
  });

  it("does not happen if the disk begins to hang during the run", async () => {
    const world = await running();
    const before = pidOf(world, "b");
    const { report } = await attempt(world, {
      ...options,
      onEvent: ({ type }) => void (type === "run-started" && hang(world)),
    });
    expect([report?.failure?.code, pidOf(world, "b")]).toEqual(["E_NO_SPARE", before]);
  });

  it("happens where the quorum does not need that voter", async () => {
    expect((await attempt(hang(await running(5)), options)).report?.outcome).toBe("done");
  });
});

it("new settings go first to the member that hangs, also if it was the leader", async () => {
  const world = hang(await running(), "a");
  const { etcd } = world.spec;
  const spec = { ...world.spec, etcd: { ...etcd, settings: { ...etcd.settings, "snapshot-count": "5000" } } };
  const done = await attempt(world, { spec });
  expect([stepsOf(done)[0], done.report?.outcome]).toEqual(["restart-member a", "done"]);
});

it("a cluster that otherwise matches its file is reported as degraded", async () => {
  expect(found(await attempt(hang(await running())))).toEqual(["degraded E_NOT_SERVING"]);
});

it.each<[string, AttemptOptions]>([
  ["the stop of that member", { goal: "member-stopped", only: ["c"] }],
  ["the restart of that member", { goal: "restarted", only: ["c"] }],
  ["accepted downtime", { goal: "restarted", only: ["b"], downtime: true }],
  ["the stop of the cluster", { goal: "stopped" }],
])("%s is not blocked", async (_name, options) => {
  expect((await attempt(hang(await running()), options)).report?.outcome).toBe("done");
});

it("a start is not blocked", async () => {
  const world = await running();
  world.machine("b").supervisor.stop();
  const done = await attempt(hang(hang(world), "a"));
  expect([stepsOf(done), done.report?.outcome]).toEqual([["start-member b"], "done"]);
});
