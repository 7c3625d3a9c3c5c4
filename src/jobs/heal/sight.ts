/**
 * What healing knows of the cluster over time. The grace period is counted on a monotonic clock, and only over
 * observations. Pure.
 */
import type { PeerLink } from "../../adapters/etcd/cluster.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { isHostDown } from "../../engine/plan/hazards/reach.ts";
import type { ApiState, Clues } from "../watch/api.ts";
import type { MemberState } from "../watch/api-state.ts";
import { diskFaultOn, signOn, type DiskFault, type HostSign } from "./host-signs.ts";

/** One observation, without the values that change all the time. */
export interface Sight {
  /** A healthy voter that the other healthy voters follow, and with which they are a quorum. */
  readonly leader: string | undefined;
  /** false: too few members answer to tell whether there is a quorum. */
  readonly isKnown: boolean;
  readonly alarms: readonly string[];
  readonly isNearQuota: boolean;
  /** Healing was paused, or a run held the lock, so what was seen may be intended. */
  readonly isHeld: boolean;
  readonly members: readonly MemberSight[];
}

export interface MemberSight {
  readonly name: string;
  readonly id: string | undefined;
  readonly url: string;
  /** In the cluster file, if there is one. */
  readonly desired: boolean;
  readonly seat: "voter" | "learner" | "unlisted" | "unknown";
  /** failing: it reports its status, and serves no read. */
  readonly state: "serves" | "failing" | "silent" | "unknown";
  /** Whether any serving voter has a connection to it; undefined unless one has, or all were asked. */
  readonly isLinked: boolean | undefined;
  /** How often those voters have lost that connection. */
  readonly drops: number | undefined;
  /** refusing: it answers, and does not let quorate in. */
  readonly host: "up" | "down" | "refusing" | undefined;
  readonly sign?: HostSign | undefined;
  readonly disk?: DiskFault | undefined;
}

/** A time in which all observations were alike, in milliseconds of a monotonic clock. */
export interface Span {
  readonly sight: Sight;
  readonly from: number;
  readonly to: number;
}

/** Oldest first, and without a gap. */
export type History = readonly Span[];

export interface Seen {
  readonly api: ApiState;
  /** Of each serving voter; undefined for one whose metrics cannot be read. Empty when none was asked. */
  readonly links: readonly (readonly PeerLink[] | undefined)[];
  readonly hosts: Clues["hosts"];
  /** undefined without a cluster file. */
  readonly spec: Spec | undefined;
  readonly isHeld: boolean;
}

/** As for the alert and for doctor. */
const nearShare = 0.8;
/** More changes than that within one grace period make it begin again. */
const mostSpans = 500;

export const isServingVoter = ({ voter, healthy, readOnly }: MemberState): boolean =>
  voter === true && (healthy === true || readOnly === true);

export function sightOf(seen: Seen): Sight {
  const { api, spec, isHeld } = seen;
  const members = api.members.map((member) => memberSight(member, seen));
  return {
    leader: leaderIn(api.members),
    isKnown: api.health !== "unknown",
    alarms: [...new Set(api.alarms?.map(({ kind }) => kind))],
    isNearQuota: api.members.some(({ dbBytes = 0, quotaBytes = Infinity }) => dbBytes > nearShare * quotaBytes),
    isHeld,
    // An endpoint that leads to no member is none.
    members: members.filter(({ seat }) => spec !== undefined || seat !== "unlisted"),
  };
}

function leaderIn(members: readonly MemberState[]): string | undefined {
  const serving = members.filter(isServingVoter);
  const leader = serving.find(({ role }) => role === "leader")?.name;
  const isQuorum = 2 * serving.length > members.filter(({ voter }) => voter === true).length;
  return isQuorum && serving.every(({ follows }) => follows === leader) ? leader : undefined;
}

function memberSight(member: MemberState, { links, hosts, spec }: Seen): MemberSight {
  const { name, memberId: id, url, desired, stop } = member;
  const towards = links.flatMap((ofOne) => ofOne?.filter(({ to }) => to === id) ?? []);
  const areAllAsked = links.length > 0 && !links.includes(undefined);
  const inFile = spec?.members.find((one) => one.name === name);
  const isActive = towards.some(({ active }) => active);
  return {
    name,
    id,
    url,
    desired,
    seat: seatOf(member),
    state: stateOf(member),
    isLinked: isActive || areAllAsked ? isActive : undefined,
    drops: areAllAsked ? towards.reduce((sum, { disconnects }) => sum + disconnects, 0) : undefined,
    host: hostOf(hosts[name]),
    sign: stop === undefined ? signOn(hosts[name], inFile) : { kind: "stopped-on-request", ...stop },
    disk: diskFaultOn(hosts[name], inFile),
  };
}

function seatOf({ voter, memberId }: MemberState): MemberSight["seat"] {
  if (voter === undefined) return "unknown";
  if (voter) return "voter";
  return memberId === undefined ? "unlisted" : "learner";
}

function stateOf({ healthy, readOnly, role }: MemberState): MemberSight["state"] {
  if (healthy === undefined) return "unknown";
  if (healthy || readOnly === true) return "serves";
  return role === "silent" ? "silent" : "failing";
}

function hostOf(host: Clues["hosts"][string] | undefined): MemberSight["host"] {
  if (host === undefined) return undefined;
  if (host.reach === "reachable") return "up";
  return isHostDown(host.error.code) ? "down" : "refusing";
}

export function withSight(history: History, sight: Sight, at: number): History {
  const last = history.at(-1);
  if (last !== undefined && JSON.stringify(last.sight) === JSON.stringify(sight))
    return [...history.slice(0, -1), { ...last, to: at }];
  return [...history, { sight, from: at, to: at }].slice(-mostSpans);
}

/** @returns milliseconds for which every observation up to the latest has passed the test; 0 if that one fails */
export function lastedMs(history: History, now: number, holds: (sight: Sight, span: Span) => boolean): number {
  const first = history[history.findLastIndex((span) => !holds(span.sight, span)) + 1];
  return first === undefined ? 0 : now - first.from;
}

export const memberIn = ({ members }: Sight, name: string): MemberSight | undefined =>
  members.find((member) => member.name === name);

/** A member that cannot be asked may serve all other clients. */
export const hasFailed = ({ state, seat }: MemberSight): boolean =>
  state === "silent" || state === "failing" || seat === "unlisted";
