/**
 * All that was collected about a cluster, as plain JSON, so that it can be saved and judged elsewhere. Types only.
 * Every part is optional, and a missing part is unknown. Times are milliseconds since the epoch, and IDs are lower-case
 * hex. It holds no value of a key, no private key and no password.
 */
import type { MemberList } from "../../../cluster-file/member-list.ts";
import type { Remedy, Sudo } from "../../../base/errors/remedy.ts";
import type { ConfigFile, Issuer, Origin } from "../../../platforms/site.ts";
import type { TriedEdits } from "../../observe/settings/edits/tried.ts";
import type { ClusterVerdict } from "../../observe/verdict.ts";
import type { Wreck } from "../../triage/wreck.ts";
import type {
  ApiEvidence,
  CertificateEvidence,
  ListedEvidence,
  MetricsEvidence,
  ServedEvidence,
  UsageEvidence,
} from "./api-evidence.ts";
import type { DataEvidence } from "./data-evidence.ts";
import type { HostEvidence } from "./host-evidence.ts";
import type {
  ComparedEvidence,
  InstallationEvidence,
  LoginEvidence,
  ServiceEvidence,
} from "./installation-evidence.ts";
import type { ClientLogEvidence, LogEvidence } from "./log-evidence.ts";
import type { UnsafeData } from "../../../cluster-file/unsafe-data.ts";
import type { RequestedStop } from "../../observe/requested-stop.ts";

export interface ClusterEvidence {
  /** When the collection ended. */
  readonly at: number;
  /** The cluster's name in messages; absent when only files were read. */
  readonly cluster?: string | undefined;
  readonly access: Access;
  readonly sources: readonly SourceReport[];
  /** Absent when no member was asked, and in the bundles of releases that did not record it. */
  readonly login?: LoginEvidence | undefined;
  /** What `status` says. No judge reads its causes. */
  readonly verdict?: ClusterVerdict | undefined;
  /** The newest member list that any member returned. */
  readonly listed?: readonly ListedEvidence[] | undefined;
  /** The list with which members that were found are repaired, unless it is a member's answer. */
  readonly memberList?: MemberList | undefined;
  readonly members: readonly MemberEvidence[];
  /** The members' states as the survey for a repair has found them. It reads more than an examination. */
  readonly surveyed?: Wreck | undefined;
  /** Why the plan of the repair that the rest of the evidence calls for is refused. */
  readonly refusal?: RefusalEvidence | undefined;
  /** The members whose hosts have the record of a restore or a recovery that has begun. undo: of its undoing. */
  readonly unfinished?: Readonly<Partial<Record<"restore" | "recovery" | "undo", readonly string[]>>> | undefined;
  /** The voters without whose hosts an unfinished recovery is refused, unless the operator says that they are gone. */
  readonly awaitedVoters?: readonly string[] | undefined;
  /** What is wrong with the clients that the cluster file lists; absent when they were not asked. */
  readonly listedClients?: readonly ListedClientEvidence[] | undefined;
  readonly usage?: UsageEvidence | undefined;
  readonly statefulSet?: StatefulSetEvidence | undefined;
  /** The variable with which a start script replaces the data by a snapshot of its own when it sees no quorum. */
  readonly restoresAtStart?: string | undefined;
  /** The newest one of a cluster without a cluster file, in the locations of this run or in this machine's note. */
  readonly lastBackup?: BackupEvidence | undefined;
  /** The sample was ended early, since nothing in it was suspicious. */
  readonly wasCalm?: boolean | undefined;
  /** The names of keys are not the real ones, so no command may contain one. */
  readonly areKeysMasked?: boolean | undefined;
  /** It is sought only for members on machines that have no backup of their own, and serve no key. */
  readonly namesakeBackup?: NamesakeBackup | undefined;
}

/** One problem of a listed client, as `status` reports it. */
export interface ListedClientEvidence {
  readonly client: string;
  readonly code: string;
  readonly message: string;
  /** The edits that the operator has to make on its host. */
  readonly edits: readonly string[];
  readonly next: string;
  /** Only those of the kind "by-hand". Without them, `next` has the advice. */
  readonly remedies?: readonly Remedy[] | undefined;
}

export interface BackupEvidence {
  readonly at: number;
  readonly revision: number;
  readonly clusterId?: string | undefined;
  /** The size of its snapshot. */
  readonly bytes?: number | undefined;
  /** It is in none of the locations of this run. Advised commands name its own, and no job of this run reads it. */
  readonly isElsewhere?: true | undefined;
  /** Why the members' data does not continue it, as a clause. Absent also when they were not compared. */
  readonly notContinued?: string | undefined;
}

export interface RefusalEvidence {
  /** The `kind` of the repair. */
  readonly repair: string;
  readonly code: string;
  readonly message: string;
  /** What removes the obstacle, as a clause. */
  readonly next: string;
  /** No backup was found, and nothing shows where one is. */
  readonly foundNoBackup?: true | undefined;
  /** The plan has supposed that the hosts which were not reached are gone. Other repairs may still work. */
  readonly isIfGone?: true | undefined;
}

/** What creates the members' pods. */
export interface StatefulSetEvidence {
  readonly name: string;
  readonly namespace: string;
  readonly replicas: number;
  readonly firstOrdinal: number;
  /** Its last warning that it could not create a pod. */
  readonly refusal?: string | undefined;
}

/** What the operator has, and so which commands may be advised. */
export interface Access {
  /** cluster-file: every verb works. connection: those that need no hosts. files: only verbs on files. */
  readonly kind: "cluster-file" | "connection" | "files";
  /** `rebuild`, `recover` and `restore` work although there is no cluster file. */
  readonly canRepair?: boolean | undefined;
  /** The operator or controller that owns the pods: KIND/NAME. */
  readonly owner?: string | undefined;
  /** What a command of quorate must repeat to reach the cluster: "", or flags that begin with a space. */
  readonly flags: string;
  /** The same for the backup locations, keys, and files with passwords. */
  readonly vaultFlags?: string | undefined;
  /** The same for etcdctl; absent when no endpoint is known. */
  readonly etcdctlFlags?: string | undefined;
  /** The same for kubectl, where `flags` names a file. */
  readonly kubectlFlags?: string | undefined;
  /** The ID of the platform, where it was not recognized but known, as from a cluster file. */
  readonly platform?: string | undefined;
  readonly issuer?: Issuer | undefined;
  readonly sudo?: Sudo | undefined;
}

/** A backup on the operator's machine of a cluster whose members had the same names. It may be another cluster's. */
export interface NamesakeBackup {
  readonly name: string;
  /** The directory that has it. */
  readonly vault: string;
  /** Milliseconds since the epoch. */
  readonly at: number;
  readonly members: readonly { readonly name: string; readonly peerUrls: readonly string[] }[];
}

/** One source that was read, or could not be. */
export interface SourceReport {
  readonly kind: "api" | "metrics" | "certificates" | "hashes" | "usage" | "log" | "data" | "host" | "backups";
  /** A member, an endpoint or a file; absent when the report is about all members. */
  readonly of?: string | undefined;
  /** skipped: the operator gave no way to it, or reading it would have burdened the cluster. */
  readonly state: "read" | "failed" | "skipped";
  /** A clause that says why it was not read, or not whole. */
  readonly why?: string | undefined;
  /** Set for a log that is a client's, and not etcd's. */
  readonly client?: ClientLogEvidence | undefined;
}

export interface MemberEvidence {
  /** Unique. From the cluster file, the member list or the log; otherwise the ID, the endpoint or the file. */
  readonly name: string;
  readonly id?: string | undefined;
  readonly clusterId?: string | undefined;
  readonly version?: string | undefined;
  /**
   * The flags that it runs with, or was last started with, by name without dashes, such as "election-timeout". From its
   * process, its unit, the cluster file or its log. A missing flag is unknown, unless `hasAllSettings`.
   */
  readonly settings?: Readonly<Record<string, string>> | undefined;
  readonly hasAllSettings?: boolean | undefined;
  /** Flags on its command line whose variables are set too, to the same values. */
  readonly repeatedFlags?: readonly string[] | undefined;
  /** The mistakes in its owner's files, and the edits that were tried on them. Absent when there are none, or no files. */
  readonly triedEdits?: TriedEdits | undefined;
  /** Of the program or the image that its next start runs. */
  readonly nextVersion?: string | undefined;
  readonly configFile?: ConfigFile | undefined;
  readonly unsafeData?: UnsafeData | undefined;
  readonly api?: ApiEvidence | undefined;
  /** How it was lost after it had given its status, as a clause. The verdict and `api` do not show that. */
  readonly lost?: string | undefined;
  readonly metrics?: MetricsEvidence | undefined;
  readonly served?: ServedEvidence | undefined;
  readonly log?: LogEvidence | undefined;
  readonly data?: DataEvidence | undefined;
  readonly host?: HostEvidence | undefined;
  /** Its pod or container, as their runtime has it. It wins over the origin in its log. */
  readonly origin?: Origin | undefined;
  /** From the cluster file. */
  readonly service?: ServiceEvidence | undefined;
  readonly installation?: InstallationEvidence | undefined;
  readonly compared?: ComparedEvidence | undefined;
  /** It is down because of `quorate stop MEMBER`. */
  readonly stop?: RequestedStop | undefined;
  /** The member list has it, and neither the cluster file nor an endpoint does. */
  readonly isUnexpected?: boolean | undefined;
  /** Unless it serves: those of quorate's CAs that may have issued its certificate. */
  readonly issuers?: readonly CertificateEvidence[] | undefined;
  /** It is listed and has never joined, but something answers at its peer URL. */
  readonly peerPortAnswers?: boolean | undefined;
  /** Why quorate's last TLS handshake with its peer port failed. */
  readonly peerTlsError?: string | undefined;
}
