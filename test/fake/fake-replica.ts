/** The replicated state of a fake cluster. It is kept as long as a machine has data of the cluster. */
import type { Alarm } from "../../src/adapters/etcd/cluster.ts";
import { quorumOf } from "../../src/engine/observe/quorum.ts";
import { lineOf } from "../../src/base/versions/versions.ts";
import type { FakeIdentity } from "./fake-identity.ts";
import type { FakeProcess } from "./fake-process.ts";

/** An entry of the member list. */
export interface FakeEntry {
  readonly id: string;
  /** "" until it has started, except for initial members. */
  name: string;
  peerUrl: string;
  /** The published client URL; undefined until it first serves. */
  clientUrl: string | undefined;
  learner: boolean;
}

export interface FakeReplica {
  readonly id: string;
  /** By ID. */
  readonly members: Map<string, FakeEntry>;
  /** The time from which each running process serves; kept while it runs, even without a quorum. */
  readonly servesFrom: Map<FakeProcess, number>;
  /** Processes of removed members, and the time at which they exit. */
  readonly endsAt: Map<FakeProcess, number>;
  /** The processes to which each running process has connected, and how often each member's connection was lost. */
  readonly dialled: Map<FakeProcess, { readonly to: Set<FakeProcess>; readonly lost: Map<string, number> }>;
  leader: FakeProcess | undefined;
  term: number;
  /** Entries of the log; a member's lag is taken from it. */
  index: number;
  /** Cluster version, MAJOR.MINOR; "" until all members have reported theirs. */
  line: string;
  /** Target version of an enabled downgrade, and the time at which it was enabled. */
  downgrade: { readonly line: string; readonly since: number } | undefined;
  alarms: readonly Alarm[];
  revision: number;
  compacted: number;
  /** Revisions that delete a key and write it again. */
  rewrites: readonly number[];
  /** It was compacted at one of them. */
  hasLostValues: boolean;
}

/** Long enough that a member can lag far behind. */
export const firstIndex = 20_000;

export function newReplica({ clusterId, voters }: FakeIdentity): FakeReplica {
  return {
    id: clusterId,
    members: new Map(
      voters.map(({ id, name, peerUrl }) => [id, { id, name, peerUrl, clientUrl: undefined, learner: false }]),
    ),
    servesFrom: new Map(),
    dialled: new Map(),
    endsAt: new Map(),
    leader: undefined,
    term: 1,
    index: firstIndex,
    line: "",
    downgrade: undefined,
    alarms: [],
    revision: 1,
    compacted: 0,
    rewrites: [],
    hasLostValues: false,
  };
}

export const votersOf = ({ members }: FakeReplica): FakeEntry[] =>
  [...members.values()].filter(({ learner }) => !learner);

const minor = (line: string): number => Number(line.split(".")[1] ?? 0);

/** Whether a process listens at its peer URL in the member list. */
export function isInTouch({ members }: FakeReplica, { identity, listen }: FakeProcess): boolean {
  const entry = members.get(identity.memberId);
  return entry !== undefined && listen.peer.includes(entry.peerUrl);
}

/** Running voters that are connected to a majority. */
export function connectedVoters(replica: FakeReplica): FakeProcess[] {
  const running = [...replica.servesFrom.keys()].filter(
    (process) => replica.members.get(process.identity.memberId)?.learner === false,
  );
  const majority = quorumOf(votersOf(replica).length);
  return running.filter((one) => running.filter((other) => exchange(replica, one, other)).length >= majority);
}

/** Whether a member is connected to the cluster. It is enough that it can connect to the others. */
export const takesPart = (replica: FakeReplica, process: FakeProcess): boolean =>
  connectedVoters(replica).some((voice) => exchange(replica, voice, process));

/** A connection carries messages in both directions, regardless of which side established it. */
const exchange = ({ dialled }: FakeReplica, one: FakeProcess, other: FakeProcess): boolean =>
  one === other || dialled.get(one)?.to.has(other) === true || dialled.get(other)?.to.has(one) === true;

/** Each process connects to all others that it is not connected to. A connection stays until either process ends. */
export function dialAll(replica: FakeReplica, canDial: (from: FakeProcess, to: FakeProcess) => boolean): void {
  const { dialled, servesFrom } = replica;
  for (const from of dialled.keys()) if (!servesFrom.has(from)) dialled.delete(from);
  for (const from of servesFrom.keys()) {
    const own = dialled.get(from) ?? { to: new Set(), lost: new Map<string, number>() };
    dialled.set(from, own);
    for (const to of own.to) {
      const { memberId } = to.identity;
      if (servesFrom.has(to)) continue;
      own.to.delete(to);
      own.lost.set(memberId, (own.lost.get(memberId) ?? 0) + 1);
    }
    for (const to of servesFrom.keys()) if (to !== from && isInTouch(replica, to) && canDial(from, to)) own.to.add(to);
  }
}

export const hasQuorum = (replica: FakeReplica): boolean =>
  connectedVoters(replica).length >= quorumOf(votersOf(replica).length) && votersOf(replica).length > 0;

/** The error of a binary with this version for the data and the cluster that it finds; undefined when it starts. */
export function versionRefusal({ line, downgrade }: FakeReplica, version: string): string | undefined {
  const own = lineOf(version);
  if (line === "" || own === line || own === downgrade?.line) return undefined;
  if (minor(own) < minor(line))
    return `cluster cannot be downgraded (current version: ${version} is lower than determined cluster version: ${line})`;
  return minor(own) > minor(line) + 1 ? `storage of ${line} cannot be read by ${version}` : undefined;
}

/** The cluster version is that of the oldest member. It decreases only during an enabled downgrade. */
export function settleLine(replica: FakeReplica): void {
  const processes = [...replica.members.keys()].map((id) =>
    [...replica.servesFrom.keys()].find(({ identity }) => identity.memberId === id),
  );
  const lines = processes.map((process) => (process === undefined ? "" : lineOf(process.version)));
  if (lines.length === 0 || lines.includes("")) return;
  const oldest = lines.reduce((low, line) => (minor(line) < minor(low) ? line : low));
  const { downgrade, line } = replica;
  if (downgrade !== undefined) {
    if (lines.some((other) => other !== downgrade.line)) return;
    replica.line = downgrade.line;
    replica.downgrade = undefined;
  } else if (line === "" || minor(oldest) > minor(line)) replica.line = oldest;
}

/** Milliseconds until every member has converted its storage for the older version. */
const rewriting = 2_000;

/** The storage version, MAJOR.MINOR, which etcd reports from 3.6 on. */
export function storageOf({ line, downgrade }: FakeReplica, version: string, now: number): string {
  if (version === "" || minor(lineOf(version)) < 6) return "";
  return downgrade !== undefined && now >= downgrade.since + rewriting ? downgrade.line : line;
}
