/** The alarms at each entry of a WAL (server/etcdserver/apply: uber_applier.go, capped.go, corrupt.go). */
import { AlarmType, type AlarmMember } from "../../../adapters/etcd/proto/rpc.ts";
import { both, either, guessed, likely, no, some, unlikely, yes, type Chance } from "./chance.ts";
import type { Outline } from "./outline.ts";
import { Switches } from "./switches.ts";

/** etcd raises NOSPACE again for each write that does not fit, so an early entry may repeat one from before the WAL. */
const earlyEntries = 100n;

const nameOf = ({ alarm, memberID }: AlarmMember): string => `${alarm} ${memberID}`;

export class Alarms {
  /** Each alarm stops puts and new leases. */
  stopsPuts: Chance = no;
  /** CORRUPT stops deletions too. */
  stopsAll: Chance = no;
  readonly #switches: Switches<string>;
  readonly #types: Map<string, AlarmType>;
  #hasHadBoth: boolean = false;

  constructor(beginsEmpty: boolean, outline: Outline, stored: readonly AlarmMember[]) {
    const { first, changes, reachesDatabase } = outline;
    // If the WAL ends early, the database's alarms may be from the missing entries, and only its own count.
    this.#types = new Map(reachesDatabase ? stored.map((one) => [nameOf(one), one.alarm]) : []);
    this.#switches = new Switches(this.#types.keys(), { beginsEmpty, reachesDatabase: true });
    for (const { index, request } of changes) {
      if (request.kind !== "alarm") continue;
      const { alarm, isRaised } = request;
      // An alarm that is not raised can be disarmed too, and so the writes before that are kept, with a mark.
      const mayBeOlder = !isRaised || (first > 1n && index < first + earlyEntries);
      this.#switches.expect(nameOf(alarm), isRaised, mayBeOlder ? unlikely : no);
      this.#types.set(nameOf(alarm), alarm.alarm);
    }
    this.#update(false);
  }

  apply(alarm: AlarmMember, isRaised: boolean): void {
    const isNew = isRaised && this.#isRaised(alarm.alarm) === no;
    this.#switches.turn(nameOf(alarm), isRaised, yes);
    this.#update(isNew);
  }

  /** Before 3.6, the newer of the two types replaces the other, and the end of one type ends both. */
  #update(isNew: boolean): void {
    const isFull = this.#isRaised(AlarmType.NOSPACE);
    const isCorrupt = this.#isRaised(AlarmType.CORRUPT);
    const isRaised = either(isFull, isCorrupt);
    this.#hasHadBoth = both(isFull, isCorrupt) !== no || (this.#hasHadBoth && isRaised !== no);
    this.stopsPuts = this.#hasHadBoth && !isNew ? guessed(isRaised) : isRaised;
    this.stopsAll = this.#hasHadBoth ? both(isCorrupt, likely) : isCorrupt;
  }

  #isRaised(type: AlarmType): Chance {
    return some([...this.#types].map(([name, own]) => (own === type ? this.#switches.isOn(name) : no)));
  }
}
