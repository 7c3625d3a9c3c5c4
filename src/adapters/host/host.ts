/**
 * A Linux machine that a member runs on. It can be observed in one round trip, changed by actions, and locked. Real
 * hosts are ssh-host (the operator's OpenSSH, one shared shell) and local-host; tests use a fake. All pass the same
 * contract tests. A host runs calls in the order in which they were sent, since the steps of a stage do not wait for
 * each other. A shell keeps that order by itself, and a container's host adds it for the starts and stops of its
 * runtime.
 */
import type { QuorateError } from "../../base/errors/errors.ts";
import type { MachinePlace } from "../../cluster-file/place.ts";
import type { ServiceSpec } from "../../cluster-file/spec.ts";
import type { DataDirectory, Firewall, HostAction, RecordContent, Route } from "./action.ts";
import type { BesideData, DataAge, StopEffect } from "./in-place.ts";
import type { NodeFact } from "./node.ts";
import type { DataUser, EtcdStart, OwnStart, ProcessFact, UnitFact } from "./process-facts.ts";

export type { PemFile } from "./certificates/actions.ts";
export type { FoundFile, NodePrograms } from "./kubeadm/actions.ts";
export type { DataDirectory, Firewall, HostAction, RecordContent, Route };
export type * from "./places/container/container.ts";
export type * from "./clients/actions.ts";
export type * from "./examine/examination.ts";
export type * from "./faults/actions.ts";
export type * from "./in-place.ts";
export type * from "./node.ts";
export type * from "./process-facts.ts";

export interface Host {
  readonly name: string;
  /** Observe everything that the question names, in one round trip. Never changes anything. */
  observe(question: HostQuestion): Promise<HostObservation>;
  /** Run actions in order, up to the first failure. All but "append" are idempotent. @throws QuorateError E_HOST_* */
  act(actions: readonly HostAction[], progress?: (bytesSent: number) => void): Promise<void>;
  /**
   * Take the cluster's lock on this host. The lock belongs to this connection: when quorate dies, the lock is released.
   * `steal` ends the session of the holder first, so that the holder can change nothing more.
   */
  lock(holder: LockHolder, steal?: boolean): Promise<LockHolder | undefined>;
  unlock(): Promise<void>;
  /** Number of round trips to the host so far, for benchmarks and tests. */
  readonly roundTrips: number;
  /** Whether sudo records what quorate sends (`log_input`). It costs a round trip unless the host was observed. */
  logsInput?(): Promise<boolean>;
  /** Whether it has let quorate log in. Such a host may be slow, but it is not down. */
  hasAnswered?(): boolean;
  /** Nobody waits for its answers any more, so `close` does not wait either. */
  abandon?(): void;
  close(): Promise<void>;
}

/** The run that holds the lock. `lock` returns another run that holds it, or undefined when this run has the lock. */
export interface LockHolder {
  readonly operator: string;
  readonly machine: string;
  readonly pid: number;
  readonly command: string;
  /** ISO 8601. */
  readonly since: string;
  readonly run: string;
}

/** What to observe. Paths are absolute. */
/** The member's process with its unit, ports and the `stats`; or its data directory. */
export type HostPart = "process" | "data";

export interface HostQuestion {
  /** Only the texts, the marker and these parts need to be read. The other fields of the answer then mean nothing. */
  readonly only?: readonly HostPart[] | undefined;
  readonly service: {
    readonly kind: ServiceSpec["kind"];
    readonly unit: string;
    readonly unitPath: string;
    /** For a member that was found. */
    readonly place?: MachinePlace | undefined;
  };
  readonly user: string;
  /** Group that the user's programs run with, besides the user's own groups. */
  readonly group?: string;
  /** Text files whose content is returned (at most 256 KiB each); never keys. */
  readonly texts: readonly string[];
  /** Paths whose kind, mode, owner and size are returned. */
  readonly stats: readonly string[];
  /** Further paths whose disks are returned, besides those of `stats`, the data, the releases and `state`. */
  readonly disks?: readonly string[];
  /** Files whose SHA-256 is returned, such as keys; their content stays on the host. */
  readonly digests: readonly string[];
  /** Release folders: each holds binaries and a `manifest` of their sizes, times and digests. */
  readonly releases: readonly string[];
  /** The folder of the release folders. All releases in it are returned, and the units and processes that use them. */
  readonly binaries?: string;
  readonly data: string;
  /** As `dataEntries` of a member's paths. */
  readonly dataEntries?: readonly string[] | undefined;
  readonly noteDirectories?: readonly string[] | undefined;
  readonly wal: string | undefined;
  /** Folders whose earlier content may have been moved aside, to a path beside them; only `data` by default. */
  readonly folders?: readonly string[];
  /** quorate's own folder on the host. */
  readonly state: string;
  /** TCP ports whose listeners are returned. */
  readonly ports: readonly number[];
  /** Name of a program. All its running processes and their systemd units are returned, whatever started them. */
  readonly program?: string;
  /** Return the service's log even when nothing is wrong with the process. */
  readonly log?: boolean;
  /** Return the lines of the service's log that are about its Raft streams. */
  readonly streams?: boolean;
  /** PEM files whose certificates are returned; other content, such as keys, stays on the host. */
  readonly certificates?: readonly string[];
  /** A binary of etcd whose version is returned. It is run as this user, with `--version` alone. */
  readonly binary?: { readonly path: string; readonly user: string };
  /** Directories whose content is described. For the digests, the host reads all their files. */
  readonly contents?: { readonly paths: readonly string[]; readonly withDigests?: boolean };
}

export interface DirectoryContent {
  /** At most 200. */
  readonly names: readonly string[];
  /** Of the files in it and in its subdirectories. */
  readonly bytes: number;
  /** Equal for directories with the same files of etcd; absent when it was not asked for, or a file cannot be read. */
  readonly digest?: string;
}

/** Path of the member marker. It is defined here because every observation of a host reads the marker. */
export const markerPath = (state: string): string => `${state}/member.json`;

export interface Reachable {
  readonly reach: "reachable";
  /** As GOARCH spells it: amd64, arm64, ppc64le, s390x; otherwise the output of `uname -m`. */
  readonly arch: string;
  /** /etc/machine-id and the ID of this boot, since copies of one image share the former; "" without a machine ID. */
  readonly machineId: string;
  /** systemd's version number; undefined when PID 1 is something else. */
  readonly systemd: number | undefined;
  /** Present where user.max_user_namespaces is 0. */
  readonly lacksUserNamespaces?: true;
  /** True when actions run as root. */
  readonly root: boolean;
  readonly openssl: boolean;
  /** Set when sudo records what quorate sends to the host (`log_input`). */
  readonly logsInput?: true;
  /**
   * Host clock minus operator clock, in milliseconds: the smallest difference that fits the time of the answer.
   * undefined when the host does not tell its time in nanoseconds.
   */
  readonly clockSkew: number | undefined;
  readonly memoryTotal: number;
  /** IP addresses of this host. */
  readonly addresses: readonly string[];
  readonly userExists: boolean;
  readonly texts: Readonly<Record<string, string>>;
  /** Absent paths have no entry. A link is followed only to data or binaries, and if only root could have made it. */
  readonly stats: Readonly<Record<string, PathStat>>;
  readonly digests: Readonly<Record<string, string>>;
  /**
   * Digest of a release's manifest when the files match it, "damaged" when they do not, and "unchecked" for a release
   * that the question does not list. Absent releases have no entry.
   */
  readonly releases: Readonly<Record<string, string>>;
  /**
   * Sorted paths of what was moved aside: `PATH.aside-…`, `PATH.removed-…`, `PATH/member.aside-…` in a mount
   * point, and drop-ins `….before-quorate`.
   */
  readonly moved: readonly string[];
  /** Units and processes that run programs from the binaries folder, including this member's own. */
  readonly binaryUsers: readonly BinaryUser[];
  readonly disks: Readonly<Record<string, DiskFact>>;
  /** Folders among the question's paths and above them that its user may not enter without root's capabilities. */
  readonly closed?: readonly string[];
  readonly service: ServiceFact;
  /** Log lines about Raft streams since the service's last start, oldest first. */
  readonly streamLog?: readonly string[];
  readonly data: DataFact;
  /** Users that own the folder `member` of the data and the newest file of its log. */
  readonly dataOwners?: readonly string[];
  /** In a container: one of etcd's files that is another user's, so that etcd's may not read and write it. */
  readonly deniedPath?: string | undefined;
  /** Only for a question with `noteDirectories`. */
  readonly besideData?: BesideData | undefined;
  /** The owner of the data directory, as numbers; only for a question that names a program. */
  readonly dataIds?: { readonly user: string; readonly group: string };
  /** When `member` was created, in milliseconds since the epoch; absent where the file system does not tell. */
  readonly dataMadeAt?: number;
  /** Processes of etcd that have the database open while the service's own process does not; left out when none has. */
  readonly dataUsers?: readonly DataUser[];
  /** A thread of its etcd has waited for a disk for 3 s, so no signal ends the process. `file` is as etcd sees it. */
  readonly hungDisk?: { readonly isFrozen: boolean; readonly file?: string };
  /** Size of the database file; left out while the service's process has it open. */
  readonly databaseBytes?: number;
  /** How the service's process was started, and how its unit would start the next; each only if it is not quorate's. */
  readonly foreignStart?: { readonly running: EtcdStart | undefined; readonly next: EtcdStart | undefined };
  /** The drop-ins of the unit, and how quorate's process was started; left out when there is neither. */
  readonly ownStart?: OwnStart;
  /** How its owner starts the member, where the place has read that itself; paths are those that the host's scripts see. */
  readonly definition?: { readonly settings: Readonly<Record<string, string>>; readonly version: string | undefined };
  /** Manifests of static pods that name etcd, by path; left out when there are none. */
  readonly staticPods?: Readonly<Record<string, string>>;
  /** Only for a member that is a static pod. */
  readonly node?: NodeFact;
  /** Only for a member in a container, a pod or somebody else's unit. */
  readonly dataAge?: DataAge;
  /** What a stop of the member, or another `Disturbance`, would set off; left out where its place is not asked. */
  readonly stopEffects?: readonly StopEffect[];
  /** Listening sockets on the ports in the question. */
  readonly listeners: readonly {
    readonly port: number;
    readonly pid: number | undefined;
    readonly command: string | undefined;
  }[];
  /** The other ports in the question; left out when there are none. */
  readonly freePorts?: readonly number[];
  readonly lock: LockHolder | undefined;
  /** Why this connection could not write its lock there. A disk that looks writable may still refuse, as under a quota. */
  readonly lockFailure?: "full" | "read-only";
  /** Content of the member marker. */
  readonly marker: string | undefined;
  /** The member markers of quorate's other clusters on this host, by cluster name; left out when there are none. */
  readonly otherClusters?: Readonly<Record<string, string>>;
  /** Processes of the program in the question. */
  readonly processes?: readonly ProcessFact[];
  /** Units of these processes and the unit in the question, by name without .service. Missing units have no entry. */
  readonly units?: Readonly<Record<string, UnitFact>>;
  /** PEM text by path, certificates only. */
  readonly certificates?: Readonly<Record<string, string>>;
  /** Of the binary in the question; left out when it does not run, or prints none. */
  readonly binaryVersion?: string;
  /** Of the directories in the question; those that do not exist have no entry. */
  readonly contents?: Readonly<Record<string, DirectoryContent>>;
  /** The same host, asked about the directories in the member's unit; only where the cluster file names others. */
  readonly source?: Reachable;
}

/** A unit file or drop-in that names the binaries folder, or a process whose executable lies there. */
export type BinaryUser = { readonly unit: string } | { readonly pid: number; readonly program: string };

export type HostObservation = Reachable | { readonly reach: "unreachable"; readonly error: QuorateError };

/** Who owns a file or a folder. */
export interface Owner {
  readonly owner: string;
  readonly group: string;
}

export interface OwnedPath extends Owner {
  readonly path: string;
  /** Four octal digits, for example "0600". */
  readonly mode: string;
}

export interface PathStat extends Omit<OwnedPath, "path"> {
  readonly kind: "file" | "dir" | "link" | "other";
  readonly size: number;
  /** Where a link leads to; undefined for other kinds. */
  readonly target: string | undefined;
}

export interface DiskFact {
  /** The path with its links resolved, as far as it exists. */
  readonly real: string;
  /** For a path that is missing: its nearest parent that exists, resolved. The other facts are of that parent. */
  readonly existing?: string;
  /** Where the disk is mounted. */
  readonly mount: string;
  /** Where `mount` only binds a directory onto itself, as in a unit's sandbox: the mount point of the disk. */
  readonly boundFrom?: string;
  readonly freeBytes: number;
  /** What only root can use, besides `freeBytes`; left out when there is none. */
  readonly reservedBytes?: number;
  readonly readOnly: boolean;
  /** quorate sees every disk read-only, as in the unit of `serve`. So `readOnly` says nothing about the member. */
  readonly isInSandbox?: true;
  readonly noExec: boolean;
}

export interface ServiceFact {
  readonly installed: boolean;
  readonly enabled: boolean;
  /** True when systemd has not loaded the current unit file. */
  readonly needsReload: boolean;
  /** Drop-in files that systemd applies to the unit; left out when there are none. */
  readonly dropIns?: readonly string[];
  /** The drop-in by which a repair keeps the unit from starting; left out when there is none. It is not in `dropIns`. */
  readonly hold?: string;
  readonly state: "stopped" | "starting" | "running" | "failed";
  /** systemd has started it, and it has ended by an order or a signal to stop, not by a failure; else left out. */
  readonly wasStopped?: true;
  /** systemd's ID of the last start; a local member has none. */
  readonly invocation?: string | undefined;
  readonly pid: number | undefined;
  /** QUORATE_CONFIG in the running process's environment: the digest of the configuration it was started with. */
  readonly config: string | undefined;
  /**
   * For a process without QUORATE_CONFIG: SHA-256 of its command line, its ETCD_… variables and its configuration file,
   * which identifies its configuration.
   */
  readonly fingerprint?: string | undefined;
  /** Names of the process's environment variables that set a proxy for its connections. */
  readonly proxies?: readonly string[] | undefined;
  /** The running executable. */
  readonly executable: string | undefined;
  /** Folders of the data and the log that the process has open, where those in the question hold other files. */
  readonly elsewhere?: { readonly data: string | undefined; readonly wal: string | undefined };
  readonly restarts: number;
  /** Last log lines of the last start, if the service failed or keeps restarting, or if `log` was requested. */
  readonly logTail: readonly string[];
}

export type DataFact =
  | { readonly kind: "absent" }
  | { readonly kind: "empty" }
  /**
   * Lower-case hexadecimal without leading zeros, read from the metadata record of the write-ahead log. `beside`: names
   * of other things in the folders of data and log; left out when there are none.
   */
  | { readonly kind: "member"; readonly clusterId: string; readonly memberId: string; readonly beside?: string[] }
  /** The folder holds something else; `found` has some of the names. */
  | { readonly kind: "foreign"; readonly found: readonly string[] }
  /** Unknown, because this user may not read the path. */
  | { readonly kind: "denied"; readonly path: string };
