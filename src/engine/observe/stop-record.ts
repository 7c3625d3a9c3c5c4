/**
 * The record of `quorate stop MEMBER`, which every host of the cluster gets. A record proves nothing by itself: it
 * stands only for as long as nothing shows that its member has run since.
 */
import type { HostObservation, Reachable } from "../../adapters/host/host.ts";
import { parseRecord, recordText } from "../../base/files/record-format.ts";
import type { MemberSpec } from "../../cluster-file/spec.ts";
import { equal } from "./facts.ts";
import { freshest } from "./member-list.ts";
import { reachableHost, type Observation } from "./observation.ts";
import type { RequestedStop } from "./requested-stop.ts";

export interface StopRecord extends RequestedStop {
  readonly member: string;
  /** Hexadecimal; absent when no member has returned the member list. */
  readonly memberId?: string | undefined;
  /** The members whose hosts have got the record. */
  readonly hosts: readonly string[];
  /** Absent when the member's host could not be reached. */
  readonly lastStart?: LastStart | undefined;
}

/** What the member's host showed before the stop. */
export interface LastStart {
  /** It differs after a reboot. */
  readonly machineId: string;
  /** Absent for a member that crash-loops, since it may start again before it is stopped. */
  readonly invocation?: string | undefined;
}

const fileName = "stops.json";

export const stopsPath = ({ paths }: Pick<MemberSpec, "paths">): string => `${paths.state}/${fileName}`;

export const stopsText = (stops: readonly StopRecord[]): string => recordText(fileName, { stops });

/** A damaged record is left out, so it protects nothing. */
export function stopsOn(host: HostObservation | undefined): StopRecord[] {
  const texts = host?.reach === "reachable" ? Object.entries(host.texts) : [];
  const text = texts.find(([path]) => path.endsWith(`/${fileName}`))?.[1];
  const stored = text === undefined ? undefined : parseRecord(fileName, text).value;
  const stops: unknown = typeof stored === "object" && stored !== null && "stops" in stored ? stored.stops : undefined;
  return Array.isArray(stops) ? stops.filter(isStopRecord) : [];
}

function isStopRecord(value: Partial<StopRecord> | null): value is StopRecord {
  const hasTexts = [value?.member, value?.by, value?.at].every((text) => typeof text === "string");
  return hasTexts && Array.isArray(value?.hosts) && !Number.isNaN(Date.parse(value.at ?? ""));
}

/** @returns the stop because of which this member is down now, if there is one */
export function standingStop(seen: Observation, member: string): RequestedStop | undefined {
  if (seen.etcd[member]?.state === "serving") return undefined;
  const service = reachableHost(seen, member)?.service;
  if (service !== undefined && service.state !== "stopped") return undefined;
  const standing = Object.values(seen.hosts)
    .flatMap(stopsOn)
    .filter((stop) => stop.member === member && !isWithdrawn(seen, stop) && !isOfOtherMember(seen, stop))
    .find((stop) => !hasRunSince(stop, reachableHost(seen, member)));
  return standing && { by: standing.by, at: standing.at };
}

/** One host without the record ends it, so a copy does no harm on a host that was off or read-only at that time. */
function isWithdrawn(seen: Observation, { member, lastStart, hosts }: StopRecord): boolean {
  const isSame = (other: StopRecord): boolean => other.member === member && equal(other.lastStart, lastStart);
  return hosts.some((name) => {
    const host = reachableHost(seen, name);
    return host !== undefined && !stopsOn(host).some(isSame);
  });
}

/** The member was removed since. Another one may have its name now. */
function isOfOtherMember(seen: Observation, { memberId }: StopRecord): boolean {
  const listed = freshest(seen)?.members;
  return memberId !== undefined && listed !== undefined && !listed.some(({ id }) => id === memberId);
}

/** @param host of a member that does not run now; nothing is known of it while it is off */
function hasRunSince({ lastStart }: StopRecord, host: Reachable | undefined): boolean {
  if (host === undefined) return false;
  if (host.machineId !== lastStart?.machineId) return true;
  const { invocation = "", wasStopped } = host.service;
  if (invocation === "") return false;
  // A unit is also inactive when it has crashed, and systemd has skipped the next start for lack of data.
  return lastStart.invocation === undefined ? wasStopped !== true : invocation !== lastStart.invocation;
}
