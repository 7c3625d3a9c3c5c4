/** Whether a member runs, and knows a leader, by any source. undefined is unknown. */
import type { MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { LogEvent } from "../../evidence/log-evidence.ts";
import { eventsOfLastRun, secondsIn } from "../log-events.ts";

/** A peer's prober repeats its last error for this long, and a member that stops closes its ports first. */
const marginMs = 5_000;

/** @param during failed dials to it. A log shows that its process ran only by the lines that it wrote meanwhile. */
export function runs(member: MemberEvidence, during?: LogEvent): boolean | undefined {
  const { api, metrics, host, log } = member;
  const process = host?.state === "reached" ? host.process.state : "unknown";
  if (api?.state === "serving" || api?.state === "denied" || metrics?.second !== undefined) return true;
  // One that crash-loops has a process now and then.
  if (process === "running" && isRestarting(member)) return undefined;
  if (process !== "unknown") return process === "paused" ? undefined : process === "running";
  // The lines in its log may be those of a start script.
  if (host?.state === "reached" && host.supervisor?.state === "running") return undefined;
  if (eventsOfLastRun(member, "stop").length > 0) return wasCutOff(member) ? undefined : false;
  if (log?.to === undefined || during?.first === undefined || during.last === undefined) return undefined;
  const startedAt = eventsOfLastRun(member, "start")[0]?.first ?? log.from ?? log.to;
  const wroteMeanwhile = log.to > during.first + marginMs / 2 && during.last > startedAt + marginMs;
  return (wroteMeanwhile && log.to > during.last - marginMs) || undefined;
}

/** It does not answer, and was restarted. systemd's count is left out, since it includes the restarts of long ago. */
export function isRestarting({ api, host }: MemberEvidence): boolean {
  if (api?.state === "serving" || api?.state === "denied") return false;
  const supervisor = host?.state === "reached" ? host.supervisor : undefined;
  return supervisor !== undefined && supervisor.kind !== "systemd" && (supervisor.restarts ?? 0) > 0;
}

const leaderlessKinds = ["leader-lost", "campaign", "no-leader"];

/** The lines that show that it has no leader, since it last had one. */
export function sinceLastLeader(member: MemberEvidence): LogEvent[] {
  const events = eventsOfLastRun(member, "election", "ready", "compaction", ...leaderlessKinds);
  return events.slice(events.findLastIndex(({ kind }) => !leaderlessKinds.includes(kind)) + 1);
}

/** The last member of a cluster that is shut down has no leader for a few seconds too. */
const cutOffSeconds = 10;

/** Its log ends with a stop, but tells of the fault before that. */
export const wasCutOff = (member: MemberEvidence): boolean =>
  member.api === undefined && member.host === undefined && secondsIn(sinceLastLeader(member)) >= cutOffSeconds;

export function hasLeader(member: MemberEvidence): boolean | undefined {
  if (member.api?.state === "serving") return member.api.leaderId !== undefined;
  if (runs(member) === false || (member.api?.state === "silent" && member.api.kind === "refused")) return undefined;
  const last = eventsOfLastRun(member, "election", ...leaderlessKinds).at(-1);
  return last && last.kind === "election";
}
