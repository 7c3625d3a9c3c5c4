/** What the members' ports show. Types only. */
import type { LeafCertificate } from "../../../base/tls/certificate.ts";

export type ApiEvidence = StatusEvidence | Silence;

export interface StatusEvidence {
  readonly state: "serving";
  readonly url: string;
  /** Absent when it knows no leader. */
  readonly leaderId?: string | undefined;
  readonly isLearner: boolean;
  /** A gRPC proxy: the status is that of any one member, and the port is not a member's. */
  readonly isProxy?: true | undefined;
  readonly raftTerm: number;
  readonly raftIndex: number;
  readonly appliedIndex?: number | undefined;
  readonly revision: number;
  readonly databaseBytes: number;
  readonly inUseBytes?: number | undefined;
  readonly quotaBytes?: number | undefined;
  /** The alarms of the whole cluster, as this member lists them. */
  readonly alarms?: readonly { readonly memberId: string; readonly kind: string }[] | undefined;
  /** One linearizable read; absent when none was tried. */
  readonly read?: { readonly tookMs: number } | { readonly error: string } | undefined;
  /**
   * Requests between the readings of the metrics: for the member list, which needs neither disk nor peers, and
   * linearizable reads. One that timed out counts with the time waited.
   */
  readonly timings?: { readonly localMs: readonly number[]; readonly linearizableMs: readonly number[] } | undefined;
  /** HashKV, at one revision for all members. */
  readonly hash?: { readonly revision: number; readonly compactRevision: number; readonly hash: number } | undefined;
  /** These are read only under the alarm NOSPACE. */
  readonly rewrites?: RewritesEvidence | undefined;
  /** IDs of the peers to which it has an active connection. */
  readonly connectedTo?: readonly string[] | undefined;
  /** The answers to `GET /v2/keys` and to a read through the HTTP gateway, with quorate's login. */
  readonly v2?: HttpAnswer | undefined;
  readonly gateway?: HttpAnswer | undefined;
  readonly isAuthEnabled?: boolean | undefined;
}

export interface HttpAnswer {
  readonly status: number;
  /** The beginning of the body of an error. */
  readonly error?: string | undefined;
}

export interface Silence {
  /** denied: it serves, but not this user. unseen: no endpoint leads to it, which says nothing against it. */
  readonly state: "silent" | "denied" | "unseen";
  readonly url?: string | undefined;
  readonly why: string;
  /** The `kind` of the EtcdError, such as "refused" or "deadline". */
  readonly kind?: string | undefined;
  /** The code of the underlying error, such as CERT_HAS_EXPIRED or E_SSH_DENIED. */
  readonly code?: string | undefined;
  /** It has closed the connection right after it saw quorate's certificate. */
  readonly isAfterHandshake?: boolean | undefined;
  /** What a probe has found at the port, such as "peer-port". */
  readonly listener?: string | undefined;
  /** By its metrics, which are read when a login is not completed. */
  readonly hasLeader?: boolean | undefined;
}

export interface ListedEvidence {
  readonly id: string;
  /** "" for a member that has never started. */
  readonly name: string;
  readonly isLearner: boolean;
  readonly peerUrls: readonly string[];
  readonly clientUrls: readonly string[];
}

/** Two readings of the same process. Counters and histograms count from its start. */
export interface MetricsEvidence {
  readonly first: MetricsReading;
  /** Absent when the second reading failed, or the process has restarted in between. */
  readonly second?: MetricsReading | undefined;
}

export interface MetricsReading {
  readonly at: number;
  /** By name and labels as etcd prints them, such as `etcd_disk_wal_fsync_duration_seconds_bucket{le="0.008"}`. */
  readonly values: Readonly<Record<string, number>>;
}

/** The certificates that a member's listeners present, or else those in its files. */
export interface ServedEvidence {
  readonly client?: CertificateEvidence | undefined;
  readonly peer?: CertificateEvidence | undefined;
  /** The CAs in its own files; without them, those of quorate's CAs that have issued its certificates. */
  readonly authorities?: readonly CertificateEvidence[] | undefined;
}

/** The bundles of earlier releases lack the optional fields. */
export interface CertificateEvidence extends Partial<Pick<LeafCertificate, "commonName" | "usages" | "keyType">> {
  readonly subject: string;
  readonly issuer: string;
  readonly notBefore: number;
  readonly notAfter: number;
  /** Its addresses and host names. */
  readonly names: readonly string[];
}

/** Sizes by prefix. Bytes count keys and values. */
export interface UsageEvidence {
  readonly total: AmountEvidence;
  /** false: the reading stopped at its limit, so the amounts are lower bounds. */
  readonly isWhole: boolean;
  readonly prefixes: readonly NamedAmountEvidence[];
  readonly largest: readonly NamedAmountEvidence[];
  readonly mostRewritten: readonly NamedAmountEvidence[];
}

/** The newest revisions each delete a key and write it again, so that no compaction may be at them. */
export interface RewritesEvidence {
  readonly count: number;
  /** The search has found a revision before them that is no rewrite. */
  readonly hasSafeRevision: boolean;
}

export interface AmountEvidence {
  readonly keys: number;
  readonly bytes: number;
  /** How often the keys were written since they were created. */
  readonly writes: number;
  /** The stored changes and their bytes; known only from a database file. */
  readonly revisions?: number | undefined;
  readonly storedBytes?: number | undefined;
}

export interface NamedAmountEvidence extends AmountEvidence {
  /** A key or a prefix, in the spelling of `du`. */
  readonly name: string;
}
