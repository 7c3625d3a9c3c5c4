/**
 * What `quorate serve` knows of a cluster: plain JSON without secrets, and types only, so that browser code can import
 * it. Times are milliseconds since the epoch. A field that is absent is unknown, unless its comment says otherwise.
 * Texts may come from hosts, and must be escaped where they are shown.
 */
import type { Diagnosis } from "../../engine/diagnosis/diagnosis.js";
import type { Finding } from "../../engine/diagnosis/finding.js";
import type { ClusterVerdict, VerdictQuorum } from "../../engine/observe/verdict.js";
import type { HealingState, Incident } from "./incident-state.js";
import type { RehearsalsState } from "./rehearsal-state.js";
import type { PlanView, ProblemView, RunRow } from "./views.js";

export type * from "./incident-state.js";
export type * from "./rehearsal-state.js";
export type * from "./views.js";
export type { Diagnosis, Finding };

export interface ClusterState {
  /** Unique and safe in a URL: the cluster's name, with a suffix when several files have the same name. */
  readonly id: string;
  readonly name: string;
  /** Its path; the endpoints when no file describes the cluster. */
  readonly file: string;
  /**
   * Present when only endpoints are known: there are no hosts, no plan and no drills. `flags` follow the verb of an
   * advised command.
   */
  readonly withoutHosts?: { readonly flags: string } | undefined;
  /** What follows the verb of an advised command, such as " -f /srv/shop.yaml". */
  readonly flags?: string | undefined;
  /** Why the cluster file cannot be used. The last usable one is still observed, but nothing is run. */
  readonly fileProblems: readonly ProblemView[];
  /** down: no member commits. unknown: not observed, not lately, without permission, or without any response. */
  readonly health: ClusterVerdict["state"];
  /** What `quorate status` begins with. Its state is `health`. */
  readonly verdict?: VerdictState | undefined;
  /** What the judges of `quorate doctor` find. The names of keys are masked. */
  readonly diagnosis?: Diagnosis | undefined;
  readonly observed: Readonly<Record<Source, Freshness>>;
  readonly clusterId?: string | undefined;
  readonly leader?: string | undefined;
  /** Changes of the leader that were observed; only grows, also across restarts. */
  readonly leaderChanges: number;
  readonly quorum?: QuorumState | undefined;
  readonly members: readonly MemberState[];
  readonly alarms?: readonly { readonly member: string; readonly kind: string }[] | undefined;
  readonly hashes?: HashState | undefined;
  readonly certificates?: readonly CertificateState[] | undefined;
  readonly advice?: readonly AdviceState[] | undefined;
  /** Also absent while the cluster file has problems. */
  readonly drift?: DriftState | undefined;
  /** The newest runs, newest first. `Monitor.runs` has all. */
  readonly runs: readonly RunRow[];
  /** Absent: the cluster file has no backups, or the vaults were not read yet. */
  readonly backups?: BackupsState | undefined;
  readonly rehearsals?: RehearsalsState | undefined;
  /** Absent: the cluster file has no archive. */
  readonly archive?: ArchiveState | undefined;
  /** Newest first. */
  readonly drills: readonly DrillState[];
  readonly schedules: readonly ScheduleState[];
  readonly alerts: readonly Alert[];
  /** The newest alerts that have ended, newest first. */
  readonly pastAlerts?: readonly PastAlert[] | undefined;
  /** The newest incidents, newest first; also when healing is off. At most the first one lasts. */
  readonly incidents?: readonly Incident[] | undefined;
  /** Absent until the file is valid. */
  readonly healing?: HealingState | undefined;
  /** Values of the cluster file, such as `etcd.version`. */
  readonly settings: readonly { readonly name: string; readonly value: string }[];
  readonly duty: Duty;
}

export type VerdictState = Pick<ClusterVerdict, "summary" | "causes" | "next" | "unreachable">;

export type Source = "api" | "hosts" | "hashes" | "backups";

export interface Freshness {
  /** The last observation that succeeded. */
  readonly at?: number | undefined;
  readonly everyMs: number;
  /** There is no observation, or it is much older than `everyMs`. */
  readonly stale: boolean;
  /** Why the last attempt failed. */
  readonly error?: string | undefined;
}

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
  /** The host's clock minus this machine's. */
  readonly clockSkewMs?: number | undefined;
  readonly unit?: "stopped" | "starting" | "running" | "failed" | undefined;
  readonly enabled?: boolean | undefined;
  /** Automatic restarts, as systemd counts them. */
  readonly restarts?: number | undefined;
}

export interface HashState {
  /** open: not all members could be compared. */
  readonly verdict: "equal" | "differ" | "open";
  readonly revision?: string | undefined;
  /** Members that differ from the majority. */
  readonly odd: readonly string[];
}

export interface CertificateState {
  /** "ca", "etcd1 server", "client root". Unique only together with `serial`. */
  readonly use: string;
  readonly serial: string;
  readonly subject: string;
  readonly notBefore: number;
  readonly notAfter: number;
  readonly revoked: boolean;
  readonly places: readonly string[];
}

export interface AdviceState {
  readonly id: string;
  readonly severity: "critical" | "warn" | "note";
  readonly member?: string;
  readonly what: string;
  readonly why: string;
  readonly do: string;
  readonly source: string;
}

export interface DriftState {
  /** The plan has steps, or problems that are more than warnings. */
  readonly drifted: boolean;
  readonly steps: number;
  /** Since when the cluster has differed from the file; absent when it does not. */
  readonly pendingSince?: number | undefined;
  /** It has differed for longer than the setting `plan-overdue`. */
  readonly overdue: boolean;
  /** What `quorate up` would do now. */
  readonly plan: PlanView;
}

export interface BackupsState {
  readonly everyMs?: number | undefined;
  readonly overdue: boolean;
  /** Absent: there is none in the vaults that could be read. */
  readonly latest?: BackupRow | undefined;
  readonly latestProven?: BackupRow | undefined;
  /** The newest backups, newest first. */
  readonly list: readonly BackupRow[];
  readonly vaults: readonly { readonly name: string; readonly error?: string | undefined }[];
}

export interface BackupRow {
  readonly name: string;
  readonly at: number;
  readonly bytes: number;
  readonly revision: string;
  readonly vaults: readonly string[];
  readonly proof: "proven" | "failed" | "none" | "stale copy";
  readonly provenAt?: number | undefined;
  /** How long the restore of the proof took. */
  readonly rtoMs?: number | undefined;
}

export interface ArchiveState {
  /** This process writes the archive now. */
  readonly running: boolean;
  /** The newest archived revision. */
  readonly revision?: string | undefined;
  readonly lagRevisions?: number | undefined;
  readonly lagMs?: number | undefined;
  readonly error?: string | undefined;
}

export interface DrillState {
  readonly name: string;
  readonly at: number;
  readonly verdict: "held" | "violated" | "inconclusive";
  readonly run?: string | undefined;
  /** Its process ended before the drill did. */
  readonly unfinished?: boolean | undefined;
  /** Lines of plain text. */
  readonly report: readonly string[];
}

/** A backup includes its proof and retention. */
export type Job = "backup" | "proof" | "drill" | "renewal" | "rehearsal";

export interface ScheduleState {
  readonly job: Job;
  readonly everyMs: number;
  /** The maintenance window that it waits for, as in the cluster file. */
  readonly window?: string | undefined;
  /** In the past when it is due. */
  readonly nextAt?: number | undefined;
  readonly running: boolean;
  readonly last?: JobResult | undefined;
}

export interface JobResult {
  readonly at: number;
  readonly ok: boolean;
  readonly message: string;
  readonly run?: string | undefined;
}

export interface Alert {
  /** Such as "member-down". Unique together with `subject`. */
  readonly kind: string;
  /** The member, certificate or job; "" for the whole cluster. */
  readonly subject: string;
  readonly severity: "critical" | "warning";
  readonly message: string;
  /** What to type or do. */
  readonly next: string;
  readonly since: number;
  /** The finding that explains it; absent when there is none. */
  readonly cause?: AlertCause | undefined;
  /** What caused the incident, while `cause` follows the stages of its repair. */
  readonly incidentCause?: Pick<AlertCause, "id" | "what" | "certainty"> | undefined;
}

export type AlertCause = Pick<Finding, "id" | "what" | "certainty" | "evidence" | "next" | "test">;

export interface PastAlert extends Pick<Alert, "kind" | "subject" | "severity" | "message" | "since"> {
  readonly until: number;
  readonly cause?: Pick<AlertCause, "what" | "certainty"> | undefined;
}

/** Only the active `quorate serve` of a cluster runs its schedules. One on standby observes, and notifies nobody. */
export interface Duty {
  /** undecided: too few hosts answer, or the records cannot be written. It then notifies, but runs no schedules. */
  readonly role: "active" | "standby" | "undecided";
  /** The error of a host, when undecided. */
  readonly why?: string | undefined;
  /** The active one, for a standby. */
  readonly holder?:
    | { readonly operator: string; readonly machine: string; readonly pid: number; readonly since: string }
    | undefined;
}
