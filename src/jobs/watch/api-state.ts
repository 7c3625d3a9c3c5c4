/**
 * What the members' API shows of a cluster: plain JSON without secrets, and types only, so that browser code can import
 * it. A field that is absent is unknown, unless its comment says otherwise.
 */
import type { Diagnosis } from "../../engine/diagnosis/diagnosis.ts";
import type { ClusterVerdict, VerdictQuorum } from "../../engine/observe/verdict.ts";
import type { MemberDisk } from "../../engine/observe/member-disk.ts";
import type { RequestedStop } from "../../engine/observe/requested-stop.ts";

export interface ApiState {
  /** down: no member commits. unknown: not observed, not lately, without permission, or without any response. */
  readonly health: ClusterVerdict["state"];
  /** What `quorate status` begins with. Its state is `health`. */
  readonly verdict?: VerdictState | undefined;
  /** What the judges of `quorate doctor` find. The names of keys are masked. */
  readonly diagnosis?: Diagnosis | undefined;
  readonly clusterId?: string | undefined;
  readonly leader?: string | undefined;
  readonly quorum?: QuorumState | undefined;
  readonly members: readonly MemberState[];
  readonly alarms?: readonly { readonly member: string; readonly kind: string }[] | undefined;
}

export type VerdictState = Pick<ClusterVerdict, "summary" | "causes" | "next" | "unreachable">;

export interface QuorumState extends Omit<VerdictQuorum, "answering"> {
  /** Voters that report their status, with or without a leader. */
  readonly answering?: number | undefined;
}

export interface MemberState {
  readonly name: string;
  readonly url: string;
  readonly memberId?: string | undefined;
  readonly role: "leader" | "follower" | "learner" | "silent" | "unknown";
  /** false: in etcd's member list, but not in the cluster file. */
  readonly desired: boolean;
  readonly voter?: boolean | undefined;
  /** A voter answers a linearizable read, a learner answers and knows a leader; and there is no alarm. */
  readonly healthy?: boolean | undefined;
  /** It is unhealthy only because an alarm stops all writes. */
  readonly readOnly?: boolean | undefined;
  /** Why it is not healthy, or why that is unknown. */
  readonly why?: string | undefined;
  /** It is down because of `quorate stop MEMBER`. Absent also until the hosts were read. */
  readonly stop?: RequestedStop | undefined;
  /** No endpoint leads to it, so its health is unknown. connected: another member reports a connection to it. */
  readonly unseen?: "connected" | "unconfirmed" | undefined;
  /** The member that it reports as the leader. */
  readonly follows?: string | undefined;
  readonly version?: string | undefined;
  /** Known problems of this version. */
  readonly versionVerdict?: "ok" | "warn" | "refused" | undefined;
  /** Duration of the linearizable read. */
  readonly latencyMs?: number | undefined;
  /** Raft entries that it has yet to apply. */
  readonly lag?: number | undefined;
  readonly dbBytes?: number | undefined;
  readonly dbInUseBytes?: number | undefined;
  readonly quotaBytes?: number | undefined;
  /** Decimal, since these have 64 bits. */
  readonly revision?: string | undefined;
  readonly raftTerm?: string | undefined;
  /** When it was first observed as a learner; absent for voters. */
  readonly learnerSince?: number | undefined;
  /** Only on a node of kubeadm that has a control plane. `ready` is absent when its API server cannot be asked. */
  readonly apiServer?: { readonly ready?: boolean | undefined; readonly why?: string | undefined } | undefined;
  readonly host?: HostState | undefined;
}

export interface HostState {
  readonly reachable: boolean;
  readonly error?: string | undefined;
  readonly arch?: string | undefined;
  readonly systemd?: number | undefined;
  readonly memoryBytes?: number | undefined;
  /** On the disk of the data directory. */
  readonly diskFreeBytes?: number | undefined;
  /** The disk of the data, and that of the WAL if it is another. */
  readonly disks?: readonly MemberDisk[] | undefined;
  /** The host's clock minus this machine's. */
  readonly clockSkewMs?: number | undefined;
  readonly unit?: "stopped" | "starting" | "running" | "failed" | undefined;
  readonly enabled?: boolean | undefined;
  /** Automatic restarts, as systemd counts them. */
  readonly restarts?: number | undefined;
}

/** From the difference of two readings of a member's metrics. A duration is the bound of its 99th percentile. */
export interface Speed {
  readonly fsyncMs?: number | undefined;
  readonly commitMs?: number | undefined;
  /** The round trip to its slowest peer. */
  readonly peerMs?: number | undefined;
  /** Per second. */
  readonly requestRate?: number | undefined;
}
