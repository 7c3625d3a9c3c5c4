/** Membership changes of a fake cluster, with the errors of etcd (such as mayAddMember in server/etcdserver). */
import { EtcdError } from "../../src/adapters/etcd/cluster.ts";
import { memberIdOf } from "../../src/adapters/etcd/identity.ts";
import { quorumOf } from "../../src/engine/observe/quorum.ts";
import { compareVersions, lineOf } from "../../src/base/versions/versions.ts";
import type { FakeProcess } from "./fake-process.ts";
import { peerDelay } from "./fake-etcd.ts";
import { hasQuorum, isInTouch, votersOf, type FakeEntry, type FakeReplica } from "./fake-replica.ts";

/** Milliseconds for which peers must have been connected. */
export const healthInterval = 5_000;
/** Milliseconds until the process of a removed member exits. */
const exitDelay = 1_000;

const precondition = (text: string): EtcdError => new EtcdError("status", `etcdserver: ${text}`, 9);
const unhealthy = (): EtcdError => new EtcdError("status", "etcdserver: unhealthy cluster", 14);
const tooFewStarted = (): EtcdError => precondition("re-configuration failed due to not enough started members");

export interface Asked {
  readonly replica: FakeReplica;
  /** The member that received the request. */
  readonly process: FakeProcess;
  /** Fake clock, milliseconds. */
  readonly now: number;
  /** Entries that a member lacks. */
  readonly lagOf: (process: FakeProcess) => number;
}

export function addMember({ replica, process, now }: Asked, peerUrl: string, isLearner: boolean): void {
  mustHaveQuorum(replica);
  const voters = votersOf(replica);
  const connected = connectedFor(replica, process, now);
  // Older versions refuse when any member is down, even if there is a quorum (etcd-io/etcd#21667, #21669).
  const needed =
    isPatched(process, "3.5.30", "3.6.11") && voters.length > 1 ? quorumOf(voters.length + 1) : voters.length;
  if (connected < needed) throw unhealthy();
  const entries = [...replica.members.values()];
  if (entries.some((entry) => entry.peerUrl === peerUrl)) throw precondition("Peer URLs already exists");
  if (entries.some(({ learner }) => learner)) throw precondition("too many learner members in cluster");
  replica.index += 1;
  const id = memberIdOf([peerUrl], `added by entry ${replica.index} of ${replica.id}`);
  replica.members.set(id, { id, name: "", peerUrl, clientUrl: undefined, learner: isLearner });
}

export function promoteMember({ replica, lagOf }: Asked, id: string): void {
  mustHaveQuorum(replica);
  const entry = entryOf(replica, id);
  if (!entry.learner) throw precondition("can only promote a learner member");
  const own = processOf(replica, id);
  if (own === undefined || !isInTouch(replica, own) || lagOf(own) > 0.1 * replica.index)
    throw precondition("can only promote a learner member which is in sync with leader");
  const started = votersOf(replica).filter(({ clientUrl }) => clientUrl !== undefined).length + 1;
  if (started < quorumOf(votersOf(replica).length + 1)) throw tooFewStarted();
  replica.index += 1;
  entry.learner = false;
}

export function removeMember({ replica, process, now }: Asked, id: string): void {
  mustHaveQuorum(replica);
  const entry = entryOf(replica, id);
  if (!entry.learner) mustDoWithout(replica, process, now, id);
  replica.index += 1;
  replica.members.delete(id);
  const own = processOf(replica, id);
  if (own !== undefined) replica.endsAt.set(own, now + exitDelay);
}

function mustDoWithout(replica: FakeReplica, asked: FakeProcess, now: number, id: string): void {
  const others = votersOf(replica).filter((voter) => voter.id !== id);
  const started = others.filter(({ clientUrl }) => clientUrl !== undefined).length;
  if (started < quorumOf(others.length)) throw tooFewStarted();
  const own = processOf(replica, id);
  if (own === undefined || !isInTouch(replica, own)) return;
  if (connectedFor(replica, asked, now) - 1 < quorumOf(others.length)) throw unhealthy();
}

export function updateMember({ replica, process }: Asked, id: string, peerUrl: string): void {
  mustHaveQuorum(replica);
  const entry = entryOf(replica, id);
  if ([...replica.members.values()].some((other) => other !== entry && other.peerUrl === peerUrl))
    throw precondition("Peer URLs already exists");
  replica.index += 1;
  entry.peerUrl = peerUrl;
  // In older versions, an update turns a learner into a voter (etcd-io/etcd#21694).
  if (!isPatched(process, "3.5.31", "3.6.12")) entry.learner = false;
}

export function changeDowngrade(
  { replica, process, now }: Asked,
  action: "validate" | "enable" | "cancel",
  line: string,
): void {
  if (compareVersions(process.version, "3.6.0") < 0) throw new EtcdError("status", "unknown method", 12);
  mustHaveQuorum(replica);
  if (action === "cancel") {
    if (replica.downgrade === undefined) throw precondition("no inflight downgrade job");
    replica.downgrade = undefined;
    return;
  }
  if (replica.downgrade !== undefined) throw precondition("cluster has a downgrade job in progress");
  const [major, minor = 0] = replica.line.split(".").map(Number);
  if (line !== `${major}.${minor - 1}`)
    throw new EtcdError("status", "etcdserver: invalid downgrade target version", 3);
  if (action === "enable") replica.downgrade = { line, since: now };
}

export function mustHaveQuorum(replica: FakeReplica): void {
  if (!hasQuorum(replica)) throw new EtcdError("deadline", "etcdserver: request timed out", 4);
}

function entryOf(replica: FakeReplica, id: string): FakeEntry {
  const entry = replica.members.get(id);
  if (entry === undefined) throw new EtcdError("status", "etcdserver: member not found", 5);
  return entry;
}

const processOf = ({ servesFrom }: FakeReplica, id: string): FakeProcess | undefined =>
  [...servesFrom.keys()].find(({ identity }) => identity.memberId === id);

/** Number of voters that `asked` has been connected to for long enough, itself included. */
function connectedFor(replica: FakeReplica, asked: FakeProcess, now: number): number {
  return votersOf(replica).filter(({ id }) => {
    if (id === asked.identity.memberId) return true;
    const other = processOf(replica, id);
    if (other === undefined || !isInTouch(replica, other)) return false;
    return now - (Math.max(other.startedAt, asked.startedAt) + peerDelay) >= healthInterval;
  }).length;
}

/** Whether a member's version has a change that came with these patch versions, or is a later minor version. */
function isPatched({ version }: FakeProcess, ...since: readonly string[]): boolean {
  const patched = since.find((one) => lineOf(one) === lineOf(version));
  return patched === undefined
    ? compareVersions(version, since.at(-1) ?? "") > 0
    : compareVersions(version, patched) >= 0;
}
