import type { Hidden, Passwords } from "../../src/adapters/pki/passwords.js";

/** The operator's passwords and their records, in memory. They are kept between runs. */
export class FakePasswords implements Passwords {
  /** The password from the source of each user. */
  readonly sources = new Map<string, string>();
  /** Why the source of a user cannot be read. */
  readonly unreadable = new Map<string, string>();
  readonly #applied = new Map<string, string | undefined>();
  readonly #created = new Set<string>();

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

  async record(user: string, password: Hidden | undefined, isCreated = false): Promise<void> {
    this.#applied.set(user, password?.reveal());
    if (isCreated) this.#created.add(user);
  }

  async created() {
    return Array.from(this.#created, (user) => ({ user, isRemoved: !this.#applied.has(user) }));
  }

  async forget(user: string): Promise<void> {
    this.#applied.delete(user);
  }
}
