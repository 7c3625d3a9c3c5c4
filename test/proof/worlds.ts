/**
 * Small worlds: members in their states, who leads, and what the file asks for. Members in the same state are
 * interchangeable.
 */
import type { Facts, MemberFacts } from "../../src/engine/observe/facts.ts";
import type { PlanRequest } from "../../src/engine/plan/request.ts";
import type { MemberSpec } from "../../src/cluster-file/spec.ts";
import { factsOfState, line, memberStates, sketches, hostStates, type State } from "./alphabet.ts";
import { cut, type Change, type Cut } from "./changes.ts";
import { hasQuorum, type Live } from "./live.ts";

export interface World {
  readonly label: () => string;
  readonly change: Change;
  readonly size: number;
  readonly request: PlanRequest;
  readonly facts: Facts;
}

const everyState = Object.keys(memberStates) as State[];
/** States of removed members. Differences in files do not matter for them. */
const goingStates: readonly State[] = [
  "level",
  "lagging",
  "hung",
  "stopped",
  "disk lost",
  "learner",
  "announced",
  "cut off, serving",
  "cut off, dead",
];
const strangerStates: readonly State[] = ["cut off, serving", "cut off, dead", "announced", "lagging"];
const hosts = Object.keys(hostStates) as State[];

/** All multisets of a size. */
export function* multisets(states: readonly State[], size: number, first = 0): Generator<State[]> {
  if (size === 0) {
    yield [];
    return;
  }
  for (let index = first; index < states.length; index += 1)
    for (const rest of multisets(states, size - 1, index)) yield [states[index] ?? "level", ...rest];
}

/** All combinations of a size, in every order of the members. */
export function* tuples(states: readonly State[], size: number): Generator<State[]> {
  if (size === 0) yield [];
  else for (const state of states) for (const rest of tuples(states, size - 1)) yield [state, ...rest];
}

/** States of new hosts: all are prepared, except for at most one. */
function* newHosts(size: number): Generator<State[]> {
  if (size === 0) yield [];
  else for (const state of hosts) yield [state, ...Array.from({ length: size - 1 }, (): State => "prepared")];
}

/** etcd allows one learner, and a difference of one minor version. */
function isPossible(states: readonly State[]): boolean {
  const learners = states.filter((state) => sketches[state].learner === true).length;
  return learners <= 1 && !(states.includes("a hop behind") && states.includes("a hop ahead"));
}

/**
 * Every world of a size for a change. Each is created only when its function is called.
 *
 * @param orders also tries members that differ only by name in every order
 */
export function* worldsOf(change: Change, size: number, orders = false): Generator<() => World> {
  const choose = orders ? tuples : multisets;
  const parts = cut(change, size);
  if (parts === undefined) return;
  const make = maker(change, size, parts);
  for (const gone of choose(goingStates, parts.gone.length))
    for (const moved of choose(everyState, parts.readdressed.length))
      for (const unexpected of parts.unexpected === undefined ? [[]] : choose(strangerStates, 1))
        for (const stay of choose(everyState, parts.stay.length)) {
          const old = [...stay, ...moved, ...gone, ...unexpected];
          if (!isPossible(old) || !old.some((state) => sketches[state].listed !== "absent")) continue;
          for (const added of newHosts(parts.added.length)) yield* make.every([...old, ...added]);
        }
}

/**
 * The world in which the members have these states.
 *
 * @param leader its index; -1 when there is no leader
 */
export function oneWorld(change: Change, states: readonly State[], size: number, leader = -1): World {
  const parts = cut(change, size);
  if (parts === undefined) throw new Error(`${size} members cannot change like that: ${change.name}`);
  return maker(change, size, parts).one(states, leader);
}

interface Maker {
  one(states: readonly State[], leader: number): World;
  /** The worlds with each member as the leader that can lead, and one without a leader. */
  every(states: readonly State[]): Generator<() => World>;
}

/** Creates worlds. Facts of a member are the same in all worlds of a change, so they are created once. */
function maker(change: Change, size: number, parts: Cut): Maker {
  const requests = new Map<string, PlanRequest>();
  const old = [...parts.stay, ...parts.readdressed, ...parts.gone];
  const cast: (readonly [MemberSpec, MemberFacts["membership"]])[] = [
    ...old.map((member) => [member, parts.gone.includes(member) ? "former" : "desired"] as const),
    ...(parts.unexpected === undefined ? [] : [[parts.unexpected, "unexpected"] as const]),
    ...parts.added.map((member) => [member, "desired"] as const),
  ];
  const made = new Map<string, MemberFacts>();
  const factsFor = (state: State, index: number): MemberFacts => {
    const key = `${index} ${state}`;
    const [member, membership] = cast[index] ?? [];
    if (member === undefined || membership === undefined) throw new Error(`no member ${index}`);
    const ready =
      made.get(key) ?? factsOfState(sketches[state], { membership, before: parts.before, member, base: change.from });
    made.set(key, ready);
    return ready;
  };
  // The same objects are used in many worlds, so that results for them can be cached.
  const seen = new Map<MemberFacts, MemberFacts[]>();
  const seenAs = (facts: MemberFacts, leads: boolean, served: boolean, quorate: boolean): MemberFacts => {
    const ways = seen.get(facts) ?? [];
    seen.set(facts, ways);
    return (ways[(leads ? 4 : 0) + (served ? 2 : 0) + (quorate ? 1 : 0)] ??= asSeen(facts, leads, served, quorate));
  };
  const name = (index: number): string => cast[index]?.[0].name ?? "";
  const world = (states: readonly State[], members: readonly MemberFacts[], leader: number): World => {
    const quorate = hasQuorum(members.map(liveOf));
    const served = members.some(({ serving, learner }) => serving === "yes" && !learner);
    const facts: Facts = {
      formed: "cafe",
      alarms: [],
      downgrade: change.from > change.to && states.includes("a hop behind") ? lineOf(change.to) : "",
      saved: [],
      members: Object.fromEntries(
        members.map((member, index) => [name(index), seenAs(member, index === leader, served, quorate)]),
      ),
    };
    const hops = hopsFrom(change, facts);
    const request = requests.get(hops.join()) ?? requestFor(change, parts, hops);
    requests.set(hops.join(), request);
    const label = (): string =>
      `${change.name}: ${states.map((state, index) => `${name(index)} ${cast[index]?.[1]} ${state}${index === leader ? " (leads)" : ""}`).join("; ")}`;
    return { label, change, size, request, facts };
  };
  return {
    one: (states, leader) => world(states, states.map(factsFor), leader),
    *every(states) {
      const members = states.map(factsFor);
      const leaders = hasQuorum(members.map(liveOf)) ? everyLeader(states, members) : [];
      for (const leader of [-1, ...leaders]) yield () => world(states, members, leader);
    },
  };
}

/** The members that can lead, but only one of several in the same state. */
function everyLeader(states: readonly State[], members: readonly MemberFacts[]): number[] {
  const seen = new Set<string>();
  return members.flatMap(({ learner, caughtUp, membership }, index) => {
    const key = `${states[index]} ${membership}`;
    if (learner || caughtUp !== "yes" || seen.has(key)) return [];
    seen.add(key);
    return [index];
  });
}

const lineOf = (index: number): string => (line[index] ?? "").split(".").slice(0, 2).join(".");

export const liveOf = ({ listed, learner, serving }: MemberFacts): Live => ({
  voter: listed !== "absent" && !learner,
  live: serving === "yes",
});

/** Without a quorum there is no leader. When no member serves, the member list is unknown. */
function asSeen(facts: MemberFacts, leader: boolean, served: boolean, quorate: boolean): MemberFacts {
  const list = served ? {} : ({ listed: "unknown", listedPeerUrl: "", learner: false } as const);
  const progress = quorate ? { leader } : ({ leader: false, caughtUp: "no" } as const);
  return { ...facts, ...list, ...progress };
}

/** The upgrade path from the running versions, as a survey finds it. */
function hopsFrom(change: Change, { members }: Facts): string[] {
  const goal = line[change.to] ?? "";
  const away = Object.values(members)
    .filter(({ version }) => version !== "" && version !== goal)
    .map(({ version }) => line.indexOf(version as (typeof line)[number]));
  if (away.length === 0) return [goal];
  const from = change.to < change.from ? Math.max(...away) : Math.min(...away);
  const [step, count] = [Math.sign(change.to - from), Math.abs(change.to - from)];
  return Array.from({ length: count }, (_, index) => line[from + step * (index + 1)] ?? "");
}

const requestFor = (change: Change, { wanted, unexpected }: Cut, hops: readonly string[]): PlanRequest => ({
  spec: wanted,
  goal: "running",
  version: line[change.to] ?? "",
  clusterId: "cafe",
  moveAside: [],
  // Otherwise a hazard check refuses the plan, because the disk may not be mounted.
  replaceData: wanted.members.map(({ name }) => name),
  hops,
  from: line[change.from],
  remove: change.unexpected === "to remove" && unexpected !== undefined ? [unexpected.name] : [],
  downtime: change.downtime ?? false,
  suffix: "1",
});
