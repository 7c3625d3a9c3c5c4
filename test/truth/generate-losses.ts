/**
 * Makes a case in which one member and the two others go through different things, so that their copies may part.
 * Nothing here knows a cause of quorate.
 */
import * as fc from "fast-check";
import { draw } from "../support/draw.ts";
import type { Damage } from "../harness/damage.ts";
import type { Disturbance, Primitive, Repair, Transaction, TruthCase } from "./case.ts";
import { versions, weighted } from "./generate.ts";

const all = [0, 1, 2];

/** Some disturbances in a row. */
type Phase = fc.Arbitrary<readonly Primitive[]>;

const just = (...primitives: readonly Primitive[]): Phase => fc.constant(primitives);
const nothing = just();
const always = fc.constant(true);

const kinds: Damage[] = [
  "database older",
  "database older",
  "database cut",
  "log cut",
  "log record bad",
  "data removed",
];

const damaged = (members: readonly number[], starts: fc.Arbitrary<boolean>): Phase =>
  fc.record({ damage: fc.constantFrom(...kinds), starts }).map((one) => [{ kind: "damage", members, ...one }]);

const restored = (...groups: readonly (readonly number[])[]): Phase =>
  fc
    .record({ members: fc.constantFrom(...groups), snapshot: fc.integer({ min: 0, max: 2 }) })
    .map((one) => [{ kind: "restore", ...one, each: false, peers: "all" }]);

const forced = (members: readonly number[]): Phase => just({ kind: "change", members, change: "force a new cluster" });

const transacted: Phase = fc
  .record({
    members: fc.constantFrom(...all.map((member) => [member])),
    transaction: fc.constantFrom<Transaction>("open-ended", "nested", "refused"),
  })
  .map((one) => [{ kind: "transact", ...one }]);

/** Every member goes on serving. */
const unnoticed: Phase = weighted(
  [3, nothing],
  [3, transacted],
  [2, just({ kind: "flip", of: "leader" })],
  [1, just({ kind: "flip", of: "follower" })],
);

const localPhases = (members: readonly number[], rest: readonly number[]): Phase[] => [
  unnoticed,
  weighted([1, nothing], [4, just({ kind: "kill", members })], [1, damaged(members, fc.boolean())]),
  weighted(
    [3, nothing],
    [1, just({ kind: "kill", members: rest })],
    [4, damaged(rest, fc.constantFrom(false, false, false, true))],
  ),
  weighted([3, nothing], [3, forced(members)], [1, just({ kind: "restart", members })], [1, restored(members, rest)]),
  weighted([7, nothing], [1, just({ kind: "unmount", members, starts: true })]),
];

/** Healing acts only while a quorum serves, and not on a member that a person has stopped. */
function healingPhases(members: readonly number[], rest: readonly number[]): Phase[] {
  const parted = weighted([5, nothing], [1, forced(members)], [2, restored(members, rest)], [1, damaged(rest, always)]);
  const failed = weighted(
    [5, just({ kind: "power off", members })],
    [4, damaged(members, always)],
    [1, just({ kind: "unmount", members, starts: true })],
  );
  const kindsOfReturn = ["power off", "give up", "return apart", "reconnect"] as const;
  const returned = just(...kindsOfReturn.map((kind) => ({ kind, members: rest })));
  return [unnoticed, weighted([6, fc.tuple(parted, failed).map((both) => both.flat())], [1, returned])];
}

function casesOf(heals: boolean) {
  const repairs: Repair["by"][] = heals ? ["doctor", "doctor"] : ["doctor", "recover", "replace"];
  return fc.constantFrom(...all).chain((lone) => {
    const rest = all.filter((member) => member !== lone);
    return fc.record({
      snapshotCount: fc.constantFrom(undefined, heals ? 40 : undefined, 40),
      phases: fc.tuple(...(heals ? healingPhases : localPhases)([lone], rest)),
      by: fc.constantFrom<Repair["by"]>(...repairs, "recover", "rebuild"),
      member: fc.constantFrom(lone, ...all),
    });
  });
}

/** Versions, security and healing take turns, so that 18 seeds in a row have every combination. */
export function lossCaseOf(seed: number): TruthCase {
  const heals = Math.floor(seed / versions.length) % 3 === 2;
  // The first values of neighbouring seeds resemble each other.
  const { snapshotCount, phases, by, member } = draw(casesOf(heals), seed, 3).at(-1)!;
  const disturbances = phases.flat().map((one): Disturbance => ({ ...one, writes: true }));
  const layout = {
    version: versions[seed % versions.length]!,
    size: 3,
    snapshotCount,
    isSecured: seed % 2 === 1,
    heals,
  };
  return { seed, ...layout, disturbances, access: "file", act: { verb: "repair", by, member } };
}
