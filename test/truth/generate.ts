/** Makes a case from a seed. Nothing here knows a cause of quorate. */
import * as fc from "fast-check";
import { draw } from "../support/draw.ts";
import { damages, type Damage } from "../harness/damage.ts";
import type { Act, Change, Disturbance, Part, Primitive, TruthCase } from "./case.ts";

/** They take turns by the seed. The list is fixed, so that a seed means the same on every machine. */
export const versions = ["3.4.23", "3.5.30", "3.6.16"] as const;

export const weighted = <T>(...choices: readonly (readonly [weight: number, fc.Arbitrary<T>])[]): fc.Arbitrary<T> =>
  fc.oneof(...choices.map(([weight, arbitrary]) => ({ weight, arbitrary })));

const mostlyTrue = fc.constantFrom(true, true, false);

const changes: readonly Change[] = [
  "force a new cluster",
  "another name",
  "the next member's name",
  "another client port",
  "another peer port",
  "a wrong advertised URL",
  "an empty data folder",
  "no data and no peers",
];

function primitives(size: number): fc.Arbitrary<Primitive> {
  const all = Array.from({ length: size }, (_, member) => member);
  const some = (count: number): fc.Arbitrary<number[]> =>
    fc.shuffledSubarray(all, { minLength: Math.min(count, size), maxLength: Math.min(count, size) });
  const members = weighted([6, some(1)], [2, some((size + 1) / 2)], [1, some(size)]);
  const damage = fc.constantFrom(...(Object.keys(damages) as Damage[]).filter((one) => one !== "none"));
  const part = fc.constantFrom<Part>("member", "member", "member/wal", "member/snap/db");
  const withPeers = size === 1 ? 0 : 1;
  return weighted<Primitive>(
    [5, fc.record({ kind: fc.constantFrom("kill", "kill", "pause", "restart"), members })],
    [withPeers, fc.record({ kind: fc.constant("remove"), members: some(1) })],
    [6, fc.record({ kind: fc.constant("damage"), members, damage, starts: mostlyTrue })],
    [3 * withPeers, fc.record({ kind: fc.constant("copy"), members: some(2), part, starts: fc.boolean() })],
    [
      2 * withPeers,
      fc.record({ kind: fc.constant("swap"), members: fc.oneof(some(2), some(size)), part, starts: fc.boolean() }),
    ],
    [
      4,
      fc.record({
        kind: fc.constant("restore"),
        members: fc.oneof(members, some(size)),
        snapshot: fc.integer({ min: 0, max: 2 }),
        each: fc.boolean(),
        peers: fc.constantFrom("all", "all", "itself", "default"),
      }),
    ],
    [5, fc.record({ kind: fc.constant("change"), members, change: fc.constantFrom(...changes) })],
    [3, fc.record({ kind: fc.constant("drop"), members, traffic: fc.constantFrom("peer", "peer", "client") })],
    [1, fc.record({ kind: fc.constant("fill") })],
    [4, fc.record({ kind: fc.constantFrom("proxy", "balancer") })],
  );
}

function acts(size: number): fc.Arbitrary<Act> {
  const member = fc.integer({ min: 0, max: size - 1 });
  return weighted<Act>(
    [5, fc.record({ verb: fc.constant("none") })],
    [7, fc.record({ verb: fc.constant("recover") })],
    [size === 1 ? 0 : 3, fc.record({ verb: fc.constant("rebuild"), member, force: fc.boolean() })],
    [5, fc.record({ verb: fc.constant("backup"), restores: fc.constantFrom(true, false, false, false) })],
  );
}

function disturbances(size: number): fc.Arbitrary<Disturbance[]> {
  const one = fc.tuple(primitives(size), fc.boolean()).map(([primitive, writes]) => ({ ...primitive, writes }));
  return fc.constantFrom(1, 1, 2, 2, 3).chain((length) => fc.array(one, { minLength: length, maxLength: length }));
}

const anyCase = fc.constantFrom(1, 1, 3, 3, 3, 3, 3, 3, 3, 5).chain((size) =>
  fc.record({
    size: fc.constant(size),
    snapshotCount: fc.constantFrom(undefined, undefined, size === 3 ? 40 : undefined),
    disturbances: disturbances(size),
    access: fc.constantFrom("file", "file", "file", "all", "first"),
    act: acts(size),
  }),
);

export function caseOf(seed: number): TruthCase {
  // The first values of neighbouring seeds resemble each other.
  const chosen = draw(anyCase, seed, 3).at(-1)!;
  const hasFront = chosen.disturbances.some(({ kind }) => kind === "proxy" || kind === "balancer");
  return { seed, version: versions[seed % versions.length]!, ...chosen, access: hasFront ? "front" : chosen.access };
}
