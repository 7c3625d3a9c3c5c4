/** All that is needed to talk to a cluster: endpoints and a login. */
import { adviceWord } from "../base/errors/advice.ts";
import type { BackupSpec } from "./backup-spec.ts";
import type { HealSpec } from "./heal.ts";
import type { Login } from "./login.ts";
import type { Machines, MemberAddresses } from "./machines.ts";
import type { MaintenanceSpec } from "./maintenance.ts";
import type { MemberList } from "./member-list.ts";
import type { ReleaseSpec } from "./release-spec.ts";
import type { Spec } from "./spec.ts";
import type { Workload, WorkloadRequest } from "./workload.ts";
import type { Invocation } from "../base/errors/advised-command.ts";

export type { Login };

/**
 * A `Spec` is one by its shape, so a changed copy of a spec never has stale endpoints. `connectionTo` makes one without
 * a cluster file.
 */
export interface Connection extends Invocation {
  /** The cluster's name in messages and backups. */
  readonly name: string;
  /** A connection file with endpoints has given the name. */
  readonly isNamed?: boolean | undefined;
  readonly members: readonly MemberEndpoint[];
  /** The ID of the platform that runs the members, where that is known and is not quorate itself. */
  readonly platform?: string | undefined;
  /** The member that was found on this machine, as `--here` names it. */
  readonly here?: string | undefined;
  /** The members' machines or containers are at hand, so `rebuild`, `recover` and `restore` need no cluster file. */
  readonly canRepair?: boolean | undefined;
  /** For members that were found in containers or pods. Their URLs are reached through these. */
  readonly workload?: Workload | undefined;
  /** For members that were found on hosts, or on this machine for a repair. Their URLs are reached through these. */
  readonly machines?: Machines | undefined;
  /** The cluster's members besides those of `workload` or `machines`. Only their API is reached. */
  readonly others?: readonly MemberAddresses[] | undefined;
  /** For members that were found: the list from which their peer URLs and `others` are taken, with its source. */
  readonly memberList?: MemberList | undefined;
  /** What a connection file names in place of endpoints, and its `name`. There are no members until it is found. */
  readonly sought?: (WorkloadRequest & { readonly name?: string | undefined }) | undefined;
  /** Members that are to leave the cluster, and may still serve. */
  readonly former?: readonly MemberEndpoint[];
  /** Absent: no client certificate, and the system's CAs. A spec has none: its login is in the operator's records. */
  readonly login?: Login | undefined;
  readonly timeouts?: ConnectionTimeouts | undefined;
  /** As etcd's `--listen-metrics-urls`. Absent: the client ports serve the metrics. */
  readonly metricsUrls?: readonly string[] | undefined;
  /** etcdctl's `--cluster`: a health check asks every member, not only the endpoints. Other work always does. */
  readonly everyMember?: boolean | undefined;
  /** These four are known only from a file, and `maintenance` only from a cluster file. */
  readonly backup?: BackupSpec | undefined;
  readonly maintenance?: MaintenanceSpec | undefined;
  readonly release?: ReleaseSpec | undefined;
  readonly heal?: HealSpec | undefined;
  /** Absolute path of the file that the connection is from, if any. */
  readonly file?: string | undefined;
  /** Absolute folder for records that a connection file names. Absent: the user's state folder, by cluster ID. */
  readonly records?: string | undefined;
}

/** etcdctl's `--dial-timeout`, `--command-timeout`, `--keepalive-time` and `--keepalive-timeout`. */
export interface ConnectionTimeouts {
  readonly dialMs?: number | undefined;
  /** For short requests, such as a status. Transfers and defragmentation have limits of their own. */
  readonly commandMs?: number | undefined;
  readonly keepaliveMs?: number | undefined;
  readonly keepaliveAnswerMs?: number | undefined;
}

/** Where one member is asked. */
export interface MemberEndpoint {
  /** Unique in its connection. Without a cluster file it is HOST:PORT, not the name that etcd has for the member. */
  readonly name: string;
  readonly client: { readonly url: string };
  /** Known only from a cluster file. */
  readonly peer?: { readonly url: string };
  /** The ID (hex) with which the member has answered at its URL; absent when it was not identified by it. */
  readonly memberId?: string;
}

const isSpec = (connection: Connection): connection is Spec => "stateDir" in connection;

/** For work that can say more with a cluster file. @returns undefined when the connection is not from one */
export const specBehind = (connection: Connection): Spec | undefined => (isSpec(connection) ? connection : undefined);

/** Whether every verb works. The spec of members that were found is only for their repairs. */
export const hasClusterFile = (connection: Connection): boolean =>
  isSpec(connection) && (connection.workload ?? connection.machines) === undefined;

/** Whether the members can be asked only with a client certificate from the operator's records. */
export const needsRecordedClient = (connection: Connection): boolean => specBehind(connection)?.tls !== undefined;

/** The words of a connection as JSON and bundles have them: "", or flags that begin with a space. */
export const connectionFlags = ({ words = [] }: Pick<Connection, "words">): string =>
  words.map((word) => ` ${adviceWord(word)}`).join("");
