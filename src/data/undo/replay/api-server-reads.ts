/**
 * An API server of Kubernetes compares only a revision that the key has had. So its requests show which of the earlier
 * ones etcd has applied, and at which entries of the WAL revisions were made.
 */
import { larger, smaller } from "./chance.ts";
import { demandedRevision, type KeyState } from "./key-state.ts";
import type { KeyTrack } from "./key-track.ts";
import type { Operation } from "./operation.ts";

export interface ApiServerRead {
  readonly key: string;
  readonly revision: bigint;
}

/** This revision and all later ones were made at this entry or after it. */
interface Anchor {
  readonly revision: bigint;
  readonly entry: bigint;
}

/** An API server whose comparison fails reads the key again, so this many revisions cannot all be from before the WAL. */
const freshRounds = 4;

/** @returns what an API server has read, if this is how it updates or deletes an object */
export function apiServerRead(operation: Operation, root: string): ApiServerRead | undefined {
  if (operation.kind !== "transaction" || operation.failure.some(({ kind }) => kind !== "read")) return undefined;
  const { conditions, success } = operation;
  const [condition] = conditions;
  const [write] = success;
  if (condition === undefined || conditions.length + success.length !== 2) return undefined;
  if (write?.kind !== "put" && write?.kind !== "delete") return undefined;
  const key = condition.range.start;
  const revision = demandedRevision(condition.compare) ?? 0n;
  const isOwn = key.startsWith(root) && key === write.range.start && write.range.end === "";
  return isOwn && revision > 0n ? { key, revision } : undefined;
}

export class ApiServerReads {
  /** Each later write gets a revision above this one. */
  horizon: bigint = 0n;
  readonly #anchors: Anchor[] = [];
  readonly #first: bigint;

  /** @param first the first entry of the WAL */
  constructor(first: bigint) {
    this.#first = first;
  }

  /** @returns whether a state has exactly the revision that was read */
  learn(track: KeyTrack, revision: bigint): (state: KeyState) => boolean {
    if (revision > track.compared) {
      track.compared = revision;
      track.rounds += 1;
      if (track.rounds >= freshRounds) this.#add({ revision, entry: this.#first });
    }
    const madeFrom = this.#madeFrom(revision);
    // After a restore, an API server's cache may have a revision that was lost.
    if (this.#first === 1n && madeFrom === 0n) return () => false;
    this.horizon = larger(this.horizon, revision);
    const isNotFormer = ({ formerAt, formerRevision }: KeyState): boolean =>
      madeFrom > formerAt || (formerRevision !== undefined && revision > formerRevision);
    const mayBeOwn = ({ exists, after, unlike, putAt }: KeyState): boolean =>
      exists && revision > after && !unlike.includes(revision) && madeFrom <= putAt;
    const isOwn = (state: KeyState): boolean => isNotFormer(state) && mayBeOwn(state);
    track.keep((state) => mayBeOwn(state) || !isNotFormer(state));
    const states = track.possibilities.map(({ state }) => state);
    // A state that was joined from several has no lease of its own, and no exact entry.
    if (states.every((state) => isOwn(state) && state.lease !== undefined))
      this.#add({ revision, entry: states.map(({ putAt }) => putAt).reduce(smaller) });
    return isOwn;
  }

  #add(anchor: Anchor): void {
    const { revision = 0n, entry = 0n } = this.#anchors.at(-1) ?? {};
    if (anchor.revision >= revision && anchor.entry > entry) this.#anchors.push(anchor);
  }

  /** @returns the earliest entry that can have made the revision; 0 if it may be older than the WAL */
  #madeFrom(revision: bigint): bigint {
    let low = 0;
    let high = this.#anchors.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.#anchors[middle]?.revision ?? 0n) <= revision) low = middle + 1;
      else high = middle;
    }
    return this.#anchors[low - 1]?.entry ?? 0n;
  }
}
