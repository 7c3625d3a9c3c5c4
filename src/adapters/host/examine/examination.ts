/** The actions with which `doctor` examines a host, and their answers. They leave nothing behind. Types only. */
import type { EtcdStart } from "../host.ts";

export type ExamineAction =
  /** Read the kernel's counters once. Two such samples give rates. */
  | {
      readonly do: "sample";
      readonly pid: number | undefined;
      /** Real paths, whose devices are returned. They are not touched. */
      readonly paths: readonly string[];
      /** Absolute paths, whose last changes are returned. */
      readonly watched?: readonly string[] | undefined;
      readonly answer: (sample: HostSample) => void;
    }
  /** Read the end of a member's log, of its supervisor's and of the kernel's. */
  | {
      readonly do: "read-logs";
      readonly source: LogSource;
      /** etcd writes to this file, and not to where its supervisor would keep its output. */
      readonly file: string | undefined;
      readonly lines: number;
      /** How far back the kernel's log is searched. */
      readonly seconds: number;
      readonly answer: (logs: HostLogs) => void;
    }
  /** Read the lines of a member's newest starts that served, or made new data. The answer has the oldest first. */
  | {
      readonly do: "read-starts";
      readonly source: LogSource;
      readonly file: string | undefined;
      readonly answer: (lines: readonly string[]) => void;
    }
  /** List what may run etcd, also when that is stopped. */
  | { readonly do: "find-etcd"; readonly answer: (runners: EtcdRunners) => void }
  /** Time synced appends in a folder or its nearest existing parent: `writes` of them, or fewer in `seconds`. */
  | {
      readonly do: "measure-disk";
      readonly path: string;
      readonly writes: number;
      readonly bytes: number;
      readonly seconds: number;
      readonly answer: (times: DiskTimes) => void;
    }
  /** Time `count` round trips to each target. Nothing has to listen there. */
  | {
      readonly do: "measure-round-trips";
      readonly targets: readonly { readonly address: string; readonly port: number }[];
      readonly count: number;
      readonly answer: (trips: readonly RoundTrips[]) => void;
    };

export interface EtcdRunners {
  /** The lists that a time limit has cut off, such as "units" or "containers"; absent when all are whole. */
  readonly cut?: readonly string[];
  /** systemd's services with "etcd" in their names, without .service. */
  readonly units: readonly string[];
  /** Of docker and podman, the newest first. */
  readonly containers: readonly ContainerFact[];
  /** Services of any name whose files name docker or podman, and etcd or one of `containers`. */
  readonly engineUnits?: readonly string[];
  /** The unit that the operator has named. Its only container counts as etcd, whatever its image is. */
  readonly namedUnit?: string | undefined;
  /** The scripts that these start, by path. */
  readonly scripts?: Readonly<Record<string, string>>;
  /** Only with such units: the named volumes that are directories of the host while no container uses them. */
  readonly volumes?: readonly { readonly program: string; readonly name: string; readonly path: string }[];
}

/** Where the engine's machine reaches a container's ports, by the port inside. */
export type PublishedPorts = Readonly<Record<number, { readonly host: string; readonly port: number }>>;

/** A container whose command is etcd, or a script that starts it. */
export interface ContainerFact extends Pick<EtcdStart, "arguments" | "environment"> {
  readonly id: string;
  /** undefined while it is stopped. */
  readonly pid: number | undefined;
  readonly mounts: readonly { readonly inside: string; readonly onHost: string }[];
  /** How it last ended. */
  readonly hasFailed: boolean;
  readonly wasOutOfMemory: boolean;
  readonly restarts: number;
  readonly memoryLimitBytes: number | undefined;
  readonly name?: string;
  readonly image?: string;
  readonly workingDirectory?: string;
  readonly isRemovedAtStop?: boolean;
  readonly logsToJournal?: boolean;
  readonly published?: PublishedPorts;
  /** Left out in its machine's network. It has no address while it is stopped. */
  readonly ownNetwork?: { readonly address: string | undefined };
}

export interface DiskTimes {
  /** The real path of the folder that was written to. */
  readonly folder: string;
  /** As `stat -f` names it. */
  readonly fileSystem: string;
  /** The file's blocks were allocated before; otherwise only its size was set. */
  readonly isAllocated: boolean;
  /** The load average of the last minute was above the number of cores. */
  readonly isOverloaded: boolean;
  /** Of each write with its sync. Empty when the host's dd reports no times. */
  readonly tookMs: readonly number[];
}

export type RoundTrips =
  | { readonly method: "tcp" | "ping"; readonly tookMs: readonly number[] }
  | { readonly failure: string };

/** What keeps a member's output. */
export type LogSource =
  | { readonly kind: "unit"; readonly unit: string }
  /** `record` is a file that begins with the ID of the last process. */
  | { readonly kind: "file"; readonly path: string; readonly record?: string }
  /** The files of kubelet's pod `etcd-NODE`. */
  | { readonly kind: "pod" }
  | { readonly kind: "container"; readonly id: string }
  /** The standard error of a process, if that is a file. */
  | { readonly kind: "output"; readonly pid: number };

export interface HostLogs {
  /** The last lines, oldest first, as their keeper prints them. */
  readonly lines: readonly string[];
  /** There may be earlier ones. */
  readonly isCut: boolean;
  /** What a time limit has cut off; absent when nothing. Of each, only the newest lines are kept, or none. */
  readonly cutByTime?: readonly LogPart[] | undefined;
  /** SELinux's denials in the audit log that name etcd. */
  readonly denials?: readonly HostLine[] | undefined;
  /** The first lines of the last start, which may be among `lines` too. */
  readonly start: readonly string[];
  readonly supervisor: readonly HostLine[];
  /** Only lines about memory, disks and file systems; undefined when that log cannot be read. */
  readonly kernel: readonly HostLine[] | undefined;
  /** What the supervisor still knows when the process has ended. */
  readonly lastPid: number | undefined;
  readonly memoryLimitBytes: number | undefined;
}

export type LogPart = "log" | "start" | "supervisor" | "kernel" | "denials";

export interface HostLine {
  /** Milliseconds since the epoch, by the host's clock. */
  readonly at: number | undefined;
  readonly text: string;
}

/** Counters count from the boot, or from the start of what they belong to. */
export interface HostSample {
  readonly uptimeMs: number;
  /** When its first process started, by its clock. A host in a container is younger than its kernel. */
  readonly bootedAt?: number | undefined;
  /** Summed over all cores. */
  readonly cpu: CpuSample | undefined;
  /** Time in which some task waited; empty when the kernel does not report pressure. */
  readonly stalledMs: Readonly<Partial<Record<"cpu" | "io" | "memory", number>>>;
  /** undefined: it has ended, or none was named. */
  readonly process: ProcessSample | undefined;
  /** Those of the process and all above them; in each hierarchy the innermost first. */
  readonly groups: readonly GroupSample[];
  readonly devices: Readonly<Record<string, DeviceSample>>;
  /** Of the watched paths that exist, and of the WAL and snapshot files in them. */
  readonly changes?: readonly FileChange[] | undefined;
}

/** When a file last got another content, name, owner or mode, by the host's clock. */
export interface FileChange {
  readonly path: string;
  readonly at: number;
}

export interface CpuSample {
  readonly cores: number;
  readonly totalMs: number;
  /** Also the time in which a core only waited for a disk. */
  readonly idleMs: number;
  readonly stealMs: number;
}

export interface ProcessSample {
  /** By a signal. */
  readonly isStopped: boolean;
  readonly startedAt: number | undefined;
  readonly usedMs: number;
  /** Time spent waiting for a core, by thread; empty when the kernel does not count it. */
  readonly waitedMs: Readonly<Record<string, number>>;
  readonly start: EtcdStart | undefined;
}

/** One control group, of version 1 or 2. An absent limit is none. */
export interface GroupSample {
  /** Such as /sys/fs/cgroup/cpu/system.slice. */
  readonly folder: string;
  readonly cpuCores: number | undefined;
  readonly periods: number | undefined;
  readonly throttledPeriods: number | undefined;
  readonly memoryBytes: number | undefined;
  readonly memoryUsedBytes: number | undefined;
  readonly outOfMemoryKills: number | undefined;
  readonly hasIoLimit: boolean;
  readonly isFrozen: boolean;
}

export interface DeviceSample {
  readonly device: string;
  readonly fileSystem: string;
  /** undefined when it is no block device of this kernel. */
  readonly busyMs: number | undefined;
}
