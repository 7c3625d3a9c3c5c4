/** The state of a cluster, and what it is decided from. Types only. */
import type { EtcdError } from "../../../adapters/etcd/cluster.js";
import type { Cause, Evidence } from "../causes/cause.js";
import type { Observation } from "../observation.js";

export interface Answers extends Evidence {
  readonly observation: Observation;
  /** The result of a linearizable read by member; none is sent to a learner, or to a member without a leader. */
  readonly reads: Readonly<Record<string, Read | undefined>>;
}

export type Read = { readonly tookMilliseconds: number } | EtcdError;

/** Plain JSON. The texts may contain text from hosts. */
export interface ClusterVerdict {
  /** down: no member answers a linearizable read. unknown: quorate cannot ask enough to tell. */
  readonly state: "healthy" | "degraded" | "down" | "unknown";
  /** A clause without a full stop, such as "no quorum: 1 of 3 voters answers, 2 are needed". */
  readonly summary: string;
  /** Empty when the cluster is healthy, and when the cause is not known. */
  readonly causes: readonly Cause[];
  /** Absent when the cluster is healthy. */
  readonly next?: string | undefined;
  /** Absent when the state of a voter is unknown. */
  readonly quorum?: VerdictQuorum | undefined;
  /** The members of the cluster file, then the unexpected ones. */
  readonly members: readonly MemberVerdict[];
}

export interface VerdictQuorum {
  readonly voters: number;
  readonly needed: number;
  /** Voters that report their status, with or without a leader. */
  readonly answering: number;
  /** Voters that answer a linearizable read. */
  readonly live: number;
  /** `live - needed`, but negative only when no voter answers such a read. */
  readonly spare: number;
}

export interface MemberVerdict {
  readonly name: string;
  /** Absent when no member returned the member list. */
  readonly voter?: boolean | undefined;
  /** read-only: an alarm stops all writes. failing: it reports its status, but serves no linearizable read. */
  readonly state: "healthy" | "read-only" | "failing" | "silent" | "unknown";
  /** Why it is not healthy, or why that is unknown. */
  readonly why?: string | undefined;
}
