/**
 * Injects a fault at every step boundary of every change: etcd is killed, a host loses power, or a host becomes
 * unreachable. The run reports what failed, no other member stops, and after the fault has ended, the next run reaches
 * the same state as an undisturbed one.
 * @module-tag slow
 */
import { describe, expect, it } from "vitest";
import type { Facts } from "../../src/engine/observe/facts.ts";
import { isLive, isVoter } from "../../src/engine/observe/quorum.ts";
import type { Goal } from "../../src/engine/plan/plan.ts";
import { attempt, factsNow, type Attempt, type AttemptOptions } from "../fake/attempt.ts";
import type { FakeMachine } from "../fake/fake-machine.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { changes, type Change } from "./changes.ts";
import { cutOff, losesPower, type HostFault } from "./host-faults.ts";
import { withAnyLeader } from "./reference.ts";
import { seed, spreadPoints } from "../support/matrix.ts";

interface FaultedChange extends Change {
  readonly goal?: Goal;
  /** Called before the cluster is created. */
  readonly beforeForming?: (world: FakeWorld) => void;
}

const of = (version: string): ReturnType<typeof sampleSpec> => sampleSpec({ version, tls: false });
const fragment = ({ machines }: FakeWorld): void => {
  for (const machine of machines) [machine.dbSize, machine.dbSizeInUse] = [400 * 2 ** 20, 20 * 2 ** 20];
};

const all: readonly FaultedChange[] = [
  ...changes,
  { label: "upgrade-to-3.6", from: of("3.5.35"), to: of("3.6.16") },
  { label: "downgrade-to-3.5", from: of("3.6.16"), to: of("3.5.35") },
  { label: "defragment", from: of("3.5.35"), prepare: fragment, to: of("3.5.35"), goal: "defragmented" },
  {
    label: "renew-certificates",
    from: sampleSpec(),
    beforeForming: ({ operator }) => (operator.authority.shortLived = true),
    prepare: ({ operator }) => (operator.authority.shortLived = false),
    to: sampleSpec(),
    goal: "renewed",
  },
  {
    label: "another-ca",
    from: sampleSpec(),
    prepare: ({ operator }) => operator.authority.changeCa(),
    to: sampleSpec(),
  },
];

const faults: readonly HostFault[] = [
  {
    label: "etcd is killed",
    inject: ({ supervisor }) => supervisor.crash("signal: killed"),
    resolve: () => undefined,
  },
  losesPower("the host loses power"),
  cutOff("the host becomes unreachable"),
];

/** Inject every fault at each boundary, instead of one in turn; this takes three times as long. */
const everyFault = process.env["QUORATE_EVERY_FAULT"] === "yes";

const optionsOf = ({ to, goal, options }: FaultedChange): AttemptOptions => ({
  spec: to,
  ...options,
  ...(goal !== undefined && { goal }),
});

async function prepareWorld({ from, to, beforeForming, prepare }: FaultedChange): Promise<FakeWorld> {
  const world = new FakeWorld(from);
  beforeForming?.(world);
  await attempt(world);
  world.add(to);
  prepare?.(world);
  return world;
}

/** Gives started processes the time to connect and to elect a leader. */
function waitForElection(world: FakeWorld): void {
  for (let second = 0; second < 10; second += 1) {
    world.etcd.settle();
    world.clock.advance(1_000);
  }
}

/** Runs quorate until nothing is left to do, at most five times. @returns the final facts */
async function runToCompletion(world: FakeWorld, change: FaultedChange, label: string): Promise<Facts> {
  let last: Attempt | undefined;
  for (let run = 0; run < 5; run += 1) {
    last = await attempt(world, optionsOf(change));
    // A member may start to serve between planning and applying. The command line plans again in that case too.
    if (last.error?.code === "E_CHANGED") continue;
    expect([last.error?.message, last.report?.failure], label).toEqual([undefined, undefined]);
    if (last.report === undefined && last.plan?.stages.length === 0) break;
    waitForElection(world);
  }
  const open = last?.plan?.problems.filter(({ severity }) => severity !== "warn");
  expect([last?.plan?.stages, open], label).toEqual([[], []]);
  expect(world.etcd.amnesia, label).toEqual([]);
  expect(world.machines.filter(({ lock }) => lock !== undefined)).toEqual([]);
  // A run that waited for a host may take longer than the hour for which a snapshot counts as recent.
  return { ...withAnyLeader(await factsNow(world, { spec: change.to })), saved: [] };
}

const isLed = ({ etcd, machines }: FakeWorld): boolean =>
  machines.some(({ supervisor: { process } }) => process !== undefined && etcd.leaderOf(process).leaderId !== "0");

/** Voters that do not run. While no member serves the list, every member with data counts as a voter. */
const down = ({ members }: Facts): string[] =>
  Object.entries(members).flatMap(([name, member]) => {
    const counts = isVoter(member) && (member.listed !== "unknown" || member.data === "ours");
    return counts && !isLive(member) ? [name] : [];
  });

describe("a fault at any step boundary of a change", () => {
  it.each(all)(
    "stops no other member, and the next runs complete the change: $label",
    { timeout: 1_800_000 },
    async (change) => {
      const undisturbed = await prepareWorld(change);
      const before = down(await factsNow(undisturbed, { spec: change.to }));
      const { boundaries, report } = await attempt(undisturbed, optionsOf(change));
      expect([report?.outcome, report?.failure]).toEqual(["done", undefined]);
      waitForElection(undisturbed);
      const expected = await runToCompletion(undisturbed, change, "undisturbed");
      const outcomes: Record<string, number> = {};
      const points = spreadPoints(`scenarios/faults/${change.label}`, boundaries, 3);
      // Each change begins with another fault.
      const turn = seed + 3 * all.indexOf(change);
      for (const [index, fault] of faults.entries()) {
        for (const [place, at] of points.entries()) {
          if (!everyFault && (place + turn) % faults.length !== index) continue;
          const world = await prepareWorld(change);
          // The fault hits another member at each boundary, but never one that is already unreachable.
          const candidates = world.machines.filter(({ answers }) => answers);
          const victim = candidates[at % candidates.length] ?? expect.fail("no host is reachable");
          const label = `${fault.label}: ${victim.name}, at boundary ${at} of ${boundaries}`;
          const first = await attempt(world, {
            ...optionsOf(change),
            atBoundary: (n) => (n === at ? fault.inject(victim) : undefined),
          });
          expect(first.report, `${label}: ${first.error?.message}`).toBeDefined();
          const outcome = [first.report?.outcome, first.report?.failure?.code].filter(Boolean).join(" ");
          outcomes[outcome] = (outcomes[outcome] ?? 0) + 1;
          if (first.report?.outcome === "failed") expect(first.report.failure?.message, label).not.toBe("");
          waitForElection(world);
          if (change.options?.downtime !== true) {
            const now = await factsNow(world, { spec: change.to });
            const others = down(now).filter((name) => !isOf(victim, name, now) && !before.includes(name));
            expect(others, `${label}: no other member is down`).toEqual([]);
          }
          fault.resolve(victim);
          waitForElection(world);
          expect(isLed(world), `${label}: the cluster has a leader after the fault`).toBe(true);
          expect(await runToCompletion(world, change, label), label).toEqual(expected);
        }
      }
      console.log(
        `${change.label}: ${everyFault ? faults.length : 1} of ${faults.length} faults at ${points.length} of ${boundaries} boundaries: ${JSON.stringify(outcomes)}`,
      );
    },
  );
});

/** A machine keeps the name of its first member. After a change of address, the old peer URL identifies it too. */
const isOf = ({ member }: FakeMachine, name: string, { members }: Facts): boolean =>
  name === member.name || name.startsWith(`${member.name}@`) || members[name]?.listedPeerUrl === member.peer.url;
