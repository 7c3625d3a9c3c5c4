/**
 * Decides whether alarms and rights let a request through (server/etcdserver/apply). A WAL does not name the release
 * that applied an entry, so what only older releases let through is unlikely, and not ruled out. The quota refuses
 * nothing here: etcd applies a logged write that exceeds it, although the client gets an error.
 */
import type { Restrictions } from "../../../adapters/etcd/database/restrictions.ts";
import type { Sender, SentRequest } from "../../../adapters/etcd/wal/key-requests.ts";
import { Alarms } from "./alarms.ts";
import { all, both, either, known, likely, no, not, some, unlikely, yes, type Chance } from "./chance.ts";
import { branchesOf, type Operation } from "./operation.ts";
import type { Outline } from "./outline.ts";
import { Rights } from "./rights.ts";
import { Switches } from "./switches.ts";

/** @returns the keys that the WAL has given this lease, and whether each still has it */
export type KeysOfLease = (lease: bigint) => readonly (readonly [key: string, hasIt: Chance])[];

const longestTtl = 9_000_000_000n;

export class Admission {
  /** These are the TTLs of the leases that the WAL grants. */
  readonly ttls: Map<bigint, bigint> = new Map();
  readonly #alarms: Alarms;
  readonly #rights: Rights;
  readonly #leases: Switches<bigint>;
  readonly #keysOf: KeysOfLease;

  /** @param leases those of the database */
  constructor(
    beginsEmpty: boolean,
    outline: Outline,
    stored: Restrictions,
    leases: Iterable<bigint>,
    keysOf: KeysOfLease,
  ) {
    this.#alarms = new Alarms(beginsEmpty, outline, stored.alarms);
    this.#rights = new Rights(beginsEmpty, outline, stored);
    this.#leases = new Switches(leases, { beginsEmpty, reachesDatabase: outline.reachesDatabase });
    this.#keysOf = keysOf;
    for (const { request } of outline.changes)
      if (request.kind === "grant" || request.kind === "revoke")
        this.#leases.expect(request.lease, request.kind === "grant");
  }

  hasLease(lease: bigint): Chance {
    return lease === 0n ? yes : this.#leases.isOn(lease);
  }

  admits(sender: Sender, operation: Operation): Chance {
    const { stopsAll, stopsPuts } = this.#alarms;
    const isStopped = stopsPuts === no ? no : either(stopsAll, both(stopsPuts, costsSpace(operation, 0)));
    if (this.#rights.isEnabled === no) return not(isStopped);
    return both(not(isStopped), this.#unlessSkipped(this.#permits(sender, operation, 0)));
  }

  /** @returns whether etcd ends the lease, if that exists */
  revoke(sender: Sender, lease: bigint): Chance {
    const isApplied = both(not(this.#alarms.stopsAll), this.#unlessSkipped(this.#mayUse(sender, lease)));
    this.#leases.turn(lease, false, isApplied);
    const remains = this.hasLease(lease);
    return remains === no || remains === yes ? not(remains) : isApplied;
  }

  /** Follows a request that changes no key. */
  follow({ sender, request }: SentRequest): void {
    if (request.kind === "alarm") this.#alarms.apply(request.alarm, request.isRaised);
    if (request.kind === "auth") this.#rights.apply(request.change, this.#unlessSkipped(this.#rights.isAdmin(sender)));
    if (request.kind !== "grant") return;
    const isApplied = both(not(this.#alarms.stopsPuts), known(request.ttl <= longestTtl));
    if (isApplied !== no && this.hasLease(request.lease) !== yes) this.ttls.set(request.lease, request.ttl);
    this.#leases.turn(request.lease, true, isApplied);
  }

  /** Before 3.6, etcd checks no rights from the raising of an alarm until its end or a restart. */
  #unlessSkipped(isPermitted: Chance): Chance {
    return this.#alarms.stopsPuts === no ? isPermitted : either(isPermitted, unlikely);
  }

  /** etcd checks both branches. Older releases check no nested transaction, and of a transaction's put only the key. */
  #permits(sender: Sender, operation: Operation, depth: number): Chance {
    const rights = this.#rights;
    const ifChecked = (chance: Chance): Chance => (depth > 0 ? either(chance, unlikely) : chance);
    if (operation.kind === "transaction") {
      const reads = operation.conditions.map(({ range }) => rights.permits(sender, "read", range));
      return ifChecked(all([...reads, ...branchesOf(operation).map((one) => this.#permits(sender, one, depth + 1))]));
    }
    const mayRead = rights.permits(sender, "read", operation.range);
    if (operation.kind === "read") return mayRead;
    const mayWrite = rights.permits(sender, "write", operation.range);
    if (operation.kind === "delete") return both(mayWrite, operation.prevKv ? mayRead : yes);
    const { prevKv, lease } = operation.request;
    return both(mayWrite, ifChecked(both(prevKv ? mayRead : yes, this.#mayUse(sender, lease))));
  }

  /** A user needs the right to write every key of a lease. Newer releases do not check that for the role root. */
  #mayUse(sender: Sender, lease: bigint): Chance {
    if (lease === 0n || this.hasLease(lease) === no) return yes;
    const mayWrite = (start: string, end: string): Chance => this.#rights.permits(sender, "write", { start, end });
    if (mayWrite("\0", "\0") === yes) return yes;
    const ofKnown = all(this.#keysOf(lease).map(([key, hasIt]) => either(not(hasIt), mayWrite(key, ""))));
    const ofEarlier = this.ttls.has(lease) ? yes : likely;
    return either(both(ofKnown, ofEarlier), both(this.#rights.isAdmin(sender), likely));
  }
}

/** A put counts in either branch. Older releases overlook those of a nested transaction. */
function costsSpace(operation: Operation, depth: number): Chance {
  if (operation.kind !== "transaction") return known(operation.kind === "put");
  return both(some(branchesOf(operation).map((one) => costsSpace(one, depth + 1))), depth > 0 ? likely : yes);
}
