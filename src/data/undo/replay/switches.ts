/**
 * A switch is something that requests turn on and off, such as an alarm, a lease or a user's role. After the last such
 * request, it is as the database has it. Before the first, it was probably the opposite of what that request asks for.
 */
import { both, either, guessed, known, likely, no, not, unlikely, type Chance } from "./chance.ts";

export interface Knowledge {
  /** Every switch was off before the first request. */
  readonly beginsEmpty: boolean;
  /** No request is missing between the WAL and the database. */
  readonly reachesDatabase: boolean;
}

interface Switch {
  isOn: Chance;
  /** The number of requests for it that are still to come. */
  pending: number;
}

export class Switches<Name> {
  readonly #byName: Map<Name, Switch> = new Map();
  readonly #stored: ReadonlySet<Name>;
  readonly #knowledge: Knowledge;

  /** @param stored those that are on in the database */
  constructor(stored: Iterable<Name>, knowledge: Knowledge) {
    this.#stored = new Set(stored);
    this.#knowledge = knowledge;
  }

  /** Announces a later call of `turn`. @param before whether the switch is on until the first of those */
  expect(name: Name, to: boolean, before: Chance = to ? unlikely : likely): void {
    const one = this.#byName.get(name) ?? { isOn: this.#knowledge.beginsEmpty ? no : before, pending: 0 };
    one.pending += 1;
    this.#byName.set(name, one);
  }

  turn(name: Name, to: boolean, isApplied: Chance): void {
    const one = this.#byName.get(name);
    if (one === undefined) return;
    one.pending -= 1;
    one.isOn = to ? either(one.isOn, isApplied) : both(one.isOn, not(isApplied));
  }

  isOn(name: Name): Chance {
    const { beginsEmpty, reachesDatabase } = this.#knowledge;
    const one = this.#byName.get(name);
    if (beginsEmpty) return one?.isOn ?? no;
    const stored = known(this.#stored.has(name));
    if (one === undefined) return reachesDatabase ? stored : guessed(stored);
    const isGuess = one.isOn === guessed(one.isOn);
    return isGuess && one.pending === 0 && reachesDatabase ? stored : one.isOn;
  }
}
