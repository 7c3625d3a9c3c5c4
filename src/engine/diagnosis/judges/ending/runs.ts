/** Whether what ended a member's process still keeps it from serving. */
import type { MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { LogEvent } from "../../evidence/log-evidence.ts";
import { fatalKinds } from "../../evidence/log/patterns/ending.ts";
import { eventsOf, isFollowedBy, lastEvent, lastRun } from "../log-events.ts";

export const isAbsent = ({ host }: MemberEvidence): boolean =>
  host?.state === "reached" && host.process.state === "absent";

/** Its own process answers, and not another at its port. */
export const isServing = (member: MemberEvidence): boolean =>
  (member.api?.state === "serving" || member.api?.state === "denied") && !isAbsent(member);

/** A process that logs one of these has read its flags and its data. */
export const progressKinds: readonly string[] = ["ready", "publish-failed"];

const loopMs = 900_000;

/** It has served and then ended in this way more than once, and lately: that it serves again says little. */
export function crashLoops(member: MemberEvidence, event: LogEvent): boolean {
  const { log, api } = member;
  if (api !== undefined || log?.isLive !== false) return false;
  const served = new Set(eventsOf(member, "ready").map(({ run }) => run));
  const recent = eventsOf(member, event.kind).filter(({ last = 0 }) => (log.to ?? 0) - last < loopMs);
  const runs = new Set(recent.map(({ run }) => run).filter((run) => served.has(run)));
  return runs.size >= (event.kind === "stop" ? 3 : 2);
}

/** A later process has come further than the one that has ended with this line. */
export const hasRecovered = (member: MemberEvidence, event: LogEvent): boolean =>
  isFollowedBy(member, event, "ready", "k3s-ready", "election", "compaction") && !crashLoops(member, event);

/** A process that ends is gone by then. */
const stopMs = 10_000;

/** Another process serves, although the log may lack its start. */
const isReadyLater = (member: MemberEvidence, { last: end }: LogEvent): boolean =>
  end !== undefined && eventsOf(member, "ready").some(({ last = end }) => last - end > stopMs);

/** In a loop of restarts, the newest process may not have come as far yet. */
export function isOver(member: MemberEvidence, event: LogEvent): boolean {
  if (isServing(member) || lastEvent(member, ...fatalKinds) !== event) return true;
  if (crashLoops(member, event)) return false;
  // k3s repeats its refusal while its etcd runs, and a removed member may become ready while it stops.
  if (event.kind === "k3s-refuses") return isFollowedBy(member, event, "k3s-ready");
  if (event.kind !== "member-removed" && isFollowedBy(member, event, "ready", "k3s-ready")) return true;
  if (isReadyLater(member, event)) return true;
  return eventsOf(member, ...progressKinds, "database-locked", "fatal").some(({ run }) => run > event.run);
}

/** The line that says why the member does not run. */
export function lastingEnd(member: MemberEvidence): LogEvent | undefined {
  const event = lastEvent(member, ...fatalKinds);
  return event === undefined || isOver(member, event) ? undefined : event;
}

/** A signal gives an exit code above 128, and a supervisor may need long to send its last one. */
const failedContainer = /^the container has ended with exit code ([1-9]\d?|1[01]\d|12[0-7])\b/;

/** @returns the exit code of a container that has failed long after etcd's last stop, and without a new start of etcd */
export function failureAfterStop(member: MemberEvidence): string | undefined {
  const { host } = member;
  const stop = lastEvent(member, "stop");
  if (stop?.last === undefined || stop.run !== lastRun(member) || host?.state !== "reached") return undefined;
  const laterThan = stop.last + stopMs;
  const later = host.supervisor?.log.filter(({ at = 0 }) => at > laterThan) ?? [];
  return later.map(({ text }) => failedContainer.exec(text)?.[1]).findLast((code) => code !== undefined);
}
