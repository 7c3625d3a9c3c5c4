/** Turns the answers of a host into evidence. Pure. */
import type { LogPart, Reachable, Route } from "../../../adapters/host/host.ts";
import { namesText } from "../../../base/errors/advice.ts";
import { count } from "../../../base/errors/count.ts";
import type { SourceReport } from "../../../engine/diagnosis/evidence/cluster-evidence.ts";
import type {
  DialEvidence,
  LimitEvidence,
  ProcessEvidence,
  ReachedHost,
} from "../../../engine/diagnosis/evidence/host-evidence.ts";
import { diskOf, limitsOf, loadOf, processOf, type Samples } from "../../../engine/diagnosis/evidence/host-rates.ts";
import { hungDiskOf } from "../../../engine/observe/hung-disk.ts";
import type { Peer } from "../../../engine/observe/peer-routes.ts";
import type { Answers, ExaminedHost, HostSubject } from "./host-subject.ts";
import { logsSince, logWindow, type LogWindow } from "./log-window.ts";
import { ownLogBegins } from "./own-log.ts";
import { areFromFile, repeatedFlagsOf, settingsOf } from "../../../engine/observe/settings/values.ts";
import { changesOf } from "./start-files.ts";
import { configurationFileOf } from "../../../engine/observe/flags.ts";
import { flagsOfStart } from "../../../engine/observe/member-start.ts";

export function examinedHostOf(subject: HostSubject, answers: Answers, windowMs: number, now: number): ExaminedHost {
  const { name, pid, observed } = subject;
  const { first, failure } = answers;
  const begins = ownLogBegins(subject, first?.changes);
  const logs = answers.logs && begins !== undefined ? logsSince(answers.logs, begins) : answers.logs;
  const start = first?.process?.start;
  const running = start && flagsOfStart(start);
  const flags = running ?? subject.flags;
  const path = start && configurationFileOf(start.arguments, start.environment);
  const log = logs && logWindow(logs, windowMs, pid === undefined ? undefined : now + (observed.clockSkew ?? 0));
  const cut = logs?.cutByTime ?? [];
  return {
    name,
    host: reachedHostOf(subject, { ...answers, ...(logs && { logs }) }),
    settings: flags && settingsOf(flags),
    hasAllSettings: running !== undefined || (flags !== undefined && subject.lacksFlags !== true),
    repeatedFlags: repeatedFlagsOf(flags),
    ...((path !== undefined || areFromFile(flags)) && { configFile: { path } }),
    logLines: log?.lines.length === 0 ? undefined : log?.lines,
    sources: [
      { kind: "host", of: name, state: "read", why: failure ?? cutOnHost(cut) },
      { kind: "log", of: name, ...logReport(log, cut, failure) },
    ],
  };
}

function logReport(
  log: LogWindow | undefined,
  cut: readonly LogPart[],
  failure: string | undefined,
): Pick<SourceReport, "state" | "why"> {
  if (log === undefined) return { state: "failed", why: failure };
  const { length } = log.lines;
  if (cut.includes("log") && length === 0) return { state: "failed", why: "a time limit has cut off all of it" };
  if (cut.includes("log"))
    return { state: "read", why: `a time limit has cut it off after its newest ${count(length, "line")}` };
  if (length === 0) return { state: "failed", why: "no log of it was found on its host" };
  if (cut.includes("start")) return { state: "read", why: "a time limit has cut off the search for its last start" };
  return { state: "read", why: log.isCut ? `only its last ${length} lines were read` : undefined };
}

const hostLogs: Readonly<Partial<Record<LogPart, string>>> = {
  supervisor: "the supervisor's log",
  kernel: "the kernel's log",
  denials: "the audit log",
};

function cutOnHost(cut: readonly LogPart[]): string | undefined {
  const names = cut.flatMap((part) => hostLogs[part] ?? []);
  return names.length === 0 ? undefined : `a time limit has cut off ${namesText(names)}`;
}

function reachedHostOf(subject: HostSubject, { logs, first, second, routes }: Answers): ReachedHost {
  const { observed, pid, supervisor, peers } = subject;
  const samples: Samples | undefined = first && { first, last: second ?? first };
  const disk = observed.disks[subject.place?.paths.data ?? ""];
  const walDisk = observed.disks[subject.place?.paths.walDir ?? ""];
  const unsampled: ProcessEvidence =
    pid === undefined ? { state: "absent", lastPid: logs?.lastPid } : { state: "unknown", pid };
  return {
    state: "reached",
    machineId: observed.machineId === "" ? undefined : observed.machineId,
    clockSkewMs: observed.clockSkew,
    bootedAt: first?.bootedAt,
    ...(samples && loadOf(samples)),
    process: pid === undefined || samples === undefined ? unsampled : processOf(pid, samples),
    supervisor: supervisor && { ...supervisor, hold: observed.service.hold, log: logs?.supervisor ?? [] },
    kernelLog: logs?.kernel,
    ...(logs?.denials !== undefined && { denials: logs.denials }),
    limits: (samples && limitsOf(samples)) ?? subject.limits ?? limitsOfUnit(supervisor?.unit, logs?.memoryLimitBytes),
    disk: disk && diskOf(disk, samples),
    walDisk: walDisk === undefined || walDisk.mount === disk?.mount ? undefined : diskOf(walDisk, samples),
    hungDisk: hungDiskOf(observed, subject.place?.paths),
    listeners: listenersOf(observed),
    freePorts: observed.freePorts,
    changes: changesOf(subject, first?.changes),
    dials: routes && peers.map((peer, index) => dialOf(peer, routes[index])),
  };
}

/** A process may listen at one port of several addresses. */
const listenersOf = ({ listeners }: Reachable): NonNullable<ReachedHost["listeners"]> =>
  listeners
    .filter((one, index) => listeners.findIndex(({ port, pid }) => port === one.port && pid === one.pid) === index)
    .map(({ port, pid, command }) => ({
      port,
      ...(pid !== undefined && { pid }),
      ...(command !== undefined && { command }),
    }));

/** A member that is down has no control group, but its unit has the limit. */
const limitsOfUnit = (unit: string | undefined, memoryBytes: number | undefined): LimitEvidence | undefined =>
  unit === undefined || memoryBytes === undefined ? undefined : { controlGroup: `${unit}.service`, memoryBytes };

/** By the beginnings of the texts in probe-routes.sh. */
const dialResults: readonly (readonly [string, DialEvidence["result"]])[] = [
  ["open", "connected"],
  ["refused", "refused"],
  ["no answer", "timeout"],
  ["no route", "no-route"],
  ["network is unreachable", "no-route"],
  ["the name cannot be resolved", "unresolved"],
];

const dialOf = ({ name, address, port }: Peer, route: Route | undefined): DialEvidence => ({
  to: name,
  address,
  port,
  result: dialResults.find(([text]) => route?.connection?.startsWith(text))?.[1] ?? "unknown",
  source: route?.source,
  tookMs: route?.tookMs,
});
