/**
 * What `quorate serve` knows of a cluster: plain JSON without secrets, and types only, so that browser code can import
 * it. Times are milliseconds since the epoch. A field that is absent is unknown, unless its comment says otherwise.
 * Texts may come from hosts, and must be escaped where they are shown.
 */
import type { DrilledMember, DrillPromise, DrillReport } from "../../adapters/records/drill-report.ts";
import type { Diagnosis } from "../../engine/diagnosis/diagnosis.ts";
import type { Finding } from "../../engine/diagnosis/finding.ts";
import type { DiskState } from "../../engine/observe/member-disk.ts";
import type { DrillCharts } from "../../render/chart-data.ts";
import type { BackupMark, LocationTimeline } from "../../jobs/watch/timeline-types.ts";
import type { ApiState } from "../../jobs/watch/api-state.ts";
import type { HealingState, Incident } from "./incident-state.ts";
import type { RehearsalsState } from "./rehearsal-state.ts";
import type { PlanView, ProblemView, RunRow, Unavailable } from "./views.ts";
import type { ClientHost } from "../../engine/plan/clients/client-host.ts";

export type * from "../../jobs/watch/api-state.ts";
export type * from "./incident-state.ts";
export type * from "./rehearsal-state.ts";
export type * from "./views.ts";
export type { Diagnosis, Finding };

export interface ClusterState extends ApiState {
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
  /** The same for the commands that also need the keys of backups. */
  readonly flagsOf?: Readonly<Record<"backup" | "restore", string>> | undefined;
  /** Why the cluster file cannot be used. The last usable one is still observed, but nothing is run. */
  readonly fileProblems: readonly ProblemView[];
  readonly observed: Readonly<Record<Source, Freshness>>;
  /** Changes of the leader that were observed; only grows, also across restarts. */
  readonly leaderChanges: number;
  readonly hashes?: HashState | undefined;
  readonly certificates?: readonly CertificateState[] | undefined;
  readonly advice?: readonly AdviceState[] | undefined;
  /** The clients that are cut off or out of date. */
  readonly clients?: readonly ClientState[] | undefined;
  /** The clients that the cluster file lists. */
  readonly clientHosts?: readonly ClientHost[] | undefined;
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
  readonly figures?: Figures | undefined;
  readonly unavailable?: Unavailable | undefined;
}

/** Each is the value of the worst member, and is absent when that of no member is known. */
export interface Figures {
  readonly database?: (Figure & { readonly bytes: number; readonly quotaBytes: number }) | undefined;
  readonly disk?: (Figure & { readonly freeBytes: number; readonly state: DiskState }) | undefined;
  /** `fsyncMs` is that of `Speed`. */
  readonly sync?: (Figure & { readonly fsyncMs: number }) | undefined;
}

export interface Figure {
  readonly member: string;
  readonly level: "ok" | "warning" | "critical";
  /** The number of members whose value is known. */
  readonly known: number;
}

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

export interface ClientState {
  readonly name: string;
  readonly isCutOff: boolean;
  readonly message: string;
}

export interface DriftState {
  /** The plan has steps, or problems that are more than warnings. A full database is none. */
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
  readonly timelines?: readonly LocationTimeline[] | undefined;
  readonly vaults: readonly VaultState[];
}

export interface VaultState {
  readonly name: string;
  readonly error?: string | undefined;
  /** The error is about a backup there. The location itself can be read. */
  readonly isDamage?: true | undefined;
}

export interface BackupRow {
  readonly name: string;
  readonly at: number;
  readonly bytes: number;
  readonly revision: string;
  readonly vaults: readonly string[];
  readonly pin?: BackupMark["pin"];
  /** Only in `list`: why retention keeps it, as `backup prune` says. Absent where retention does not apply. */
  readonly keptFor?: readonly string[] | undefined;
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
  readonly measured?: DrillMeasures | undefined;
  readonly promises?: readonly DrillPromise[] | undefined;
  readonly members?: readonly DrilledMember[] | undefined;
  /** Only of the newest ones. */
  readonly charts?: DrillCharts | undefined;
}

export type DrillMeasures = Pick<
  DrillReport,
  | "version"
  | "longestStallMs"
  | "controlStallMs"
  | "fullStrengthMs"
  | "writes"
  | "lost"
  | "reads"
  | "watchEvents"
  | "retried"
  | "failed"
  | "findings"
  | "notes"
  | "advice"
  | "spare"
>;

/** A backup includes its proof and retention. */
export type Job = "backup" | "proof" | "copy" | "drill" | "renewal" | "rehearsal";

export interface ScheduleState {
  readonly job: Job;
  readonly everyMs: number;
  /** `backup.at` and its zone. `everyMs` is then the shortest time between two backups. */
  readonly at?: string | undefined;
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
  /** The IDs of the causes that the message names. */
  readonly named?: readonly string[] | undefined;
  /** The finding that explains it; absent when there is none. */
  readonly cause?: AlertCause | undefined;
  /** What caused the incident, while `cause` follows the stages of its repair. */
  readonly incidentCause?: Pick<AlertCause, "id" | "what" | "certainty"> | undefined;
}

export type AlertCause = Pick<Finding, "id" | "what" | "certainty" | "evidence" | "next" | "test">;

export interface PastAlert extends Pick<Alert, "kind" | "subject" | "severity" | "message" | "since"> {
  readonly until: number;
  readonly cause?: Pick<AlertCause, "what" | "certainty"> | undefined;
  /** The message names that cause. */
  readonly isCauseNamed?: true | undefined;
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
