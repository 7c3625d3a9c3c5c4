/** The status as a table with one line per member, and remarks below. */
import { count } from "../base/errors/count.ts";
import { quorateText } from "../base/errors/instructions.ts";
import type { Connection } from "../cluster-file/connection.ts";
import { elapsed, until } from "./duration.ts";
import type { TextLayout } from "./error-text.ts";
import { share, size } from "./size.ts";
import type { StatusRow, UnexpectedRow } from "./status-rows.ts";
import { titledTable } from "./table.ts";
import { fitted } from "./wrap.ts";
import type { Invocation } from "../base/errors/advised-command.ts";
import { diskRemarks, freeDiskCell } from "./disk-text.ts";

const paint = {
  leader: "green",
  follower: "green",
  learner: "yellow",
  silent: "red",
  unknown: "yellow",
  proxy: "green",
} as const;

const roleCell = ({ role }: StatusRow, style: TextLayout["style"]): string =>
  style[paint[role]](role === "silent" ? "no answer" : role);

/** @param now milliseconds since the epoch. @param wide print all columns. @param arePods the members are kubeadm's */
export function statusTable(
  rows: readonly StatusRow[],
  now: number,
  layout: TextLayout,
  wide = false,
  arePods = false,
  invocation: Invocation = {},
): string[] {
  const { style, width } = layout;
  // The column for the disks takes its room.
  const certificateTitle = hasDisks(rows) && !wide ? "CERTS" : "CERTIFICATE";
  const cells = rows.map((row) => ({
    MEMBER: row.member,
    ROLE: roleCell(row, style),
    VERSION: row.version ?? "-",
    "DB SIZE": row.dbSize === undefined ? "-" : size(row.dbSize),
    ...(hasDisks(rows) && { FREE: freeDiskCell(row, style) }),
    ...(wide && {
      "IN USE": inUseCell(row),
      "OF QUOTA": quotaCell(row),
      REVISION: row.revision?.toString() ?? "-",
      INDEX: row.raftIndex?.toString() ?? "-",
    }),
    // The column for the API server takes its room.
    ...((wide || !arePods) && { LAG: row.lag?.toString() ?? "-" }),
    ...(wide && { RTT: row.rttMilliseconds === undefined ? "-" : elapsed(row.rttMilliseconds) }),
    ALARMS: row.alarms.length === 0 ? "-" : style.red(row.alarms.join(" ")),
    ...(arePods
      ? { CERTS: certificateCell(row, now), POD: podCell(row), API: apiCell(row, style) }
      : { [certificateTitle]: certificateCell(row, now), UNIT: unitCell(row) }),
  }));
  return [
    ...titledTable(cells, layout),
    ...fitted([...zonesLine(rows), ...rows.flatMap((row) => remarks(row, invocation))], width),
  ];
}

/** A column would not fit into 80 columns. */
function zonesLine(rows: readonly StatusRow[]): string[] {
  if (rows.every(({ zone }) => zone === undefined)) return [];
  const zones = [...Map.groupBy(rows, ({ zone }) => zone ?? "no zone")];
  return [`Zones: ${zones.map(([zone, all]) => `${zone} (${all.map(({ member }) => member).join(", ")})`).join(", ")}`];
}

/**
 * The table without a cluster file: it has the members' IDs and quotas, and nothing of hosts.
 */
export function membersTable(
  rows: readonly StatusRow[],
  cluster: Connection,
  layout: TextLayout,
  wide = false,
): string[] {
  const { style, width } = layout;
  const cells = rows.map((row) => ({
    MEMBER: row.member,
    ID: row.memberId ?? "-",
    ROLE: row.unseen !== undefined && row.role === "unknown" ? "not seen" : roleCell(row, style),
    VERSION: row.version ?? "-",
    "DB SIZE": row.dbSize === undefined ? "-" : size(row.dbSize),
    ...(hasDisks(rows) && { FREE: freeDiskCell(row, style) }),
    ...(wide && { "IN USE": inUseCell(row), "OF QUOTA": quotaCell(row) }),
    // The column for the disks takes its room.
    ...(!wide && !hasDisks(rows) && { QUOTA: row.dbSizeQuota === undefined ? "-" : size(row.dbSizeQuota) }),
    ...(wide && { REVISION: row.revision?.toString() ?? "-", INDEX: row.raftIndex?.toString() ?? "-" }),
    LAG: row.lag?.toString() ?? "-",
    ...(wide && { RTT: row.rttMilliseconds === undefined ? "-" : elapsed(row.rttMilliseconds) }),
    ALARMS: row.alarms.length === 0 ? "-" : style.red(row.alarms.join(" ")),
    ...(wide && { URL: row.url || "-" }),
  }));
  const notes = [...rows.flatMap((row) => remarks(row, cluster)), style.dim(uncheckedIn(cluster, rows))];
  return [...titledTable(cells, layout, ["URL"]), ...fitted(notes, width)];
}

const hasDisks = (rows: readonly StatusRow[]): boolean => rows.some(({ disks }) => disks !== undefined);

function uncheckedIn(cluster: Connection, rows: readonly StatusRow[]): string {
  const doctor = quorateText(cluster, "doctor");
  if (cluster.workload !== undefined) return `Not checked: volumes and logs, which ${doctor} reads.`;
  if (hasDisks(rows)) return `Not checked: units and logs, which ${doctor} reads.`;
  return "Not checked: units, disks and logs, which need a cluster file and its hosts.";
}

const inUseCell = ({ dbSize, dbSizeInUse }: StatusRow): string =>
  dbSize === undefined || dbSizeInUse === undefined ? "-" : share(dbSizeInUse, dbSize);

function quotaCell({ dbSize, dbSizeQuota }: StatusRow): string {
  if (dbSize === undefined || dbSizeQuota === undefined) return "-";
  return `${share(dbSize, dbSizeQuota)} of ${size(dbSizeQuota)}`;
}

function certificateCell({ certificate }: StatusRow, now: number): string {
  if (certificate?.notAfter === undefined) return "-";
  const end = Date.parse(certificate.notAfter);
  // "expired" says it all, and keeps the table within 80 columns.
  return certificate.state === "ok" || end < now ? until(end, now) : `${until(end, now)}, ${certificate.state}`;
}

function unitCell({ unit, host }: StatusRow): string {
  if (unit === undefined) return host === undefined ? "-" : "no answer";
  return [
    unit.state,
    ...(unit.enabled ? [] : ["not enabled"]),
    ...(unit.restarts > 0 ? [count(unit.restarts, "restart")] : []),
  ].join(", ");
}

/** A pod is "enabled" while its node has a manifest for it. */
function podCell({ unit, host }: StatusRow): string {
  if (unit === undefined) return host === undefined ? "-" : "unknown";
  return unit.enabled || unit.state === "running" ? unit.state : "absent";
}

function apiCell({ apiServer }: StatusRow, style: TextLayout["style"]): string {
  if (apiServer === undefined) return "-";
  return { yes: "ready", no: style.red("not ready"), unknown: style.yellow("unknown") }[apiServer.ready];
}

const listRemarks = (invocation: Invocation) => ({
  current: undefined,
  former: undefined, // valid until the CA that signed it is dropped
  stale: `its CRL is out of date; ${quorateText(invocation, "up")} updates it`,
  foreign: "its CRL is not in this machine's records",
  missing: `it has no CRL, so it accepts revoked certificates; see ${quorateText(invocation, "plan")}`,
});

function remarks(
  { member, why, host, certificate, fragmented, revocations, apiServer, disks }: StatusRow,
  invocation: Invocation = {},
): string[] {
  const unasked = apiServer?.ready === "unknown" ? `its API server cannot be asked: ${apiServer.why}` : undefined;
  const loose = fragmented
    ? `much of its database file is free; ${quorateText(invocation, "defrag")} shrinks it`
    : undefined;
  const list = revocations === undefined ? undefined : listRemarks(invocation)[revocations];
  const texts = [why, host, unasked, loose, list, ...(certificate?.state === "wrong" ? certificate.reasons : [])];
  const own = texts.flatMap((text) => {
    if (text === undefined) return [];
    return [text.startsWith(`${member}: `) ? text : `${member}: ${text}`];
  });
  return [...own, ...diskRemarks({ member, disks }, quorateText(invocation, "doctor"))];
}

export const unexpectedLines = (rows: readonly UnexpectedRow[]): string[] =>
  rows.map(({ member, memberId, started }) => {
    const what = started ? "" : " that has never started";
    return `${member}: a member${what}, with the ID ${memberId}, which is not in the cluster file`;
  });

/** Numbers of 64 bits are strings, so that no reader rounds them. */
export function statusJson(
  cluster: string,
  clusterId: string | undefined,
  rows: readonly StatusRow[],
  unexpected: readonly UnexpectedRow[],
): object {
  return {
    cluster,
    clusterId: clusterId ?? null,
    leader: rows.find(({ role }) => role === "leader")?.member ?? null,
    members: rows.map((row) => ({
      ...row,
      dbSize: text(row.dbSize),
      dbSizeInUse: text(row.dbSizeInUse),
      dbSizeQuota: text(row.dbSizeQuota),
      revision: text(row.revision),
      raftTerm: text(row.raftTerm),
      raftIndex: text(row.raftIndex),
      lag: text(row.lag),
    })),
    unexpected,
  };
}

const text = (value: bigint | undefined): string | null => value?.toString() ?? null;
