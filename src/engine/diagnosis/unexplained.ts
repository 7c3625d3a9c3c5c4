/** The signs of trouble that no finding accounts for, and how to learn more. Pure. */
import { byHand, namesText, quorate } from "../../base/errors/advice.ts";
import type { Remedy } from "../../base/errors/remedy.ts";
import type { ClusterEvidence, MemberEvidence, SourceReport } from "./evidence/cluster-evidence.ts";
import type { ClusterVerdict } from "../observe/verdict.ts";
import type { Finding } from "./finding.ts";
import { hasRecovered } from "./judges/ending/runs.ts";
import { eventsOfLastRun } from "./judges/log-events.ts";
import { isOnlyInSettings } from "./judges/peers/roster.ts";
import { hasOnlyStrays } from "./judges/stray-endpoints.ts";
import { signsOfUnrest, unusedLines } from "./unused-lines.ts";
import { isOutage } from "./rank.ts";
import { judgeNamed } from "./judges/every-judge.ts";

/** Most of a member's timed reads took this long, which a single stall does not cause. */
const slowReadMs = 1_000;
const leastReads = 2;

/** @param found all findings, also notes and those that others explain */
export function unexplainedSigns(evidence: ClusterEvidence, found: readonly Finding[]): string[] {
  const lasting = found.filter(({ isPast, onlyQuorate }) => isPast !== true && onlyQuorate !== true);
  const faults = lasting.filter(({ impact }) => impact !== "note");
  const inLogs = evidence.members.flatMap((member) => {
    const signs = [...signsOfUnrest(evidence, member, faults), ...unusedLines(evidence, member, found)];
    return signs.map((sign) => `log of ${member.name}: ${sign}`);
  });
  // That nobody can be asked is no further sign where an obstacle says why.
  const isUnasked =
    evidence.verdict?.members.every(({ state }) => state === "unknown") === true &&
    found.some(({ onlyQuorate }) => onlyQuorate === true);
  const ofMembers = signsOfMembers(isUnasked ? { ...evidence, verdict: undefined } : evidence, faults);
  return [...ofMembers, ...inLogs];
}

function signsOfMembers(evidence: ClusterEvidence, faults: readonly Finding[]): string[] {
  const { members } = evidence;
  const verdict = hasOnlyStrays(evidence) ? undefined : evidence.verdict;
  const outages = faults.filter(isOutage);
  const removed = members.filter((member) => isOnlyInSettings(evidence, member)).map(({ name }) => name);
  const isBlamed = (name: string): boolean =>
    (outages.length > 0 && removed.includes(name)) ||
    outages.some((finding) => finding.members.length === 0 || finding.members.includes(name));
  const ofMembers = new Map<string, string>();
  for (const member of members.filter(({ name, api }) => !isBlamed(name) && api?.state !== "serving")) {
    const sign =
      signOfEnd(member) ??
      signOfLostPeer(member, members) ??
      (outages.length === 0 ? signOfNoLeader(member) : undefined);
    if (sign !== undefined) ofMembers.set(member.name, sign);
  }
  for (const { name, lost } of members)
    if (lost !== undefined && !isBlamed(name) && !ofMembers.has(name)) ofMembers.set(name, lost);
  for (const { name, state, why = "it does not serve" } of verdict?.members ?? []) {
    // A member that answers and does not serve may only suffer from another's fault.
    const isOpen = state === "silent" ? !isBlamed(name) : state === "failing" && outages.length === 0;
    if (isOpen && !ofMembers.has(name)) ofMembers.set(name, why);
  }
  const signs = [...ofMembers].map(([name, sign]) => `${name}: ${sign}`);
  if (signs.length > 0 || outages.length > 0) return signs;
  if (isAiling(verdict)) return [verdict.summary];
  return faults.some(({ impact }) => impact === "slow") ? [] : members.flatMap(signsOfSlowness);
}

const isAiling = (verdict: ClusterVerdict | undefined): verdict is ClusterVerdict =>
  verdict?.state === "down" || verdict?.state === "degraded" || verdict?.unreachable === true;

function signOfEnd(member: MemberEvidence): string | undefined {
  const fatal = eventsOfLastRun(member, "fatal").find((event) => !hasRecovered(member, event));
  if (fatal !== undefined) return `its log ends with: ${fatal.text}`;
  const { host, data } = member;
  // It may not have been created yet.
  if (data?.content === "absent" || data?.content === "empty") return undefined;
  return host?.state === "reached" && host.process.state === "absent" ? "its host runs no process of it" : undefined;
}

/** The verdict on a member that cannot be asked is from before the sampling, when its peers may still have had it. */
function signOfLostPeer({ id, api }: MemberEvidence, members: readonly MemberEvidence[]): string | undefined {
  const reports = members.flatMap((other) => {
    const isWitness = other.api?.state === "serving" && other.api.leaderId !== undefined;
    return isWitness && other.api.connectedTo !== undefined ? [other.api.connectedTo] : [];
  });
  const isLost = id !== undefined && reports.length > 0 && reports.every((peers) => !peers.includes(id));
  return api?.state === "unseen" && isLost ? "its peers have no connection to it" : undefined;
}

function signOfNoLeader(member: MemberEvidence): string | undefined {
  const events = eventsOfLastRun(member, "campaign", "leader-lost", "election", "stop");
  const last = events.at(-1);
  // Every election begins so. One that is called again has failed.
  const isRepeated = last?.kind === "campaign" && (last.count > 1 || events.at(-2)?.kind === "campaign");
  return isRepeated ? "its log ends with elections that find no leader" : undefined;
}

function signsOfSlowness({ name, api }: MemberEvidence): string[] {
  const times = api?.state === "serving" ? (api.timings?.linearizableMs ?? []) : [];
  const slow = times.filter((ms) => ms >= slowReadMs).length;
  if (slow < leastReads || 2 * slow <= times.length) return [];
  return [`${name}: ${slow} of ${times.length} reads took over ${slowReadMs / 1000} s`];
}

const readLogs = byHand`read the members' logs around the times of the last events; to see these times, run doctor with --since 1h`;

/** It asks for no source that was given. */
export function stepToKnowMore({ access, members, verdict, sources }: ClusterEvidence): Remedy[] {
  const isUnasked = verdict?.state === "unknown" && verdict.unreachable !== true;
  if (isUnasked && verdict.causes.length === 0 && verdict.next !== undefined) return [byHand`${verdict.next}`];
  const isGiven = (kind: string): boolean => sources.some((one) => one.kind === kind && one.state !== "skipped");
  if (members.length === 0 && isGiven("host") && !isGiven("log") && sources.some(isFailedHost))
    return [byHand`check that the hosts are on, and that this machine reaches them with ssh`];
  if (members.length === 0)
    return isGiven("log")
      ? [byHand`give doctor the log of etcd itself, or name the cluster with --endpoints`]
      : [byHand`name etcd's log with --logs, or the cluster with --endpoints`];
  if (verdict === undefined) return [withoutApi(members, isGiven("api"))];
  const unread = members.filter(({ log }) => log === undefined).map(({ name }) => name);
  if (access.kind === "cluster-file")
    return [
      byHand`run ${quorate("doctor", "--since", "1h")} to see what happened when, and read the members' logs there`,
    ];
  const check = verdict.causes.find(({ id }) => judgeNamed(id)?.isOnlySign === true)?.next;
  const logs = unread.length === members.length ? "the members' logs" : `the log of ${namesText(unread)}`;
  const again = byHand`run doctor again with ${logs} (--logs)${isGiven("host") ? "" : " or hosts (--ssh)"}`;
  const more = unread.length === 0 ? readLogs : again;
  return check === undefined ? [more] : [byHand`${check}`, more];
}

const isFailedHost = ({ kind, state }: SourceReport): boolean => kind === "host" && state === "failed";

function withoutApi(members: readonly MemberEvidence[], isApiGiven: boolean): Remedy {
  const logs = members.filter(({ log }) => log !== undefined);
  const lacksStart = logs.some(({ log }) => log?.starts === 0);
  const wanted = [
    logs.length === 0 && "the members' logs",
    lacksStart && "the whole log since etcd's start",
    logs.length === 1 && "the logs of any other members",
    !isApiGiven && "the cluster's --endpoints",
  ].filter((source) => source !== false);
  if (wanted.length === 0) return readLogs;
  return byHand`run doctor again, and add ${namesText(wanted)}`;
}
