/** What a plan is made from: a survey, and the choices of the operator. Types only. */
import type { Formed } from "../../../adapters/records/ledger.ts";
import type { CaChange } from "../../../adapters/records/shared/shared-records.ts";
import type { Connection } from "../../../cluster-file/connection.ts";
import type { Spec } from "../../../cluster-file/spec.ts";
import type { UserAddition } from "../../../cluster-file/user-addition.ts";
import type { LaterAuth, NewData } from "../../../data/salvage/order.ts";
import type { Diagnosis } from "../../../engine/recovery/diagnosis.ts";
import type { HashComparison } from "../../../engine/observe/hashes.ts";
import type { Observation } from "../../../engine/observe/observation.ts";
import type { KnownClient } from "../../../engine/plan/clients/client-problems.ts";
import type { ClientChoices } from "../../../engine/plan/clients/scene.ts";
import type { TlsOutlook } from "../../../engine/plan/connections/simulate.ts";
import type { Problem } from "../../../engine/plan/plan.ts";
import type { PlanRequest } from "../../../engine/plan/request.ts";
import type { Restoration } from "../../../engine/plan/restoration.ts";
import type { Upkeep } from "../../../engine/plan/upkeep.ts";
import type { UpgradePath } from "./upgrade-path.ts";
import type { UnresolvedNames } from "../../../engine/plan/hazards/names.ts";

export interface Survey<C extends Connection = Spec> {
  /**
   * The cluster file's spec, with the former members and places of the operator's records. Without a cluster file it is
   * only the `Connection`, with the voters that serve.
   */
  readonly spec: C;
  readonly observation: Observation;
  readonly version: string;
  /** Where the version comes from, in words. */
  readonly versionSource: string;
  /** Versions whose releases were looked for on the hosts. */
  readonly versions: readonly string[];
  /** The versions on the upgrade path, the target last. */
  readonly hops: readonly string[];
  readonly formed: Formed | undefined;
  /** The version that the members ran last, by their units or the operator's records. */
  readonly from: string | undefined;
  /** Labels of the snapshots saved within the last hour. */
  readonly saved: readonly string[];
  readonly warnings: readonly string[];
  /** Says that quorate has no digest of its own for the version that it has chosen. */
  readonly unpinned?: string | undefined;
  /** Warnings about the upgrade path. */
  readonly pathWarnings: readonly Problem[];
  /** Why there is no upgrade path to the version; undefined when there is one. */
  readonly blocked: UpgradePath["blocked"];
  /** Another machine's change of the CA, which this machine's records lack. */
  readonly caChange?: CaChange | undefined;
  /** The clients that exports were made for. */
  readonly clients?: readonly KnownClient[] | undefined;
  /** The users of listed clients that `spec` has, and that the cluster file gets when a plan for it is applied. */
  readonly addedUsers?: readonly UserAddition[] | undefined;
  /** The users that quorate has created in etcd, and has not removed. */
  readonly createdUsers?: readonly string[] | undefined;
  /** Refuses settings with which etcd would not let quorate in any more. */
  readonly lockout?: readonly Problem[] | undefined;
  /** Notices of edits of the cluster file for which a plan has no step. */
  readonly deferredEdits?: readonly Problem[] | undefined;
  /** What is to be restored, for that goal. */
  readonly restoration?: Restoration | undefined;
  /** The case, for a recovery. */
  readonly diagnosis?: Diagnosis | undefined;
  /** What a restore or a recovery has made to replace the data. */
  readonly newData?: NewData | undefined;
  /** For a recovery whose survivor may have missed the enabling of authentication. */
  readonly laterAuth?: LaterAuth | undefined;
  /** Result of the database survey, for goals that maintain the database. */
  readonly upkeep?: Upkeep | undefined;
  /** For a rebuild: the hashes of the other members that serve. */
  readonly ofOthers?: HashComparison | undefined;
  /** The hashes of the voters that a new member may copy; absent unless one is to be added. */
  readonly sources?: HashComparison | undefined;
  /** The names of members that do not resolve on some hosts; absent unless a step needs one. */
  readonly unresolved?: UnresolvedNames | undefined;
  /** The certificates that a plan would install; absent where quorate installs none. */
  readonly outlook?: TlsOutlook | undefined;
  /** The members are about to be adopted. */
  readonly adopts?: true;
  /** Members to remove that the operator's journals show as earlier members. */
  readonly past?: readonly string[];
}

type Choices =
  | ("goal" | "moveAside" | "replaceData" | "downtime" | "versionGiven" | "dropOldCa" | "closePlaintext" | "only")
  | ("fault" | "oneWay")
  // Pass the same suffix when planning again.
  | "suffix";

/** What the operator requests and allows. */
export interface PlanOptions extends Partial<Pick<PlanRequest, Choices>>, ClientChoices {
  /** Unexpected members that are to be removed: as `quorate status` names them, or their IDs in hex. */
  readonly remove?: readonly string[];
}
