/** What each user may do at each entry of a WAL (server/auth: store.go, range_perm_cache.go). */
import type { Restrictions } from "../../../adapters/etcd/database/restrictions.ts";
import type { LoggedAuthChange, Sender } from "../../../adapters/etcd/wal/key-requests.ts";
import type { KeyRange } from "../history.ts";
import { beforeChanges } from "./auth-beginning.ts";
import { AuthRevision } from "./auth-revision.ts";
import {
  accesses,
  AuthNames,
  enabled,
  grantSwitch,
  lostGrantsSwitch,
  lostRolesSwitch,
  memberSwitch,
  rangeOf,
  roleSwitch,
  userSwitch,
  type Access,
} from "./auth-switches.ts";
import { all, both, either, known, likely, no, not, some, unlikely, yes, type Chance } from "./chance.ts";
import type { Outline } from "./outline.ts";
import { Switches } from "./switches.ts";

interface Permit extends KeyRange {
  readonly chance: Chance;
}

/** This text sorts after every key, whose characters are bytes. */
const noEnd = "\u0100";

const endOf = ({ start, end }: KeyRange): string => (end === "" ? `${start}\0` : end === "\0" ? noEnd : end);

export class Rights {
  readonly #names: AuthNames;
  readonly #switches: Switches<string>;
  readonly #revision: AuthRevision;
  /** The permits of each access and user are kept until the next change, in the order of their keys. */
  readonly #permits: Map<string, readonly Permit[]> = new Map();

  constructor(isComplete: boolean, outline: Outline, { auth, authRevision }: Restrictions) {
    const { epochs } = outline;
    const changes = outline.changes.flatMap(({ request }) => (request.kind === "auth" ? [request.change] : []));
    const beginsEmpty = isComplete || authRevision === 1n || epochs[0]?.revision === 1n;
    const reachesDatabase = outline.reachesDatabase || epochs.at(-1)?.revision === authRevision;
    this.#names = new AuthNames(auth, changes);
    this.#switches = new Switches(this.#names.stored, { beginsEmpty, reachesDatabase });
    this.#revision = new AuthRevision(beginsEmpty, outline, authRevision);
    const before = beforeChanges(changes, epochs, authRevision);
    for (const [at, change] of changes.entries())
      for (const turn of this.#names.turnsOf(change)) this.#switches.expect(turn.name, turn.to, before(at, turn));
  }

  get isEnabled(): Chance {
    return this.#switches.isOn(enabled);
  }

  /** @returns whether the user passes the check for changes of users and roles */
  isAdmin({ user }: Sender): Chance {
    return either(not(this.isEnabled), this.#hasRoot(user));
  }

  permits({ user, authRevision }: Sender, access: Access, range: KeyRange): Chance {
    const permits = this.#permitsOf(user, access);
    const covered = ([yes, likely, unlikely] as const).find((least) => covers(permits, range, least)) ?? no;
    return either(not(this.isEnabled), both(this.#revision.isCurrent(authRevision), covered));
  }

  /** @param isAllowed whether etcd lets the sender make changes */
  apply(change: LoggedAuthChange, isAllowed: Chance): void {
    const isApplied = both(isAllowed, this.#isValid(change));
    this.#revision.advance(both(isApplied, this.#hasEffect(change)));
    for (const { name, to, isUnsure } of this.#names.turnsOf(change))
      this.#switches.turn(name, to, isUnsure === true ? both(isApplied, likely) : isApplied);
    this.#permits.clear();
  }

  /** While authentication is enabled, the user root cannot lose the role root. */
  #hasRoot(user: string): Chance {
    return user === "root" ? yes : this.#hasRole(user, "root");
  }

  #hasRole(user: string, role: string): Chance {
    if (user === "") return no;
    const switches = this.#switches;
    const hasIt = either(switches.isOn(memberSwitch(user, role)), switches.isOn(lostRolesSwitch(user)));
    return both(switches.isOn(userSwitch(user)), hasIt);
  }

  #permitsOf(user: string, access: Access): readonly Permit[] {
    const cached = this.#permits.get(`${access} ${user}`);
    if (cached !== undefined) return cached;
    const permits: Permit[] = [{ start: "", end: noEnd, chance: this.#hasRoot(user) }];
    for (const role of this.#names.rolesOf(user)) {
      const chanceOf = (name: string): Chance => both(this.#hasRole(user, role), this.#switches.isOn(name));
      permits.push({ start: "", end: noEnd, chance: chanceOf(lostGrantsSwitch(role)) });
      for (const range of this.#names.rangesOf(role))
        permits.push({ start: range.start, end: endOf(range), chance: chanceOf(grantSwitch(role, access, range)) });
    }
    permits.sort((one, other) => (one.start < other.start ? -1 : 1));
    this.#permits.set(`${access} ${user}`, permits);
    return permits;
  }

  /** @returns whether the switches are as the change asks for afterwards */
  #isValid(change: LoggedAuthChange): Chance {
    const isOn = (name: string): Chance => this.#switches.isOn(name);
    const unlessRoot = (...names: string[]): Chance =>
      names.every((name) => name === "root") ? not(this.isEnabled) : yes;
    switch (change.what) {
      case "enable":
        return this.#hasRole("root", "root");
      case "add-user":
        return known(change.user !== "");
      case "add-role":
        return known(change.role !== "");
      case "drop-user":
        return unlessRoot(change.user);
      case "drop-role":
        return change.role === "root" ? both(not(this.isEnabled), isOn(roleSwitch("root"))) : yes;
      case "take-role":
        return unlessRoot(change.user, change.role);
      case "give-role":
        return both(isOn(userSwitch(change.user)), change.role === "root" ? yes : isOn(roleSwitch(change.role)));
      case "grant": {
        // Only newer releases refuse a range that is empty or has no first key.
        const { key } = change.grant;
        return all([isOn(roleSwitch(change.role)), key !== "" && key < endOf(rangeOf(change.grant)) ? yes : likely]);
      }
      case "disable":
      case "set-password":
      case "revoke":
        return yes;
    }
  }

  /** @returns whether a valid change raises the revision */
  #hasEffect(change: LoggedAuthChange): Chance {
    const isOn = (name: string): Chance => this.#switches.isOn(name);
    switch (change.what) {
      case "enable":
        return no;
      case "disable":
        return this.isEnabled;
      case "add-user":
        return not(isOn(userSwitch(change.user)));
      case "add-role":
        return not(isOn(roleSwitch(change.role)));
      case "drop-user":
      case "set-password":
        return isOn(userSwitch(change.user));
      case "drop-role":
        return isOn(roleSwitch(change.role));
      case "give-role":
        return not(isOn(memberSwitch(change.user, change.role)));
      case "take-role":
        return isOn(memberSwitch(change.user, change.role));
      case "grant":
        return yes;
      case "revoke":
        return some(accesses.map((access) => isOn(grantSwitch(change.role, access, rangeOf(change.grant)))));
    }
  }
}

/** Grants that touch each other cover a range together. */
function covers(permits: readonly Permit[], range: KeyRange, least: Chance): boolean {
  let reached = range.start;
  for (const { start, end, chance } of permits) if (chance >= least && start <= reached && end > reached) reached = end;
  // For an empty range, etcd asks for a grant of its first key.
  return reached > range.start && reached >= endOf(range);
}
