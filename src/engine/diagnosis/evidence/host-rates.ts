/** What two samples of a host's counters show. Pure. With only one sample there are no rates. */
import type { DiskFact, GroupSample, HostSample } from "../../../adapters/host/host.ts";
import { isReadOnlyForMember } from "../../observe/disk-room.ts";
import type { DiskEvidence, LimitEvidence, ProcessEvidence, ReachedHost } from "./host-evidence.ts";

export interface Samples {
  readonly first: HostSample;
  /** The same as `first` when there was no time for another. */
  readonly last: HostSample;
}

const intervalOf = ({ first, last }: Samples): number => last.uptimeMs - first.uptimeMs;

/** The growth of a counter per unit of `whole`; undefined when it is unknown, or was reset. */
function rate(before: number | undefined, after: number | undefined, whole: number): number | undefined {
  if (before === undefined || after === undefined || after < before || whole <= 0) return undefined;
  return Math.round(((after - before) / whole) * 1_000) / 1_000;
}

const share = (before: number | undefined, after: number | undefined, whole: number): number | undefined => {
  const growth = rate(before, after, whole);
  return growth === undefined ? undefined : Math.min(1, growth);
};

export function loadOf(samples: Samples): Pick<ReachedHost, "intervalMs" | "pressure" | "cpu"> {
  const { first, last } = samples;
  const intervalMs = intervalOf(samples);
  if (intervalMs <= 0) return {};
  const stalls = (["cpu", "io", "memory"] as const).flatMap((name) => {
    const stalled = share(first.stalledMs[name], last.stalledMs[name], intervalMs);
    return stalled === undefined ? [] : [[name, stalled] as const];
  });
  return { intervalMs, pressure: stalls.length === 0 ? undefined : Object.fromEntries(stalls), cpu: cpuOf(samples) };
}

function cpuOf({ first: { cpu: before }, last: { cpu: after } }: Samples): ReachedHost["cpu"] {
  if (before === undefined || after === undefined) return undefined;
  const busyMs = ({ totalMs, idleMs, stealMs }: typeof before): number => totalMs - idleMs - stealMs;
  const busy = share(busyMs(before), busyMs(after), after.totalMs - before.totalMs);
  const steal = share(before.stealMs, after.stealMs, after.totalMs - before.totalMs);
  return busy === undefined || steal === undefined ? undefined : { cores: after.cores, busy, steal };
}

export function processOf(pid: number, samples: Samples): ProcessEvidence {
  const before = samples.first.process;
  const after = samples.last.process;
  if (before === undefined || after === undefined) return { state: "absent", lastPid: pid };
  // The groups above the process come last, and the outermost one that is frozen has frozen the others.
  const frozenGroup = samples.last.groups.findLast(({ isFrozen }) => isFrozen)?.folder;
  const waits = Object.entries(after.waitedMs).map(([thread, waited]) => waited - (before.waitedMs[thread] ?? 0));
  const waitedMs = waits.length === 0 ? undefined : waits.reduce((sum, waited) => sum + waited);
  return {
    state: after.isStopped || frozenGroup !== undefined ? "paused" : "running",
    pid,
    frozenGroup,
    startedAt: after.startedAt,
    cpuUsed: rate(before.usedMs, after.usedMs, intervalOf(samples)),
    cpuWaited: rate(0, waitedMs, intervalOf(samples)),
  };
}

export function limitsOf({ first, last }: Samples): LimitEvidence | undefined {
  const groups = last.groups.length > 0 ? last.groups : first.groups;
  const throttledIn = ({ folder, periods = 0, throttledPeriods }: GroupSample): number | undefined => {
    const before = first.groups.find((group) => group.folder === folder);
    if (before?.periods === undefined || first === last) return undefined;
    // A group in which nothing runs counts no periods.
    return share(before.throttledPeriods, throttledPeriods, Math.max(1, periods - before.periods));
  };
  // A wider limit further up may be the one that throttles, since other processes share it.
  const [cpu] = tightestFirst(groups, "cpuCores").sort(
    (one, other) => (throttledIn(other) ?? 0) - (throttledIn(one) ?? 0),
  );
  const ownMemory = groups.find(({ memoryUsedBytes }) => memoryUsedBytes !== undefined);
  const [limitedMemory] = tightestFirst(groups, "memoryBytes");
  const io = groups.find(({ hasIoLimit }) => hasIoLimit);
  const named = cpu ?? io ?? limitedMemory ?? ownMemory ?? groups[0];
  if (named === undefined) return undefined;
  return {
    controlGroup: named.folder,
    cpuCores: cpu?.cpuCores,
    throttled: cpu && throttledIn(cpu),
    memoryBytes: limitedMemory?.memoryBytes,
    memoryUsedBytes: (limitedMemory ?? ownMemory)?.memoryUsedBytes,
    outOfMemoryKills: ownMemory?.outOfMemoryKills,
    hasIoLimit: io !== undefined,
  };
}

const tightestFirst = (groups: readonly GroupSample[], limit: "cpuCores" | "memoryBytes"): GroupSample[] =>
  groups.filter((group) => group[limit] !== undefined).sort((one, other) => (one[limit] ?? 0) - (other[limit] ?? 0));

export function diskOf(disk: DiskFact, samples: Samples | undefined): DiskEvidence {
  const { mount, freeBytes } = disk;
  const real = disk.existing ?? disk.real;
  const device = samples?.last.devices[real];
  return {
    mount,
    device: device?.device,
    fileSystem: device?.fileSystem,
    freeBytes,
    isReadOnly: isReadOnlyForMember(disk),
    busy: samples && share(samples.first.devices[real]?.busyMs, device?.busyMs, intervalOf(samples)),
  };
}
