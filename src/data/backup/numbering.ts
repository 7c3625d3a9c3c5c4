/** The place of a new backup among those that its locations have: its number, its series, and what it follows. */
import { randomBytes } from "node:crypto";
import type { SeriesNumbers } from "./manifest.ts";
import { numberOf } from "./names.ts";
import { seriesOf, type Described } from "./succession.ts";

export interface Numbering {
  /** Higher than that of every backup that was seen. */
  readonly number: number;
  readonly series: string;
  /** Undefined when no other series was ever seen. */
  readonly follows: SeriesNumbers | undefined;
}

/** Anybody who can write to a location can put a number there. One above this would leave no room for later ones. */
const highestClaim = 1_000_000_000;
/** A pod that loses its key has begun a series with each backup, and a manifest must stay small. */
const mostSeries = 16;

export interface Seen {
  /** The backup that the new one is compared with. */
  readonly last: Described | undefined;
  /** With a trusted signature, the newest first. */
  readonly trusted: readonly Described[];
  /** With the signature of an unknown key. */
  readonly claimed: readonly Described[];
  /** The last backups before breaks that nobody has accepted. */
  readonly rivals: readonly Described[];
  /** The names of all other backups that exist, or that this machine has stored. */
  readonly names: readonly string[];
}

export function numberingAfter({ last, trusted, claimed, rivals, names }: Seen): Numbering {
  const numbers = new Map<string, number>();
  const add = (series: string, number: number): void =>
    void numbers.set(series, Math.max(number, numbers.get(series) ?? 0));
  // These come first, since a break is accepted only for the series that the manifest has room for.
  for (const series of [...rivals.map(seriesOf), ...Object.keys(last?.manifest.lineage?.accepts ?? {})]) add(series, 0);
  const plausible = claimed.filter(({ name }) => numberOf(name) <= highestClaim);
  for (const backup of [...trusted, ...plausible]) add(seriesOf(backup), numberOf(backup.name));
  for (const { manifest } of [...trusted, ...plausible])
    for (const [series, number] of Object.entries(manifest.follows ?? {}))
      if (number <= highestClaim) add(series, number);
  const highest = [...numbers.values(), ...names.map(numberOf).filter((number) => number <= highestClaim)].reduce(
    (most, number) => Math.max(most, number),
    0,
  );
  // A series vouches for its data, so a backup joins only the series of the one that it is compared with.
  const series = (last && seriesOf(last)) || randomBytes(8).toString("hex");
  const others = [...numbers].filter(([other]) => other !== series && other !== "").slice(0, mostSeries);
  return { number: highest + 1, series, follows: others.length === 0 ? undefined : Object.fromEntries(others) };
}
