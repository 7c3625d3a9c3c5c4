/** What the harness needs of a place where etcd runs. A fault or a check asks only for the part that it uses. */
import type { ExecuteOptions } from "../lab/execute.ts";
import type { Ended } from "../support/ended.ts";

export interface WithFiles<Member = string> {
  /** The member's data directory, as this process finds it. */
  dataOf(member: Member): string;
  /** Does the work while these members do not run. The place says whether they then stay down or are started. */
  whileDown(members: readonly Member[], work: () => void): Promise<void>;
}

export interface WithEtcdctl {
  /** By the names that etcd lists. */
  readonly members: readonly string[];
  /** Runs etcdctl against this member alone. */
  etcdctl(member: string, args: readonly string[], input?: string): Promise<Ended>;
}

export interface WithStop {
  /** Stops them as their owner does, so that they stay stopped. */
  stop(members: readonly string[]): Promise<void>;
}

export interface WithSettings {
  /** Sets one of etcd's flags where the owner keeps them, and restarts every member as the owner does. */
  editAndRestart(flag: string, value: string): Promise<void>;
}

/** Where somebody types quorate's commands. */
export interface Terminal {
  /** The flags that name the cluster there. */
  readonly words: readonly string[];
  /** Runs quorate with exactly these arguments. */
  quorate(args: readonly string[], options?: ExecuteOptions): Promise<Ended>;
}

/** A running cluster in one kind of place, with its operator's terminal. `drivers` has one for each kind. */
export interface Driver extends WithFiles, WithEtcdctl, Terminal {
  /** Root's, if it has one. quorate must never print it. */
  readonly password?: string | undefined;
  /** One line for each thing that a repair must leave as it is, and for each that it must not leave behind. */
  objects(): Promise<readonly string[]>;
  /** The end of the members' output, for the report of a failure. */
  lastOutput?(): Promise<string>;
  /** Removes the cluster with its data. */
  remove(): Promise<void>;
}
