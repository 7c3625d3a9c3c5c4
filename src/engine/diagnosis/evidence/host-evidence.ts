/** What a member's host shows. Types only. Rates are from two readings, `intervalMs` apart. */
import type { HungDisk } from "../../observe/member-disk.ts";

export type HostEvidence = ReachedHost | { readonly state: "unreachable"; readonly why: string };

export interface ReachedHost {
  readonly state: "reached";
  /** Hosts with the same value share a kernel, and so their CPUs. */
  readonly machineId?: string | undefined;
  /** Its clock minus the operator's. */
  readonly clockSkewMs?: number | undefined;
  /** By its own clock. */
  readonly bootedAt?: number | undefined;
  readonly intervalMs?: number | undefined;
  readonly process: ProcessEvidence;
  readonly supervisor?: SupervisorEvidence | undefined;
  /** Lines of the kernel's log about memory, disks and file systems. */
  readonly kernelLog?: readonly TimedLine[] | undefined;
  /** SELinux's denials in the audit log that name etcd. Without auditd, they are in the kernel's log. */
  readonly denials?: readonly TimedLine[] | undefined;
  /** Shares of the interval, from 0 to 1, in which some task waited. */
  readonly pressure?: { readonly cpu?: number; readonly io?: number; readonly memory?: number } | undefined;
  /** `busy` and `steal` are shares of the interval, from 0 to 1. */
  readonly cpu?: { readonly cores: number; readonly busy: number; readonly steal: number } | undefined;
  readonly limits?: LimitEvidence | undefined;
  /** The file system of the data folder. */
  readonly disk?: DiskEvidence | undefined;
  /** That of the write-ahead log, where it is another. */
  readonly walDisk?: DiskEvidence | undefined;
  readonly hungDisk?: HungDisk | undefined;
  /** TCP ports of the member at which something listens, each with its process where that is known. */
  readonly listeners?: readonly ListenerEvidence[];
  /** Those of its ports that were looked at, and at which nothing listens. */
  readonly freePorts?: readonly number[] | undefined;
  /** From this host to the peer port of each other member. */
  readonly dials?: readonly DialEvidence[] | undefined;
  /** Only of a member that does not run. */
  readonly changes?: ChangesEvidence | undefined;
}

/** Of the files that a member reads at its start, those that last got another content, name, owner or mode. */
export interface ChangesEvidence {
  readonly data?: { readonly path: string; readonly at: number } | undefined;
  /** Its unit, certificates and keys. There may be others, such as a file of variables. */
  readonly settings?: { readonly path: string; readonly at: number } | undefined;
}

export interface ListenerEvidence {
  readonly port: number;
  readonly pid?: number;
  readonly command?: string;
}

export interface ProcessEvidence {
  /** paused: stopped by a signal, or frozen. */
  readonly state: "running" | "paused" | "absent" | "unknown";
  readonly pid?: number | undefined;
  /** Of a process that has ended, as the kernel's log would name it. */
  readonly lastPid?: number | undefined;
  /** The folder of the control group that is frozen; absent when a signal has paused the process. */
  readonly frozenGroup?: string | undefined;
  readonly startedAt?: number | undefined;
  /** Shares of one core in the interval: used, and spent waiting for a core. */
  readonly cpuUsed?: number | undefined;
  readonly cpuWaited?: number | undefined;
}

export interface SupervisorEvidence {
  /** Such as "systemd", "process" or "kubelet". */
  readonly kind: string;
  readonly unit?: string | undefined;
  /** The member has no pod, since its StatefulSet waits for the pods before it. */
  readonly isHeldBack?: boolean | undefined;
  /** The drop-in by which a repair keeps the unit from starting. */
  readonly hold?: string | undefined;
  /** With whom a unit starts etcd itself: USER or USER:GROUP. */
  readonly user?: string | undefined;
  readonly state: "stopped" | "starting" | "running" | "failed" | "unknown";
  readonly restarts?: number | undefined;
  /** What it has logged about the member. */
  readonly log: readonly TimedLine[];
}

export interface TimedLine {
  readonly at?: number | undefined;
  readonly text: string;
}

/** Of the member's control group, or of the tightest one above it. An absent limit is none, or unknown. */
export interface LimitEvidence {
  /** Its folder, such as /sys/fs/cgroup/cpu/system.slice; of several, the one that limits CPU, else I/O, else memory. */
  readonly controlGroup: string;
  readonly cpuCores?: number | undefined;
  /** Share of the periods in the interval in which it was throttled, from 0 to 1. */
  readonly throttled?: number | undefined;
  readonly memoryBytes?: number | undefined;
  readonly memoryUsedBytes?: number | undefined;
  readonly outOfMemoryKills?: number | undefined;
  readonly hasIoLimit?: boolean | undefined;
}

export interface DiskEvidence {
  readonly mount: string;
  readonly device?: string | undefined;
  readonly fileSystem?: string | undefined;
  readonly freeBytes: number;
  readonly isReadOnly: boolean;
  /** Share of the interval in which the device was busy, from 0 to 1. */
  readonly busy?: number | undefined;
}

export interface DialEvidence {
  /** The name of the member that was dialled. */
  readonly to: string;
  readonly address: string;
  readonly port: number;
  readonly result: "connected" | "refused" | "timeout" | "no-route" | "unresolved" | "unknown";
  /** The address from which the connection comes. */
  readonly source?: string | undefined;
  readonly tookMs?: number | undefined;
}
