/** What the server and the page exchange. Types only. Times are milliseconds since the epoch. */
import type { ClusterState, Examination, History, RunKind, RunRow, RunView } from "../monitor/state.ts";

export type * from "../../render/chart-data.ts";
export type * from "../monitor/state.ts";

/** A viewer reads. An operator also starts runs, and reads the audit trail, logs and names of keys. */
export type Role = "operator" | "viewer";

export interface User {
  readonly name: string;
  readonly role: Role;
}

export interface FleetRow extends Pick<ClusterState, "id" | "health" | "leader" | "quorum" | "alarms"> {
  readonly alerts: number;
  readonly versions: readonly string[];
  readonly drifted: boolean | undefined;
  readonly withoutHosts?: true | undefined;
  readonly provenBackupAt: number | undefined;
}

/** One server-sent event. It has only the parts that changed since the last one. null: there is no such thing. */
export interface Update {
  readonly now: number;
  readonly user?: User;
  readonly fleet?: readonly FleetRow[];
  readonly cluster?: ClusterState | null;
  readonly history?: History | null;
  /** Only for an operator. */
  readonly examination?: Examination | null;
  readonly run?: RunView | null;
}

/** The body of POST /api/clusters/ID/KIND, after POST /api/clusters/ID/KIND/plan has given `Prepared`. */
export interface RunConsent {
  readonly digest: string;
  /** The cluster's name, as the operator has typed it. */
  readonly name: string;
  /** The operator has seen `Prepared.loses`. */
  readonly acceptsLoss?: boolean | undefined;
  /** The operator has seen `Prepared.disablesAuth`. */
  readonly acceptsNoAuth?: boolean | undefined;
}

/** The body of POST /api/clusters/ID/healing/pause. That and /healing/resume answer with the `HealingState`. */
export interface PauseRequest {
  /** Such as "2h". Absent: until it is resumed. */
  readonly duration?: string | undefined;
}

export interface Refusal {
  readonly code: string;
  readonly message: string;
  readonly next: string;
}

export interface AuditEntry {
  /** ISO 8601. */
  readonly at: string;
  /** Absent: the caller was not signed in. */
  readonly user?: string | undefined;
  /** The address of the connection. */
  readonly from: string;
  /** Method and path. */
  readonly call: string;
  /** Digest of the plan that the operator agreed to. */
  readonly plan?: string | undefined;
  /** "ok", an error code, "requested" before a run, or "started RUN". */
  readonly result: string;
}

/** What a person has done or tried. `read` is a refused read, and `other` any other refused call. */
export type ActionKind = RunKind | "sign-in" | "sign-out" | "examine" | "pause" | "resume" | "read" | "other";

export interface AuditAction extends Pick<AuditEntry, "at" | "user" | "from" | "call"> {
  /** Its number in the trail, from 1. */
  readonly line: number;
  readonly kind: ActionKind;
  readonly cluster?: string | undefined;
  /** requested: no answer is recorded. started: the journal of its run cannot be read. */
  readonly outcome: RunRow["outcome"] | "refused" | "requested" | "started";
  /** Why it was refused: an error code or an HTTP status. */
  readonly refusal?: string | undefined;
  readonly run?: string | undefined;
}

export interface AuditActions extends Pick<AuditView, "breaks"> {
  /** Newest first. */
  readonly actions: readonly AuditAction[];
  /** There are earlier ones: ask with `before`, and the `line` of the last. */
  readonly hasEarlier: boolean;
}

export interface AuditView {
  /** The newest entries, newest first. */
  readonly entries: readonly AuditEntry[];
  /** Numbers of the lines that do not follow the line before them. */
  readonly breaks: readonly number[];
}
