/** The answer of `doctor --measure`. */
import type { DiskMeasurement, Measurement, RoundTripMeasurement } from "../jobs/doctor/measure/measurement.ts";
import { diffLines } from "./diff-text.ts";
import { unifiedDiff } from "./diff.ts";
import type { TextLayout } from "./error-text.ts";
import { titledTable } from "./table.ts";
import { hanging, wrap } from "./wrap.ts";

/** The same, with the lines of a unified diff in place of the file's texts. */
export const measurementJson = ({
  change,
  ...measured
}: Measurement): Omit<Measurement, "change"> & { diff: string[] } => ({
  ...measured,
  diff: change === undefined ? [] : unifiedDiff(change.before, change.after),
});

/** Whether everything was measured, and every disk is good enough for etcd. */
export const isFit = ({ disks, failures }: Measurement): boolean =>
  failures.length === 0 && disks.every(({ verdict }) => verdict === "good");

export function measurementLines(measurement: Measurement, layout: TextLayout): string[] {
  const { failures, roundTrips } = measurement;
  const parts = [
    diskLines(measurement, layout),
    tripLines(roundTrips, layout),
    failures.flatMap(({ of, why }) => hanging("not measured  ", `${of}: ${why}`, layout.width)),
    proposalLines(measurement, layout),
  ];
  return parts.filter((lines) => lines.length > 0).flatMap((lines, index) => (index === 0 ? lines : ["", ...lines]));
}

const inMs = (ms: number): string => ms.toFixed(ms < 10 ? 2 : ms < 100 ? 1 : 0);

const verdicts: Readonly<Record<DiskMeasurement["verdict"], string>> = {
  good: "good",
  slow: "too slow",
  unclear: "unclear",
  volatile: "in memory",
};

const overloaded = "Unclear: the host is overloaded, so the disk may be faster; measure again when it is idle.";

function diskLines({ disks, writeBytes }: Measurement, layout: TextLayout): string[] {
  if (disks.length === 0) return [];
  const rows = disks.map((disk) => ({
    HOST: disk.name,
    SYNCS: String(disk.samples),
    P50: inMs(disk.p50Ms),
    P90: inMs(disk.p90Ms),
    P99: inMs(disk.p99Ms),
    MAX: inMs(disk.maxMs),
    VERDICT: verdicts[disk.verdict],
    DIRECTORY: disk.folder,
  }));
  const sparse = disks.filter(({ isAllocated }) => !isAllocated).map(({ name }) => name);
  const notes = [
    `Each time is one write of ${writeBytes} bytes and its fdatasync, as dd reports it, with any wait for a CPU.`,
    "etcd needs a P99 below 10 ms.",
    ...(sparse.length === 0 ? [] : [`On ${sparse.join(", ")} the file could not be allocated before.`]),
    ...(disks.some(({ verdict }) => verdict === "unclear") ? [overloaded] : []),
    ...(disks.some(({ verdict }) => verdict === "volatile")
      ? ["A directory in memory loses its data at a reboot."]
      : []),
  ];
  return [
    "fdatasync, in ms",
    ...titledTable(rows, layout, ["DIRECTORY"]),
    ...wrap(notes.join(" "), layout.width).map((line) => layout.style.dim(line)),
  ];
}

function tripLines(trips: readonly RoundTripMeasurement[], layout: TextLayout): string[] {
  if (trips.length === 0) return [];
  const rows = trips.map(({ from, to, p50Ms, maxMs, method }) => ({
    FROM: from,
    TO: to,
    P50: inMs(p50Ms),
    MAX: inMs(maxMs),
    BY: method === "tcp" ? "TCP to the peer port" : "ping",
  }));
  return ["Round trips, in ms", ...titledTable(rows, layout)];
}

function proposalLines({ proposals, change, next }: Measurement, layout: TextLayout): string[] {
  if (proposals === undefined) return [];
  if (proposals.length === 0) return ["No change of the timeouts or the quota is proposed."];
  return [
    ...(next === undefined
      ? ["Proposed for the cluster file, which was not changed:"]
      : hanging("", `Proposed; ${next}:`, layout.width)),
    ...proposals.flatMap(({ setting, value, why }) => hanging("  ", `${setting} ${value}: ${why}`, layout.width, 4)),
    ...(change === undefined ? [] : ["", ...diffLines(unifiedDiff(change.before, change.after), "  ", layout)]),
  ];
}
