import type { AuthSwitch, SeenSwitch } from "./auth-switch.ts";
import type { SeenUsers, UserChanges } from "./user-changes.ts";

/** A value that cannot be printed; see secret.ts. */
export interface Hidden {
  reveal(): string;
}

/** Both values are hex. */
export interface PasswordDigest {
  readonly salt: string;
  readonly digest: string;
}

/** Passwords of etcd's users, and records of the passwords applied last. */
export interface Passwords {
  /**
   * @param mayGenerate makes up a generated password that the records lack, or that is to be replaced
   * @returns undefined when the cluster file sets none for this user, or the records lack a generated one
   * @throws QuorateError E_AUTH_PASSWORD when it is unreadable
   */
  of(user: string, mayGenerate?: boolean): Promise<Hidden | undefined>;
  /** Whether the source still has the password applied last. True when the source is unreadable. Never prompts. */
  isCurrent(user: string): Promise<boolean>;
  /** Why the password cannot be read now; undefined when it can be read or would be prompted for. Never prompts. */
  problem(user: string): Promise<string | undefined>;
  /** Whether the user last got a password or none; unknown when these records have no entry for the user. */
  kindApplied(user: string): Promise<"password" | "none" | "unknown">;
  /** Whether this machine has applied this password, and another one was set since. */
  isReplaced(user: string, password: Hidden): Promise<boolean>;
  /** Call this before etcd gets the change, so that a killed run leaves no outdated hash in the records. */
  beginChange(user: string, what: "creation" | "password" | "removal"): Promise<void>;
  /** Record, as a salted digest, that this password was applied. */
  record(user: string, password: Hidden | undefined): Promise<void>;
  recordRemoval(user: string): Promise<void>;
  /** The users that quorate has created. isRemoved: it has removed the user since, and only a backup has it. */
  created(): Promise<readonly { readonly user: string; readonly isRemoved: boolean }[]>;
  /** Drops the digest, so that the password counts as not applied. */
  forget(user: string): Promise<void>;
  changes(): Promise<UserChanges>;
  settle(seen: SeenUsers): Promise<void>;
  lastSwitch(): Promise<AuthSwitch | undefined>;
  /** Records whether authentication is enabled, unless the records say so already. */
  recordSwitch(seen: SeenSwitch): Promise<void>;
  /** After all users were replaced. @param revivesRemoved a removed user that etcd has again counts as created */
  unsettle(revivesRemoved: boolean): Promise<void>;
}
