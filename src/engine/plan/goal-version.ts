/**
 * The version and the settings that a member gets next, on an upgrade path of one or more hops. Several hops are no
 * special case: the next version follows from those that the members run, and when all run it, the same rules continue
 * with the one after. A new member never starts with a newer version than the cluster has.
 */
import { type Facts, type MemberFacts, factsAbout } from "../observe/facts.ts";
import { isHealthy, isVoter } from "../observe/quorum.ts";
import type { MemberSpec, Spec } from "../../cluster-file/spec.ts";
import { desiredOf, type Desired } from "./desired.ts";
import { refusalOf } from "../../base/versions/hazards.ts";
import { compareVersions, lineOf } from "../../base/versions/versions.ts";
import type { PlanRequest } from "./request.ts";

/** Position on the upgrade path, the same for all members. Cached, because every rule needs it for each member. */
interface Course {
  readonly isComplete: boolean;
  /** Versions that members run, each once. */
  readonly running: readonly string[];
  readonly floor: string;
  readonly next: string;
}

const courses = new WeakMap<Facts, { readonly request: PlanRequest; readonly course: Course }>();

function courseOf(request: PlanRequest, now: Facts): Course {
  const known = courses.get(now);
  if (known?.request === request) return known.course;
  const running = [...new Set(runningVersions(now))];
  const floor = furthest(request, running);
  const next = request.hops[request.hops.indexOf(floor) + 1] ?? floor;
  const course = { isComplete: unsettledMember(request, now) === undefined, running, floor, next };
  courses.set(now, { request, course });
  return course;
}

/** The desired members all serve as healthy voters, and are the only ones: only their own state may still change. */
export const isComplete = (request: PlanRequest, now: Facts): boolean => courseOf(request, now).isComplete;

/** Of the versions that members run, the one that is furthest from the goal. */
export const floorOf = (request: PlanRequest, now: Facts): string => courseOf(request, now).floor;

/** The next version on the upgrade path; the last one when it is reached. */
export const nextHop = (request: PlanRequest, now: Facts): string => courseOf(request, now).next;

/** The first name of a desired member that does not serve as a voter, or of a listed member that is not desired. */
export function unsettledMember({ spec }: PlanRequest, now: Facts): string | undefined {
  const names = new Set(spec.members.map(({ name }) => name));
  return Object.entries(now.members).find(([name, member]) =>
    names.has(name) ? !isWhole(member) : member.listed !== "absent",
  )?.[0];
}

/** A serving member with an unknown version could skip the steps that must precede a new minor version. */
const isWhole = (member: MemberFacts): boolean =>
  member.listed === "started" &&
  !member.learner &&
  member.process === "up" &&
  member.version !== "" &&
  isHealthy(member);

/** Versions that members run. Removed members may still be running, and do not count. */
export const runningVersions = (now: Facts): string[] =>
  Object.values(now.members).flatMap(({ version, listed }) => (version === "" || listed === "absent" ? [] : [version]));

function furthest({ hops, from }: PlanRequest, running: readonly string[]): string {
  const distance = (version: string): number => hops.indexOf(version);
  const [first] = running.toSorted((a, b) => distance(a) - distance(b) || compareVersions(a, b));
  return first ?? from ?? hops[0] ?? "";
}

export interface Goal {
  readonly version: string;
  /** The desired spec, or the same with settings that are needed for a short time. */
  readonly spec: Spec;
  /** Why the spec differs from the cluster file; undefined when it does not. */
  readonly because: string | undefined;
}

/** The version and the spec that a member is to run next. */
export function goalOf(request: PlanRequest, now: Facts, member: MemberSpec): Goal {
  const { version = "" } = now.members[member.name] ?? {};
  if (isComplete(request, now) && staysForFreshLogs(request, now, version)) {
    const because = `take a snapshot, so that no log entries from before ${lineOf(version)} are replayed`;
    return { version, spec: withSnapshots(request.spec), because };
  }
  return { version: goalVersion(request, now, member), spec: request.spec, because: undefined };
}

/**
 * No member changes to the next line before all members run with the settings of the file and a fresh log. A member
 * that still runs with earlier settings, such as `enable-v2`, could otherwise accept writes on which members of the
 * next line panic.
 */
const staysForFreshLogs = (request: PlanRequest, now: Facts, version: string): boolean =>
  lineOf(version) !== lineOf(nextHop(request, now)) &&
  request.spec.members.some((member) => needsFreshLog(request, now, member));

/**
 * From 3.6 on, etcd can replay only log entries of the line directly before its own: with entries of 3.4, 3.6 treats
 * the other members as removed; with entries of 3.5, 3.7 does not start. Entries that a snapshot covers are not
 * replayed. So each member first takes a snapshot on its present line, in a restart with `snapshot-count: 1`.
 */
function needsFreshLog(request: PlanRequest, now: Facts, member: MemberSpec): boolean {
  const { version = "", config, arch = "" } = now.members[member.name] ?? {};
  const next = `${lineOf(nextHop(request, now))}.0`;
  if (compareVersions(next, `${lineOf(version)}.0`) <= 0 || compareVersions(next, "3.6.0") < 0) return false;
  return config !== desiredOf(withSnapshots(request.spec), member, version, arch).config;
}

const fresh = new WeakMap<Spec, Spec>();

function withSnapshots(spec: Spec): Spec {
  const made = fresh.get(spec) ?? {
    ...spec,
    etcd: { ...spec.etcd, settings: { ...spec.etcd.settings, "snapshot-count": "1" } },
  };
  fresh.set(spec, made);
  return made;
}

/**
 * A new member never starts with a newer version than the cluster has. A member that was stopped during a rolling
 * restart starts with the version that the others are changing to. Before a rolling restart, all members are first
 * repaired at their present version.
 */
function goalVersion(request: PlanRequest, now: Facts, { name }: MemberSpec): string {
  const member = now.members[name];
  const course = courseOf(request, now);
  // A refused version is never installed. A member can join others of its line with any patch.
  const isPatch = course.floor !== course.next && lineOf(course.floor) === lineOf(course.next);
  if (course.isComplete || (isPatch && !member?.adopted && refusalOf(course.floor))) return course.next;
  const veteran = member?.data === "ours" && isVoter(member);
  return veteran && course.running.length > 1 ? course.next : course.floor;
}

/** The next desired state of a member and its host. */
export function desiredNext(request: PlanRequest, now: Facts, member: MemberSpec): Goal & Desired {
  const goal = goalOf(request, now, member);
  return { ...goal, ...desiredOf(goal.spec, member, goal.version, factsAbout(now, member).arch) };
}
