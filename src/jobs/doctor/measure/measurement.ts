/** The result of `doctor --measure`. Types only. */

export interface Measurement {
  /** The size of each write. */
  readonly writeBytes: number;
  readonly disks: readonly DiskMeasurement[];
  readonly roundTrips: readonly RoundTripMeasurement[];
  /** What could not be measured. */
  readonly failures: readonly MeasureFailure[];
  /** Absent without a cluster file, and when a disk could not be measured. Empty when the file's settings fit. */
  readonly proposals?: readonly Proposal[] | undefined;
  /** The text of the cluster file without and with the proposals; absent when there are none, or they cannot be placed. */
  readonly change?: { readonly before: string; readonly after: string } | undefined;
  /** How to apply the proposals, where kubeadm keeps the settings. */
  readonly next?: string | undefined;
}

/** Each percentile is one of the samples: the smallest that at least this share of them does not exceed. */
export interface Percentiles {
  readonly samples: number;
  readonly p50Ms: number;
  readonly p90Ms: number;
  readonly p99Ms: number;
  readonly maxMs: number;
}

/** The times of a write together with its fdatasync. */
export interface DiskMeasurement extends Percentiles {
  /** The member, or "this machine". */
  readonly name: string;
  /** The real folder that was written to. */
  readonly folder: string;
  readonly fileSystem: string;
  /** false: the host could only set the size of the file before. */
  readonly isAllocated: boolean;
  /**
   * slow: above etcd's limit for the 99th percentile. unclear: the same on an overloaded host, where the waits for a CPU
   * may be the reason. volatile: the file system is in memory.
   */
  readonly verdict: "good" | "slow" | "unclear" | "volatile";
}

export interface RoundTripMeasurement extends Percentiles {
  readonly from: string;
  readonly to: string;
  /** tcp: until a connection to the peer port was opened or refused. */
  readonly method: "tcp" | "ping";
}

export interface MeasureFailure {
  /** A member, or "MEMBER to MEMBER". */
  readonly of: string;
  readonly why: string;
}

export interface Proposal {
  /** Its name below `etcd.settings`. */
  readonly setting: string;
  /** As a cluster file spells it. */
  readonly value: string;
  readonly why: string;
}
