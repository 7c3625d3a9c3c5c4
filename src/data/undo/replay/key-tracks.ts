/** The tracks of all keys that the requests of a WAL have named so far. */
import { isInRange, type KeyRange, type Subject } from "../history.ts";
import { known, likely, no, type Chance } from "./chance.ts";
import { absent, older, type KeyState } from "./key-state.ts";
import { KeyTrack, type Move } from "./key-track.ts";

/** Each new key is compared with the ranges that are remembered. */
const mostRanges = 100;

/** @param revision that of the value, if the request shows it @returns the state after the key's value is gone */
export function deleted(state: KeyState, revision?: bigint): KeyState {
  if (!state.exists) return state;
  return {
    ...absent,
    after: revision ?? state.after,
    putAt: state.putAt,
    formerAt: state.putAt,
    formerRevision: revision,
  };
}

export class KeyTracks {
  readonly #byName: Map<string, KeyTrack> = new Map();
  readonly #byLease: Map<bigint, Set<string>> = new Map();
  readonly #subject: Subject;
  /** These ranges have no key from before the WAL any more. */
  #emptied: KeyRange[];
  #endedLeases: number = 0;

  constructor(beginsEmpty: boolean, subject: Subject) {
    this.#subject = subject;
    this.#emptied = beginsEmpty ? [{ start: "", end: "\0" }] : [];
  }

  of(name: string): KeyTrack {
    let track = this.#byName.get(name);
    if (track === undefined) {
      const states = this.knowsAll({ start: name, end: "" }) ? [absent] : [absent, older];
      track = new KeyTrack(states, this.#subject.has(name));
      this.#byName.set(name, track);
    } else if (track.endedLeases < this.#endedLeases) allowExpiry(track);
    track.endedLeases = this.#endedLeases;
    return track;
  }

  namesIn(range: KeyRange): string[] {
    return range.end === "" ? [range.start] : [...this.#byName.keys()].filter((name) => isInRange(name, range));
  }

  /** @returns whether every key that exists in the range has a track */
  knowsAll({ start, end }: KeyRange): boolean {
    return this.#emptied.some((one) => isInRange(start, one) && (one.end === "\0" || (end !== "\0" && end <= one.end)));
  }

  noteEmptied(range: KeyRange): void {
    if (!this.knowsAll(range)) this.#emptied = [...this.#emptied.slice(-mostRanges), range];
  }

  noteLease(name: string, lease: bigint): void {
    if (lease !== 0n) this.#byLease.set(lease, (this.#byLease.get(lease) ?? new Set<string>()).add(name));
  }

  noteRevocation(lease: bigint, isSure: boolean): void {
    this.#endedLeases += 1;
    if (isSure) this.#byLease.delete(lease);
  }

  withLease(lease: bigint): [key: string, hasIt: Chance][] {
    const hasIt = (state: KeyState): Chance => (state.lease === undefined ? likely : known(state.lease === lease));
    const names = [...(this.#byLease.get(lease) ?? [])];
    return names.map((name): [string, Chance] => [name, this.of(name).answer(hasIt)]).filter(([, one]) => one !== no);
  }
}

/** A key whose lease is unknown may have gone with any lease that has ended. */
function allowExpiry(track: KeyTrack): void {
  const { possibilities } = track;
  const leased = possibilities.filter(({ state }) => state.lease === undefined);
  if (leased.length === 0) return;
  const stays = possibilities.map((from): Move => ({ from, state: from.state, write: undefined, cost: 0 }));
  const goes = leased.map((from): Move => ({ from, state: deleted(from.state), write: undefined, cost: 3 }));
  track.advance(0n, [...stays, ...goes]);
}
