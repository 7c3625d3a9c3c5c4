/** The revision at which a restored cluster continues: above any that a client can have seen. */
import { highest } from "../observe/observation.ts";

/** A revision that the cluster had, and when, in milliseconds since the epoch. */
export interface KnownRevision {
  readonly revision: bigint;
  readonly at: number;
}

/** 100,000 writes per second: more than any cluster sustains. */
const writesPerMs = 100n;
/** Covers nearly three hours at that rate: the time until the old members stop, and wrong clocks. */
const margin = 1_000_000_000n;

/** The result grows with time faster than a cluster can, so a second restore of one backup continues above the first. */
export const revisionAfter = (known: readonly KnownRevision[], now: number): bigint =>
  highest(known.map(({ revision, at }) => revision + BigInt(Math.ceil(Math.max(0, now - at))) * writesPerMs + margin));
