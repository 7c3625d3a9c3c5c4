/**
 * 1,000 seeded timelines without a lasting failure, through the history and the policy with its default times. All else
 * invites an action: there is a spare and a backup, no pause holds, and a member without data counts as examined.
 * @module-tag slow
 */
import { expect, test } from "vitest";
import { QuorateError } from "../../src/base/errors/errors.ts";
import { resolveHeal } from "../../src/cluster-file/heal.ts";
import type { Finding } from "../../src/engine/diagnosis/finding.ts";
import type { NoRepair, Repair } from "../../src/engine/diagnosis/repair.ts";
import { decide } from "../../src/jobs/heal/policy.ts";
import { sightOf, withSight, type History, type Seen } from "../../src/jobs/heal/sight.ts";
import { noHealingMemory } from "../../src/jobs/heal/stored.ts";
import type { MemberState } from "../../src/serve/monitor/state.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { Dice, names } from "./dice.ts";

const policy = resolveHeal("on", sampleSpec({ members: 4 }).members.slice(3));
const { graceMs } = policy;

/** What is wrong with a member. api and ssh: only from here. down: its peers have lost it, and it answers nobody. */
type Fault = "api" | "ssh" | "down" | "slow" | "empty";

interface Stretch {
  readonly ms: number;
  readonly members?: readonly string[];
  readonly faults?: readonly Fault[];
  readonly isLocked?: boolean;
  readonly isStandby?: boolean;
  /** Of the system clock, at its start. */
  readonly jumpMs?: number;
}

const off = (name: string, ms: number): Stretch => ({ ms, members: [name], faults: ["down", "ssh"] });
const times = <T>(count: number, make: () => T[]): T[] => Array.from({ length: count }, make).flat();

const kinds: Readonly<Record<string, (dice: Dice, name: string) => Stretch[]>> = {
  "serve is cut off": (dice) => [
    { ms: dice.long(), members: dice.someMembers(), faults: dice.pick([["api"], ["api", "ssh"]]) },
  ],
  "ssh is down": (dice, name) => [{ ms: dice.long(), members: [name], faults: ["ssh"] }, off(name, dice.brief())],
  "a disk is slow": (dice, name) => [
    { ms: dice.long(), members: [name], faults: dice.pick([["slow"], ["slow", "ssh"]]) },
  ],
  "a host reboots": (dice, name) => {
    const ms = dice.brief();
    return [off(name, ms / 2), { ms: ms / 2, members: [name], faults: ["down", "empty"] }];
  },
  "a member pauses": (dice, name) => [{ ms: dice.long(), members: [name], faults: ["down"] }],
  "the clock jumps": (dice, name) => {
    const ms = dice.brief();
    return [off(name, ms / 2), { ...off(name, ms / 2), jumpMs: dice.between(-100, 100) * graceMs }];
  },
  "a link flaps": (dice, name) => times(3, () => [off(name, dice.brief()), { ms: dice.between(200, 6_000) }]),
  "an operator rolls": (dice, name) => [
    { ...off(name, dice.long()), isLocked: true },
    off(name, dice.brief()),
    ...names.flatMap((next) => [{ ms: 2_000 }, off(next, dice.between(0, graceMs - 1_000))]),
  ],
  "two serve": (dice, name) => [{ ...off(name, dice.long()), isStandby: true }],
};

const unreachable = { reach: "unreachable", error: new QuorateError("E_SSH_TIMEOUT", "no answer") } as const;

function seenIn(stretch: Stretch, drops: ReadonlyMap<string, number>): Seen {
  const has = (name: string, fault: Fault): boolean =>
    stretch.members?.includes(name) === true && stretch.faults?.includes(fault) === true;
  const leader = names.find((name) => !has(name, "down") && !has(name, "slow"));
  const members = names.map((name): MemberState => {
    const known = { name, url: name, desired: true, voter: true, memberId: name };
    if (has(name, "api") || has(name, "down")) return { ...known, role: "silent", healthy: false };
    return { ...known, role: name === leader ? "leader" : "follower", follows: leader, healthy: !has(name, "slow") };
  });
  const serving = members.filter(({ healthy }) => healthy);
  const linksOf = ({ name: from }: MemberState) =>
    names
      .filter((to) => to !== from)
      .map((to) => ({ from, to, active: !has(to, "down"), disconnects: drops.get(to) ?? 0 }));
  return {
    api: { health: serving.length === 0 ? "unknown" : "degraded", members },
    links: serving.length === names.length ? [] : serving.map(linksOf),
    hosts: Object.fromEntries(
      names.map((name) => [
        name,
        has(name, "ssh") ? unreachable : ({ reach: "reachable", service: {}, disks: {} } as never),
      ]),
    ),
    spec: sampleSpec({ members: 3 }),
    isHeld: stretch.isLocked === true,
  };
}

function repairIn({ members: [member = ""] = [], faults }: Stretch): Repair | NoRepair {
  if (faults?.includes("empty") !== true) return { kind: "none", reason: "person" };
  const finding = { id: "data-missing", what: "its data is missing" } as Finding;
  return { kind: "rebuild", member, job: "recover", finding, mayLoseData: false, unless: [] };
}

/** @returns the first action, such as "replace b", and how long into the last stretch it was due */
function firstAction(stretches: readonly Stretch[], dice: Dice): { action: string; afterMs: number } | undefined {
  const drops = new Map<string, number>();
  const paceMs = dice.between(5_000, 15_000);
  let history: History = [];
  let elapsed = 0;
  let start = 0;
  let ahead = 0;
  let down: readonly string[] = [];
  for (const stretch of [{ ms: dice.between(0, graceMs) }, ...stretches] satisfies Stretch[]) {
    const downNow = stretch.faults?.includes("down") === true ? (stretch.members ?? []) : [];
    for (const name of downNow) if (!down.includes(name)) drops.set(name, (drops.get(name) ?? 0) + 1);
    down = downNow;
    ahead += stretch.jumpMs ?? 0;
    const sight = sightOf(seenIn(stretch, drops));
    for (; elapsed < start + stretch.ms; elapsed += paceMs) {
      history = withSight(history, sight, elapsed);
      const now = 1_800_000_000_000 + elapsed + ahead;
      const decision = decide({
        policy,
        memory: noHealingMemory(),
        history,
        elapsed,
        now,
        troubleSince: now,
        examined: { repair: repairIn(stretch), ageMs: 0 },
        zones: { a: undefined, b: undefined, c: undefined },
        returned: [],
        provenBackupAt: now,
        duty: stretch.isStandby === true ? "standby" : "active",
        paused: undefined,
        running: undefined,
        fileProblem: undefined,
        setback: undefined,
      });
      if (decision?.kind === "act" && decision.inMs <= 0)
        return { action: `${decision.action.kind} ${decision.action.member}`, afterMs: elapsed - start };
    }
    start += stretch.ms;
  }
  return undefined;
}

const seeds = Array.from({ length: 1_000 }, (_, index) => index + 1);
const all = Object.entries(kinds);

test.each(all.map(([kind, make], index) => [kind, make, index] as const))("%s: no action", (_, make, index) => {
  const acted = seeds
    .filter((seed) => seed % all.length === index)
    .filter((seed) => {
      const dice = new Dice(seed, graceMs);
      return firstAction(make(dice, dice.pick(names)), dice) !== undefined;
    });
  expect(acted).toEqual([]);
});

test.each([
  ["replace", ["down", "ssh"]],
  ["rebuild", ["down", "empty"]],
] as const)("a failure that lasts after such a timeline gets a %s, when its grace period ends", (kind, faults) => {
  for (const seed of seeds.slice(0, 90)) {
    const dice = new Dice(seed, graceMs);
    const name = dice.pick(names);
    const before = all[seed % all.length]![1](dice, dice.pick(names));
    const first = firstAction([...before, { ms: 20_000 }, { ms: 2 * graceMs, members: [name], faults }], dice);
    expect([first?.action, Math.floor((first?.afterMs ?? 0) / 60_000)], `seed ${seed}`).toEqual([
      `${kind} ${name}`,
      10,
    ]);
  }
});
