/** The state of a cluster. Types only, so that browser code can use them. */
import type { Instructions } from "../../base/errors/remedy.ts";

/** What `next` was made of. A verdict that an earlier release has saved has only `next`. */
type MadeOf = Partial<Omit<Instructions, "next">>;

/** Plain JSON. The texts may contain text from hosts. */
export interface ClusterVerdict extends MadeOf {
  /** down: there is evidence that no member commits. unknown: quorate cannot ask enough to tell. */
  readonly state: "healthy" | "degraded" | "down" | "unknown";
  /** The state is unknown since members do not respond. They serve no client here, and may serve those elsewhere. */
  readonly unreachable?: true;
  /** A clause without a full stop, such as "no quorum: 1 of 3 voters answers, 2 are needed". */
  readonly summary: string;
  /** Empty when the cluster is healthy, and when the cause is not known. */
  readonly causes: readonly Cause[];
  /** Absent when the cluster is healthy. */
  readonly next?: string | undefined;
  /** Absent when the state of a voter is unknown. */
  readonly quorum?: VerdictQuorum | undefined;
  /** The members of the cluster file, then the unexpected ones. Without a file: etcd's, then endpoints of none. */
  readonly members: readonly MemberVerdict[];
  /** The last run from this machine, if it began within a day and its journal has no end. It may still be running. */
  readonly unfinishedRun?: UnfinishedRun | undefined;
}

export interface UnfinishedRun {
  /** Its name, for `quorate log`. */
  readonly run: string;
  readonly command: string;
}

/** Why members do not serve, or cannot be asked. Plain JSON; the texts may contain text from hosts. */
export interface Cause extends MadeOf {
  /** Such as "ca-expired". docs/reference/causes.md lists them. */
  readonly id: string;
  /** The members that it affects. */
  readonly members: readonly string[];
  /** A clause without a full stop, such as "the CA expired on 2026-03-01 12:00 UTC". */
  readonly what: string;
  /** The errors and log lines that show it, each with its origin. */
  readonly evidence: readonly string[];
  /** A step that works in this state. */
  readonly next: string;
  /** It only keeps quorate from asking these members, which may serve all other clients. */
  readonly onlyQuorate?: true;
}

export interface VerdictQuorum {
  readonly voters: number;
  readonly needed: number;
  /** Voters that report their status, with or without a leader. */
  readonly answering: number;
  /** Voters that answer a linearizable read, and commit a proposal. */
  readonly live: number;
  /** `live - needed`, but negative only when no voter does that. */
  readonly spare: number;
}

export interface MemberVerdict {
  readonly name: string;
  /** Absent when no member returned the member list. */
  readonly voter?: boolean | undefined;
  /** read-only: an alarm stops all writes. failing: it reports its status, but fails a read or a proposal. */
  readonly state: "healthy" | "read-only" | "failing" | "silent" | "unknown";
  /** Why it is not healthy, or why that is unknown. */
  readonly why?: string | undefined;
  /**
   * Only without a cluster file: no endpoint leads to it, so its state is unknown. connected: another member reports a
   * connection to it.
   */
  readonly unseen?: "connected" | "unconfirmed" | undefined;
}
