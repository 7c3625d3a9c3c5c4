import type { Hidden, Passwords } from "../../src/adapters/pki/passwords.ts";
import type { UserChanges } from "../../src/adapters/pki/user-changes.ts";

/** The operator's passwords and their records, in memory. They are kept between runs. */
export class FakePasswords implements Passwords {
  /** The password from the source of each user. */
  readonly sources = new Map<string, string>();
  /** Why the source of a user cannot be read. */
  readonly unreadable = new Map<string, string>();
  readonly #applied = new Map<string, string | undefined>();
  /** Whether each was removed since. */
  readonly #created = new Map<string, boolean>();

  async of(user: string): Promise<Hidden | undefined> {
    const text = this.sources.get(user);
    return text === undefined ? undefined : { reveal: () => text };
  }

  async isCurrent(user: string): Promise<boolean> {
    return this.#applied.get(user) === this.sources.get(user);
  }

  async problem(user: string): Promise<string | undefined> {
    return this.unreadable.get(user);
  }

  async kindApplied(user: string): Promise<"password" | "none" | "unknown"> {
    if (!this.#applied.has(user)) return "unknown";
    return this.#applied.get(user) === undefined ? "none" : "password";
  }

  async isReplaced(): Promise<boolean> {
    return false;
  }

  async beginChange(user: string, what: string): Promise<void> {
    if (what === "creation") this.#created.set(user, false);
  }

  async record(user: string, password: Hidden | undefined): Promise<void> {
    this.#applied.set(user, password?.reveal());
  }

  async recordRemoval(user: string): Promise<void> {
    if (this.#created.has(user)) this.#created.set(user, true);
    this.#applied.delete(user);
  }

  /** The fake etcd has no hashes, and no auth revision. */
  async changes(): Promise<UserChanges> {
    return new Map();
  }

  async settle(): Promise<void> {}

  async lastSwitch(): Promise<undefined> {
    return undefined;
  }

  async recordSwitch(): Promise<void> {}

  async unsettle(): Promise<void> {}

  async created() {
    return Array.from(this.#created, ([user, isRemoved]) => ({ user, isRemoved }));
  }

  async forget(user: string): Promise<void> {
    this.#applied.delete(user);
  }
}
