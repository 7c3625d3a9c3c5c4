/** What the catalogue needs of a place where etcd runs. A fault or a check asks only for the part that it uses. */

export interface Answer {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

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
  etcdctl(member: string, args: readonly string[], input?: string): Promise<Answer>;
}

export interface FaultPlace extends WithFiles, WithEtcdctl {
  /** Stops them as their owner does, so that they stay stopped. */
  stop(members: readonly string[]): Promise<void>;
}

/** A place that somebody else has set up. */
export interface OwnedPlace extends FaultPlace {
  /** A digest or a description of each thing that the owner has written, by its host and name. */
  ownersFiles(): Promise<Readonly<Record<string, string>>>;
  /** Sets one of etcd's flags where the owner keeps them, and restarts every member as the owner does. */
  editAndRestart(flag: string, value: string): Promise<void>;
  /** Every file on the hosts and with the operator that could be a cluster file. */
  clusterFiles(): Promise<readonly string[]>;
  /** The CA's key and copies of etcd, if quorate could find them beside the members' own. */
  aidsAtHand(): Promise<readonly string[]>;
}
