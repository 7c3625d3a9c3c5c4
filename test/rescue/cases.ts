/** The cases of the comparison with etcd's own tools: a history, and damage to each member, both chosen by a seed. */
import * as fc from "fast-check";
import { damages, type Damage } from "../harness/damage.ts";
import { draw } from "../support/draw.ts";
import { happenings, type Happening } from "./history.ts";

export interface RescueCase {
  readonly seed: number;
  readonly version: string;
  /** Entries between two Raft snapshots; by default, no history here is long enough for one. */
  readonly snapshotCount: number | undefined;
  /** The cluster begins with one member, and the others are added as learners and promoted. */
  readonly grows: boolean;
  readonly hasV2: boolean;
  /** Keys are written before each of these, and after the last. */
  readonly history: readonly Happening[];
  /** Index of the member that a happening is about. */
  readonly subject: number;
  /** Indexes of the members that end early, and miss the last writes. */
  readonly stale: readonly number[];
  /** What happens after the last write. */
  readonly last: "nothing" | "deletion" | "compacted deletion" | "NOSPACE" | "CORRUPT";
  readonly signal: "SIGKILL" | "SIGTERM";
  /** By member. */
  readonly damage: readonly Damage[];
}

const mostly = <T>(usual: T, weight: number, ...others: readonly T[]): fc.Arbitrary<T> =>
  fc.constantFrom(...Array.from({ length: weight }, () => usual), ...others);

const member = fc.integer({ min: 0, max: 2 });

const anyCase = fc.record({
  snapshotCount: fc.constantFrom(undefined, 10, 25),
  grows: mostly(false, 4, true),
  hasV2: fc.boolean(),
  history: fc.shuffledSubarray(Object.keys(happenings) as Happening[], { maxLength: 3 }),
  subject: member,
  stale: fc.array(member, { maxLength: 1 }),
  last: mostly<RescueCase["last"]>("nothing", 5, "deletion", "compacted deletion", "NOSPACE", "CORRUPT"),
  signal: mostly<RescueCase["signal"]>("SIGKILL", 2, "SIGTERM"),
  damage: fc.array(mostly<Damage>("none", 3, ...(Object.keys(damages) as Damage[])), { minLength: 3, maxLength: 3 }),
});

/** @param versions take turns by the seed, so that each gets its share */
export function caseOf(seed: number, versions: readonly string[]): RescueCase {
  // The first values of neighbouring seeds resemble each other.
  const chosen = draw(anyCase, seed, 3).at(-1);
  const version = versions[seed % versions.length];
  if (chosen === undefined || version === undefined) throw new Error("there is no version of etcd to test");
  return { ...chosen, seed, version, hasV2: chosen.hasV2 && /^3\.[45]\./.test(version) };
}

export function describeCase(one: RescueCase): string {
  const history = [
    ...(one.grows ? ["grown"] : []),
    ...(one.hasV2 ? ["v2"] : []),
    ...(one.snapshotCount === undefined ? [] : ["raft snapshots"]),
    ...one.history,
    ...one.stale.map((index) => `m${index} stale`),
    ...(one.last === "nothing" ? [] : [one.last]),
    one.signal,
  ];
  return `etcd ${one.version}: ${history.join(", ")} | ${one.damage.join(", ")}`;
}
