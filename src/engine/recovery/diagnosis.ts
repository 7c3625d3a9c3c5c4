/** Which case of trouble a cluster is in, and what planning needs to know about it. */
import type { LogPlace } from "../../adapters/etcd/wal/raft-log.ts";
import type { ErrorCode } from "../../base/errors/errors.ts";
import type { Instructions } from "../../base/errors/remedy.ts";
import type { Coordination } from "../../data/coordination/coordination.ts";
import type { Mending } from "../../data/salvage/mending.ts";
import type { SalvageOrder } from "../../data/salvage/order.ts";
import type { EnabledAuth } from "../../data/salvage/order.ts";
import type { UserDifference } from "../../data/salvage/user-differences.ts";
import type { Continuation } from "../copies/continuation.ts";
import { losesWrites } from "../copies/judge-copies.ts";
import type { SetAside } from "../copies/set-aside.ts";
import type { RecoveryRecord } from "../observe/recovery-record.ts";
import type { RestoreFolder } from "../observe/restore-folders.ts";
import type { Wreck } from "../triage/wreck.ts";
import { configOf, versionOf, type Situation } from "./situation.ts";
import type { Survivor } from "./survivor.ts";

export interface Diagnosed {
  readonly diagnosis: Diagnosis;
  /** Empty when the case is clear without them. */
  readonly survivors: readonly Survivor[];
}

export interface Diagnosis {
  /**
   * unfinished: an earlier recovery is continued. stopped: members with sound data only need a start. old-members:
   * members from before a recovery are back. damaged-member: one member is rebuilt from the others. member-list: the
   * members are not those of the cluster file. data-denied: the data belongs to another user than etcd's. unclear:
   * nothing may be done.
   */
  readonly case:
    | "healthy"
    | "quorum-lost"
    | "unfinished"
    | "stopped"
    | "old-members"
    | "damaged-member"
    | "member-list"
    | "data-denied"
    | "unclear";
  /** The finding and its remedy, in sentences. */
  readonly summary: string;
  /** The members to start, stop, rebuild or remove. */
  readonly members: readonly string[];
  /** By member to start: what its unit starts. */
  readonly units?: Readonly<Record<string, Record<"config" | "version", string | undefined>>>;
  /** By member whose data is denied: the user that runs etcd, as UID or UID:GID. */
  readonly users?: Readonly<Record<string, string>>;
  /** The members' states, from which the case was chosen; absent when the case is clear without their files. */
  readonly wreck?: Wreck;
  readonly objections?: readonly Objection[];
  readonly choice?: Choice;
  /** What a choice that may lose writes does about leaders, locks and leases; "unread" when they were not read. */
  readonly coordination?: Coordination | "unread" | undefined;
  /** Why they are unread: the database stays on its host. It has leases, and no key of Patroni. */
  readonly hasUnlistedLeases?: true | undefined;
  /** The changes of users that the survivor has missed, and gets from the records. */
  readonly userDifferences?: readonly UserDifference[] | undefined;
  /** The survivor has missed the enabling of authentication. `userDifferences` then has every change of its users. */
  readonly enabledAuth?: EnabledAuth | undefined;
  /** The record that is begun or continued. */
  readonly record?: RecoveryRecord;
  /** In place of `record`: the one that ends a recovery which is no longer needed. */
  readonly withdrawn?: RecoveryRecord;
  /** The survivor's data folders, and where their new and old content lie during the exchange. */
  readonly folders?: readonly RestoreFolder[];
  /** What is only in the data of other members, which the repair moves aside. */
  readonly setAside?: readonly SetAside[];
  /** An earlier release has begun the recovery behind the fence: plan again in a world opened with `behindFence`. */
  readonly needsFence?: true;
  /** The cluster has a quorum, and a rehearsal supposes its loss. A plan for this is never applied. */
  readonly isSupposed?: true;
}

/** A reason to refuse. */
export interface Objection extends Partial<Omit<Instructions, "next">> {
  readonly code: ErrorCode;
  readonly member: string | undefined;
  readonly message: string;
  readonly next?: string;
  /** It may end by itself within seconds. */
  readonly passing?: true;
}

export interface Choice {
  readonly survivor: string;
  readonly why: string;
  readonly loss: Continuation;
  /** Clients may have seen writes that the new data lacks. */
  readonly setsBack?: boolean;
  /** No other member is to join it. */
  readonly staysAlone?: boolean;
  readonly saved?: Situation["saved"];
  /** The last entry of its log, which must be the same when the log is changed. */
  readonly lastTerm: bigint;
  readonly lastIndex: bigint;
  readonly lastEntryAt?: LogPlace | undefined;
  /** IDs of the members that it knows besides itself. */
  readonly removes: readonly string[];
  readonly source: Source;
}

/** The survivor's files from which the new data is made. */
export interface Source extends Pick<SalvageOrder, "memberId" | "database" | "snapshot" | "replaysV2"> {
  /** Only for a database that has lost pages. */
  readonly mending?: Mending | undefined;
  /** The v2 store is in the snapshot and the log, and a part of these is lost. */
  readonly mayLackV2: boolean;
  readonly hasSoundLog: boolean;
  /** The survey has found nothing that keeps etcd from starting on its files. */
  readonly isUndamaged?: boolean;
}

export const unclear = (summary: string, ...objections: Objection[]): Diagnosis => ({
  case: "unclear",
  summary,
  members: [],
  objections,
});

export const stoppedMembers = (situation: Situation, members: readonly string[]): Diagnosis => ({
  case: "stopped",
  summary: `No damage was found in the data of ${members.join(", ")}, where etcd does not run. It can be started as it is.`,
  members,
  units: Object.fromEntries(
    members.map((name) => [name, { config: configOf(situation, name), version: versionOf(situation, name) }]),
  ),
});

export function mayLoseWrites({ case: kind, setAside, withdrawn }: Diagnosis): boolean {
  const givesUpSurvivor = (withdrawn?.removes.length ?? 0) > 0;
  return kind === "quorum-lost" || kind === "old-members" || losesWrites(setAside) || givesUpSurvivor;
}
