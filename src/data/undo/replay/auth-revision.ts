/** etcd refuses a request whose credentials were checked before the last change of users or roles. */
import { larger, likely, no, smaller, yes, type Chance } from "./chance.ts";
import type { Outline } from "./outline.ts";

/** A client whose token is refused logs in again, so one of this many requests has the current revision. */
const enoughRequests = 20;

/** The revision of users and roles at each entry of a WAL lies between two bounds. */
export class AuthRevision {
  #lowest: bigint = 1n;
  #highest: bigint;
  #epoch: number = 0;
  readonly #outline: Outline;
  readonly #stored: bigint;

  /** @param stored the revision in the database */
  constructor(beginsEmpty: boolean, outline: Outline, stored: bigint) {
    this.#outline = outline;
    this.#stored = stored;
    this.#highest = beginsEmpty ? 1n : stored;
    this.#narrow();
  }

  isCurrent(revision: bigint): Chance {
    if (revision < this.#lowest) return no;
    return revision >= this.#highest ? yes : likely;
  }

  /** Passes one request for a change. */
  advance(rises: Chance): void {
    this.#epoch += 1;
    if (rises === yes) this.#lowest += 1n;
    if (rises !== no) this.#highest = smaller(this.#highest + 1n, this.#stored);
    this.#narrow();
  }

  #narrow(): void {
    const { epochs, reachesDatabase } = this.#outline;
    const { revision = 0n, requests = 0 } = epochs[this.#epoch] ?? {};
    const counted = reachesDatabase ? this.#stored - BigInt(epochs.length - 1 - this.#epoch) : 0n;
    this.#lowest = larger(this.#lowest, larger(revision, counted));
    // The revision of the requests is also believed if the later changes lead from it exactly to the stored one.
    const isBelieved = requests >= enoughRequests || revision === counted;
    if (isBelieved && revision === this.#lowest) this.#highest = revision;
    this.#highest = larger(this.#highest, this.#lowest);
  }
}
