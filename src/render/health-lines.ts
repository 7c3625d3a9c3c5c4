/** Health in the words of etcdctl (etcdctl/ctlv3/command/printer_simple.go, 3.5 and newer), with a summary. */
import type { ConnectionHealth } from "../engine/observe/endpoint-health.ts";
import type { MemberHealth } from "../engine/observe/health.ts";
import { goDuration } from "./duration.ts";
import { widthOf } from "./width.ts";
import { hanging } from "./wrap.ts";

export function healthLine({ url, healthy, tookMilliseconds, error }: MemberHealth): string {
  if (healthy) return `${url} is healthy: successfully committed proposal: took = ${goDuration(tookMilliseconds)}`;
  return `${url} is unhealthy: failed to commit proposal: ${error ?? ""}`;
}

/** The same within a width. The break at a fixed place spares a healthy cluster the loading of wrap-ansi. */
export function healthLines(member: MemberHealth, width: number): string[] {
  const line = healthLine(member);
  if (widthOf(line) <= width) return [line];
  const end = line.indexOf(": ", member.url.length) + 1;
  return [line.slice(0, end), ...hanging("  ", line.slice(end + 1), width)];
}

/** The summary: how many members are healthy, the leader, and remarks. */
export function healthSummary({ members, leader, remarks, unseen }: ConnectionHealth): string[] {
  const healthy = members.filter((member) => member.healthy).length;
  const led = leader === undefined ? "" : `; ${leader} leads`;
  return [
    `${healthy} of ${members.length} ${unseen === undefined ? "members" : "endpoints"} healthy${led}`,
    ...remarks,
  ];
}

/** Health as data, for --json. Numbers of 64 bits are strings, so that no reader rounds them. */
export function healthJson(cluster: string, health: ConnectionHealth): object {
  return {
    cluster,
    healthy: health.healthy,
    leader: health.leader ?? null,
    remarks: health.remarks,
    verdict: health.verdict,
    ...(health.unseen !== undefined && { unseen: health.unseen === "unknown" ? null : health.unseen }),
    members: health.members.map(({ name, url, healthy, tookMilliseconds, error, alarms, status }) => ({
      member: name,
      url,
      healthy,
      tookMilliseconds,
      // The fields of `etcdctl endpoint health -w json`.
      endpoint: url,
      health: healthy,
      took: goDuration(tookMilliseconds),
      ...(error !== undefined && { error }),
      alarms: alarms.map(({ memberId, kind }) => ({ memberId, kind })),
      learner: status?.isLearner ?? null,
      memberId: status?.memberId ?? null,
      leaderId: status?.leaderId ?? null,
      raftTerm: status?.raftTerm.toString() ?? null,
    })),
  };
}
