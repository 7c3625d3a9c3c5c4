/**
 * The input for advice: a cluster at one instant, whether quorate built it or not. Any value may be unknown
 * (undefined), and an unknown value is never reported as a problem.
 */
import type { Reachable, ServiceFact, UnitFact } from "../../../adapters/host/host.ts";
import type { ListedMember, MemberStatus } from "../../../adapters/etcd/cluster.ts";
import type { BackupState } from "../../../data/backup/state.ts";
import type { Site } from "../../../platforms/site.ts";
import type { Unseen } from "../../observe/observation.ts";
import type { ClusterVerdict } from "../../observe/verdict.ts";
import type { CertificateCheck } from "../../../adapters/pki/authority.ts";
import type { SupervisorKind } from "../../../adapters/host/places/supervisor.ts";

export interface AdvisedCluster {
  /** Milliseconds since the epoch. */
  readonly now: number;
  readonly members: readonly AdvisedMember[];
  /** etcd's member list; undefined: no member returned it. */
  readonly listed: readonly AdvisedListing[] | undefined;
  /** Absent when the cluster file has no `backup`. */
  readonly backup?: Pick<BackupState, "overdue" | "problems"> | undefined;
  /** Absent for a cluster that is not adopted yet. */
  readonly verdict?: ClusterVerdict | undefined;
  /** Somebody else signs with the CA of clients, and etcd has said that authentication is off. */
  readonly isOpenToOutsideCa?: boolean | undefined;
  /** The valid certificates of flannel and Prometheus, by name, if etcd has said that authentication is off. */
  readonly keysWithFullAccess?: readonly string[] | undefined;
  /** By member: the name in its server certificate, if that is a user with rights and authentication is on. */
  readonly serverUsers?: Readonly<Record<string, string>> | undefined;
  /** By default, a cluster file of quorate's own units. */
  readonly site?: Site | undefined;
}

export interface AdvisedMember extends Partial<Pick<Reachable, "arch" | "machineId" | "clockSkew" | "moved">> {
  readonly name: string;
  /** "unknown": there is no client certificate for its API, or the member refuses to report its status. */
  readonly api: "serving" | "silent" | "unknown";
  /** Why the member does not answer, or does not report its status. */
  readonly silence?: string | undefined;
  /** No endpoint leads to it; `api` is then "unknown". */
  readonly unseen?: Unseen | undefined;
  /** Its ID in the member list, where its name may differ from the one there. */
  readonly memberId?: string | undefined;
  /** It is only an endpoint, of which no member is known. */
  readonly isEndpoint?: boolean | undefined;
  readonly status?: AdvisedStatus | undefined;
  /** Alarms of this member only, such as NOSPACE; "UNKNOWN" when it did not list them. */
  readonly alarms: readonly string[];
  /** Every flag in force, by name without dashes, whether set on the command line, by a variable or in a file. */
  readonly settings?: Readonly<Record<string, string>> | undefined;
  /** The member runs with the configuration of the cluster file; undefined: unknown, or there is no file. */
  readonly asAsked?: boolean | undefined;
  /** Why the host could not be observed. */
  readonly unreachable?: string | undefined;
  readonly trust?: AdvisedTrust | undefined;
  readonly unit?: AdvisedUnit | undefined;
  readonly files: readonly AdvisedFile[];
  readonly restore?: RestoreNeeds | undefined;
}

/** What a restore would find on a member's host. */
export interface RestoreNeeds {
  /** On the disk of its data. */
  readonly freeBytes: number | undefined;
  /** The number of members that share that disk; undefined unless they are local. */
  readonly localMembers: number | undefined;
  /** An address from which it dials a peer and that its next peer certificate lacks, and how to add it. */
  readonly unnamedSource: { readonly address: string; readonly next: string } | undefined;
}

/** IDs as etcd prints them; the member knows no leader if `leaderId` is "0". */
type AdvisedStatus = Pick<
  MemberStatus,
  | ("version" | "clusterId" | "memberId" | "leaderId" | "isLearner" | "raftIndex" | "raftAppliedIndex")
  | ("dbSize" | "dbSizeInUse" | "dbSizeQuota" | "errors")
> &
  Partial<Pick<MemberStatus, "downgradeTarget">>;

type AdvisedListing = Pick<ListedMember, "id" | "name" | "isLearner"> & { readonly started: boolean };

export interface AdvisedTrust extends Pick<CertificateCheck, "state" | "reasons"> {
  /** Days until the first of its certificates expires; negative: days since then. */
  readonly daysLeft: number | undefined;
}

type SystemdPart = Partial<Pick<UnitFact, "restart" | "type" | "user" | "openFiles">>;

export interface AdvisedUnit extends Pick<ServiceFact, "enabled" | "restarts" | "needsReload">, SystemdPart {
  readonly kind: SupervisorKind;
}

export interface AdvisedFile {
  readonly what: "data directory" | "private key";
  readonly path: string;
  /** Four octal digits. */
  readonly mode: string;
}
