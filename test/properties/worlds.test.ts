/**
 * Properties 2 and 7 of ARCHITECTURE.md, on the fake world.
 * @module-tag slow
 */
import { dirname } from "node:path";
import * as fc from "fast-check";
import { beforeAll, describe, expect, it } from "vitest";
import type { Facts, MemberFacts } from "../../src/engine/observe/facts.ts";
import { equal } from "../../src/engine/observe/facts.ts";
import type { Spec } from "../../src/cluster-file/spec.ts";
import { effectOf, kindOf, type Step } from "../../src/engine/steps/kinds.ts";
import { attempt, factsNow } from "../fake/attempt.ts";
import type { FakeSession, FakeWorld } from "../fake/fake-world.ts";
import { Killed } from "../fake/killed.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { withAnyLeader } from "../scenarios/reference.ts";
import { arrange, formOnce, stateNames, type Formed, type State } from "./arrange.ts";
import { stepOf } from "./arbitrary/step.ts";
import { law } from "./law.ts";

let formed: readonly Formed[];
beforeAll(async () => {
  formed = await Promise.all(
    [
      sampleSpec(),
      sampleSpec({ tls: false, wal: true }),
      sampleSpec({ kind: "process" }),
      sampleSpec({ keysOn: "host" }),
    ].map(formOnce),
  );
});

const threeOf = (states: readonly State[]): fc.Arbitrary<[State, State, State]> =>
  fc.tuple(fc.constantFrom(...states), fc.constantFrom(...states), fc.constantFrom(...states));

/** In most worlds with these states the plan is refused, so there is no run to kill. */
const mostlyRefused: readonly State[] = ["foreign data", "data lost", "data and mark lost"];

/** Facts that a member's host shows. The others depend on the other members too. */
const own = [
  "reachable",
  "arch",
  "user",
  "directories",
  "releases",
  "trust",
  "unit",
  "enabled",
  "process",
  "config",
  "data",
  "marker",
] as const;

/** Whether a plan could contain the step for these facts: files need a prepared host, and a start needs the files. */
function fits(spec: Spec, step: Step, facts: Facts): boolean {
  const now = facts.members[step.member];
  if (now?.reachable !== "yes" || kindOf(step).guard?.(step, facts) !== undefined) return false;
  const prepared = now.user === "yes";
  switch (step.kind) {
    case "install-release":
      return prepared && now.directories[dirname(step.path)] !== undefined;
    case "install-trust":
      return prepared && now.directories[step.path] !== undefined && spec.tls !== undefined;
    case "start-member":
      return (
        prepared &&
        now.process !== "up" &&
        now.unit !== "absent" &&
        now.data !== "unknown" &&
        now.marker === "no" &&
        now.listed !== "started"
      );
    case "remove-files":
      return now.process === "stopped";
    default:
      return true;
  }
}

async function carryOut(world: FakeWorld, step: Step): Promise<void> {
  const session = world.session();
  const { spec } = world;
  const holder = { operator: "a test", machine: "here", pid: 1, command: "test", since: "now", run: "r" };
  await session.host(step.member).lock(holder);
  const context = {
    ...{ spec, world: session, progress: () => undefined, warn: () => undefined },
    ...{ hostOf: () => undefined, urlOf: () => "" },
  };
  await kindOf(step).run(step, context, await kindOf(step).prefetch?.(step, context));
  await session.close();
  world.etcd.settle();
  world.clock.advance(10_000);
}

/** Steps that affect only a host. The scenarios check the effects of steps that change the cluster. */
const onHosts: readonly Step["kind"][] = [
  ...(["prepare-host", "install-release", "install-trust", "install-unit", "start-member"] as const),
  ...(["mark-member", "stop-member", "move-aside", "remove-files"] as const),
];

describe("property 2: the observation after a step matches its effect", () => {
  it("for every kind of step that works on a host, in worlds of every state", { timeout: 300_000 }, async () => {
    const tried: Partial<Record<Step["kind"], number>> = {};
    const anyCase = fc.tuple(fc.nat(3), threeOf(stateNames), fc.boolean(), fc.constantFrom(...onHosts), fc.nat(2));
    const all = (state: State): [State, State, State] => [state, state, state];
    const examples = onHosts.flatMap((kind) =>
      (["prepared", "stopped", "running unmarked"] as const).map(
        (state): [number, [State, State, State], boolean, Step["kind"], number] => [0, all(state), true, kind, 1],
      ),
    );
    await law(
      anyCase,
      async ([which, states, known, kind, index]) => {
        const from = formed[which];
        const member = from?.spec.members[index];
        if (from === undefined || member === undefined) throw new Error("no such case");
        const world = await arrange(from, states, known);
        const step = stepOf(kind, from.spec, member);
        const others = world.machines.filter(({ name }) => name !== member.name);
        const untouched = others.map(({ actions }) => actions);
        // A lock creates the folder that contains it. It has to exist before the first observation, as in `apply`.
        const state = world.machine(member.name).files;
        if (!state.isFolder(member.paths.state)) state.makeFolder(member.paths.state, "0755", "root", "root");
        const before = await factsNow(world);
        if (!fits(from.spec, step, before)) return;
        tried[kind] = (tried[kind] ?? 0) + 1;
        await carryOut(world, step);
        const after = await factsNow(world);
        const expected = effectOf(step, before);
        for (const name of Object.keys(after.members)) compare(name, before, expected, after, name === step.member);
        expect(others.map(({ actions }) => actions)).toEqual(untouched);
      },
      2,
      examples,
    );
    console.log("steps carried out:", JSON.stringify(tried));
    expect(Object.keys(tried).toSorted()).toEqual(onHosts.toSorted());
  });
});

function compare(name: string, before: Facts, expected: Facts, after: Facts, touched: boolean): void {
  const [was, wanted, is] = [before.members[name], expected.members[name], after.members[name]];
  for (const key of own) expect(is?.[key], `${key} of ${name}`).toEqual(wanted?.[key]);
  if (!touched || was === undefined || wanted === undefined) return;
  const changed = (Object.keys(wanted) as (keyof MemberFacts)[]).filter((key) => !equal(wanted[key], was[key]));
  // An observation does not check the peer listener, unless the client API answers.
  for (const key of changed) if (key !== "peer") expect(is?.[key], `${key} of ${name}`).toEqual(wanted[key]);
}

describe("property 7: after a kill at any point of a plan, another run reaches the same end as an undisturbed run", () => {
  async function endOfRuns(world: FakeWorld): Promise<Facts> {
    await attempt(world);
    world.clock.advance(10_000);
    await attempt(world);
    world.clock.advance(10_000);
    return withAnyLeader(await factsNow(world));
  }

  it("in worlds of every state, killed once or twice", { timeout: 300_000 }, async () => {
    let kills = 0;
    const anyCase = fc.tuple(
      fc.nat(3),
      threeOf(stateNames.filter((state) => !mostlyRefused.includes(state))),
      fc.boolean(),
      fc.array(fc.integer({ min: 1, max: 20 }), { minLength: 1, maxLength: 2 }),
    );
    await law(
      anyCase,
      async ([which, states, known, boundaries]: [number, [State, State, State], boolean, number[]]) => {
        const from = formed[which];
        if (from === undefined) throw new Error("no such case");
        const undisturbed = await endOfRuns(await arrange(from, states, known));
        const world = await arrange(from, states, known);
        for (const at of boundaries)
          kills += Number((await attempt(world, { atBoundary: (n, session) => killIf(n === at, session) })).killed);
        world.etcd.settle();
        world.clock.advance(10_000);
        expect(await endOfRuns(world)).toEqual(undisturbed);
      },
      0.3,
    );
    console.log(`killed ${kills} times`);
    expect(kills).toBeGreaterThan(0);
  });
});

function killIf(now: boolean, session: FakeSession): void {
  if (!now) return;
  session.kill();
  throw new Killed();
}
