/** Parses the files of control groups (the kernel's admin-guide/cgroup-v1 and cgroup-v2). Pure; accepts any input. */
import { posix } from "node:path";
import type { GroupSample } from "./examination.ts";
import { numberAfter, numberIn, type KernelFiles } from "./kernel-files.ts";

/** Version 1 reports no limit as the largest multiple of the page size. */
const noMemoryLimit = 2 ** 62;

const ioLimitFiles = ["write_bps", "write_iops", "read_bps", "read_iops"].map(
  (name) => `blkio.throttle.${name}_device`,
);

export function groupsIn(files: KernelFiles): GroupSample[] {
  const folders = [...files.keys()].filter((path) => path.startsWith("/sys/")).map((path) => posix.dirname(path));
  return [...new Set(folders)].map((folder) => groupOf(folder, (name) => files.get(`${folder}/${name}`)));
}

function groupOf(folder: string, read: (name: string) => readonly string[] | undefined): GroupSample {
  const first = (name: string): string | undefined => read(name)?.[0];
  const bandwidth = first("cpu.max")?.split(" ") ?? [first("cpu.cfs_quota_us"), first("cpu.cfs_period_us")];
  const [quota, period] = bandwidth.map(numberIn);
  const memoryBytes = numberIn(first("memory.max") ?? first("memory.limit_in_bytes"));
  return {
    folder,
    cpuCores: quota === undefined || period === undefined || period === 0 ? undefined : quota / period,
    periods: numberAfter(read("cpu.stat"), "nr_periods"),
    throttledPeriods: numberAfter(read("cpu.stat"), "nr_throttled"),
    memoryBytes: memoryBytes !== undefined && memoryBytes < noMemoryLimit ? memoryBytes : undefined,
    memoryUsedBytes: numberIn(first("memory.current") ?? first("memory.usage_in_bytes")),
    outOfMemoryKills: numberAfter(read("memory.events") ?? read("memory.oom_control"), "oom_kill"),
    hasIoLimit: ioLimitFiles.some((name) => read(name) !== undefined) || /=\d/.test(read("io.max")?.join(" ") ?? ""),
    isFrozen: numberAfter(read("cgroup.events"), "frozen") === 1 || (first("freezer.state") ?? "").startsWith("FR"),
  };
}
