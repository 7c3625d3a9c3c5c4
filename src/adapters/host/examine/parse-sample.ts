/** Parses the output of sample.sh; proc(5) describes the fields. Pure; accepts any input. */
import { posix } from "node:path";
import { mountsAbove, mountsIn } from "../observe/mount-info.ts";
import type { Sections } from "../observe/observe-sections.ts";
import { runningStart } from "../places/systemd/foreign-start.ts";
import type { CpuSample, DeviceSample, FileChange, HostSample, ProcessSample } from "./examination.ts";
import { kernelFilesIn, numberAfter, numberIn, type KernelFiles } from "./kernel-files.ts";
import { groupsIn } from "./parse-groups.ts";

/** USER_HZ is 100 on every architecture that etcd runs on. */
const msPerTick = 10;

const wordsOf = (line: string | undefined): string[] => (line ?? "").trim().split(/\s+/);

export function sampleIn(sections: Sections, paths: readonly string[]): HostSample {
  const files = kernelFilesIn(sections.lines("files"));
  const devices = paths.flatMap((path) => {
    const device = deviceOf(files, path);
    return device === undefined ? [] : [[path, device] as const];
  });
  return {
    uptimeMs: Math.round((numberIn(wordsOf(files.get("/proc/uptime")?.[0])[0]) ?? 0) * 1_000),
    bootedAt: bootIn(files),
    cpu: cpuIn(files.get("/proc/stat") ?? []),
    stalledMs: stallsIn(files),
    process: processIn(files, sections),
    groups: groupsIn(files),
    devices: Object.fromEntries(devices),
    changes: sections.lines("changes").flatMap(changeIn),
  };
}

function changeIn(line: string): FileChange[] {
  const [, day, time, path] = /^([\d-]{10}) ([\d:]{8}\.\d{3})\d* \+0000 (\/.*)$/.exec(line) ?? [];
  const at = Date.parse(`${day}T${time}Z`);
  return path === undefined || Number.isNaN(at) ? [] : [{ path, at }];
}

function bootIn(files: KernelFiles): number | undefined {
  const status = files.get("/proc/1/task/1/stat")?.join(" ") ?? "";
  const startTicks = numberIn(wordsOf(status.slice(status.lastIndexOf(")") + 1))[19]);
  const bootSeconds = numberAfter(files.get("/proc/stat"), "btime");
  return startTicks === undefined || bootSeconds === undefined
    ? undefined
    : bootSeconds * 1_000 + startTicks * msPerTick;
}

function cpuIn(lines: readonly string[]): CpuSample | undefined {
  // The fields after the eighth count time that the first two contain already.
  const times = wordsOf(lines.find((line) => line.startsWith("cpu ")))
    .slice(1, 9)
    .map((word) => (numberIn(word) ?? 0) * msPerTick);
  const [, , , idle = 0, waitingForDisk = 0, , , stealMs] = times;
  if (stealMs === undefined) return undefined;
  return {
    cores: lines.filter((line) => /^cpu\d/.test(line)).length,
    totalMs: times.reduce((sum, time) => sum + time),
    idleMs: idle + waitingForDisk,
    stealMs,
  };
}

function stallsIn(files: KernelFiles): HostSample["stalledMs"] {
  const stalls = ["cpu", "io", "memory"].flatMap((name) => {
    const micros = numberIn(/^some .*total=(\d+)/.exec(files.get(`/proc/pressure/${name}`)?.[0] ?? "")?.[1]);
    return micros === undefined ? [] : [[name, micros / 1_000] as const];
  });
  return Object.fromEntries(stalls);
}

function processIn(files: KernelFiles, sections: Sections): ProcessSample | undefined {
  const status = [...files].find(([path]) => /^\/proc\/\d+\/stat$/.test(path))?.[1].join(" ");
  if (status === undefined) return undefined;
  const [state, ...numbers] = wordsOf(status.slice(status.lastIndexOf(")") + 1));
  if (state === "Z" || state === "X") return undefined;
  const field = (position: number): number => numberIn(numbers[position - 4]) ?? 0;
  const bootSeconds = numberAfter(files.get("/proc/stat"), "btime");
  const waits = [...files]
    .filter(([path]) => path.endsWith("/schedstat"))
    .map(([path, [line]]) => [posix.basename(posix.dirname(path)), (numberIn(wordsOf(line)[1]) ?? 0) / 1e6] as const);
  return {
    isStopped: state === "T",
    startedAt: bootSeconds === undefined ? undefined : bootSeconds * 1_000 + field(22) * msPerTick,
    usedMs: (field(14) + field(15)) * msPerTick,
    waitedMs: Object.fromEntries(waits),
    start: runningStart(sections),
  };
}

function deviceOf(files: KernelFiles, path: string): DeviceSample | undefined {
  const mount = mountsAbove(mountsIn(files.get("/proc/self/mountinfo") ?? []), path).at(-1);
  if (mount === undefined) return undefined;
  // btrfs has a device number of its own.
  const counters = (files.get("/proc/diskstats") ?? [])
    .map(wordsOf)
    .find(([major, minor, name]) => `${major}:${minor}` === mount.numbers || `/dev/${name}` === mount.device);
  return { device: mount.device, fileSystem: mount.fileSystem, busyMs: numberIn(counters?.[12]) };
}
