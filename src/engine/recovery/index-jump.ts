/**
 * The Raft index at which restored or recovered data continues. A simple token names the index of its login, and etcd
 * waits for that index before it looks the token up. Below it, a client gets no refusal, and so never logs in again.
 */
import { highest } from "../observe/observation.ts";

export interface DataPosition {
  readonly revision: bigint;
  readonly index: bigint;
}

export interface EarlierIndexes {
  /** Those that the cluster is known to have had. */
  readonly indexes: readonly bigint[];
  /** Milliseconds since the epoch. */
  readonly now: number;
}

/** The clock alone gives an index: from this time on, it counts more entries than any cluster sustains. */
const clockStart = Date.UTC(2026, 0, 1);
const entriesPerMs = 100n;
/** For the entries until the old members stop. Any repair takes longer than the clock needs for the first. */
const marginOfClock = 100_000n;
const marginWithoutClock = 10_000_000n;
/** Every release takes data for restored whose revision is more than 500,000,000 above its index. */
const usualLead = 1_000_000_000n;
const leastLead = 750_000_000n;

const beyond = (indexes: readonly bigint[]): bigint => highest(indexes) + marginWithoutClock;

/** The index exceeds also those of which no member or record tells. @param revision is raised to stay far above it */
export function positionAfter(revision: bigint, { indexes, now }: EarlierIndexes): DataPosition {
  const byClock = BigInt(Math.ceil(Math.max(0, now - clockStart))) * entriesPerMs;
  // An index that is ahead of the clock would be out of reach for a repair that knows nothing of it.
  const index = byClock > highest(indexes) + marginOfClock ? byClock : beyond(indexes);
  return { revision: highest([revision, index + usualLead]), index };
}

/**
 * For a revision that the operator has chosen. It needs no clock, so separate runs agree.
 * @param hasLogins clients may have tokens, which counts for more than the revision's lead
 */
export const positionAt = (revision: bigint, indexes: readonly bigint[], hasLogins: boolean): DataPosition => ({
  revision,
  index: highest([revision - leastLead, hasLogins ? beyond(indexes) : 0n]),
});
