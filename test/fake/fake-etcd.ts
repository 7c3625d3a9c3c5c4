/** The clusters that are formed by the etcd processes on all fake machines. */
import { fenceAddress } from "../../src/cluster-file/fence.ts";
import type { ListedMember } from "../../src/adapters/etcd/cluster.ts";
import type { Clock } from "../../src/base/time/clock.ts";
import { placesIn } from "./fake-authority.ts";
import {
  placeOf,
  readIdentity,
  replicaKey,
  writeIdentity,
  type FakeIdentity,
  type FakeVoter,
} from "./fake-identity.ts";
import type { FakeMachine } from "./fake-machine.ts";
import { LaunchFailure, type FakeProcess } from "./fake-process.ts";
import {
  dialAll,
  hasQuorum,
  takesPart,
  newReplica,
  settleLine,
  versionRefusal,
  connectedVoters,
  type FakeReplica,
} from "./fake-replica.ts";

/** Milliseconds from a process's start to its peer listener, and from a quorum of processes to an elected leader. */
export const peerDelay = 20;
export const electionDelay = 80;
/** Milliseconds in which a new member gets the data of the others. */
const catchUpDelay = 300;

const asRoot = { owner: "root", group: "root" };

export class FakeEtcd {
  readonly #machines: readonly FakeMachine[];
  readonly #clock: Clock;
  readonly #replicas = new Map<string, FakeReplica>();
  /** Processes that have notified systemd that they serve. */
  readonly #ready = new WeakSet<FakeProcess>();
  /** Members that started without data although they had data before, which must never happen. */
  readonly amnesia: string[] = [];
  /** Names of members that report missing connections with each other; this has no other effect here. */
  cut: readonly string[] = [];
  /** Whether members log their Raft streams, as they do unless the log level is raised. */
  logsStreams = true;
  /** Whether a member, by name, cannot establish a new connection to another; existing connections stay. */
  blocked: (from: string, to: string) => boolean = () => false;

  constructor(machines: readonly FakeMachine[], clock: Clock) {
    this.#machines = machines;
    this.#clock = clock;
  }

  /** Connects the supervisor of a machine to the clusters. */
  wire(machine: FakeMachine): void {
    machine.supervisor.admit = (process) => this.#admit(machine, process);
    machine.supervisor.join = (initial, name) => this.#joinCluster(initial, name);
    machine.listedBy = (identity) => listingOf(this.#replicas.get(replicaKey(identity)) ?? newReplica(identity));
    if (machine.kubelet === undefined) return;
    machine.kubelet.servesReads = (process) =>
      this.serves(process) &&
      this.leaderOf(process).leaderId !== "0" &&
      this.of(process).members.get(process.identity.memberId)?.learner === false;
  }

  /** The running members refuse a member that starts without data although it has served before. */
  #admit(machine: FakeMachine, process: FakeProcess): void {
    this.settle();
    const { memberId } = process.identity;
    const replica = this.#replicas.get(replicaKey(process.identity));
    const key = `${replicaKey(process.identity)}/${memberId}`;
    // kubelet starts a member without data by itself.
    if (process.fresh && machine.had.has(key) && machine.kubelet?.isOnItsOwn !== true)
      this.amnesia.push(`${machine.name} started without data as ${key}`);
    machine.had.add(key);
    if (this.#isLedElsewhere(process)) throw new LaunchFailure("panic: tocommit(14) is out of range [lastIndex(4)]");
    if (replica === undefined) return;
    if (process.joined && machine.kubelet !== undefined && replica.members.get(memberId)?.clientUrl !== undefined)
      writeIdentity(machine.files, process.place, { ...process.identity, isBlank: true }, asRoot);
    if (readIdentity(machine.files, process.place)?.isBlank === true)
      throw new LaunchFailure("panic: tocommit(14) is out of range [lastIndex(0)]");
    const asked = [...replica.servesFrom.keys()].some((other) => this.#serves(replica, other));
    if (process.fresh && !process.joined && asked && replica.members.get(memberId)?.clientUrl !== undefined)
      throw new LaunchFailure(`member ${memberId} has already been bootstrapped`);
    const refusal = versionRefusal(replica, process.version);
    if (refusal !== undefined) throw new LaunchFailure(refusal);
  }

  /** Whether it has founded a cluster with the IDs that it has in another, whose leader therefore reaches it. */
  #isLedElsewhere({ identity: { clusterId, memberId, history = "" } }: FakeProcess): boolean {
    const leads = ([key, replica]: [string, FakeReplica]): boolean =>
      key !== replicaKey({ clusterId, history }) &&
      replica.id === clusterId &&
      replica.members.has(memberId) &&
      hasQuorum(replica);
    return history.startsWith("founded") && [...this.#replicas].some(leads);
  }

  /** A joining member gets the member list from the others, and exits when it differs from its own. */
  #joinCluster(initial: readonly FakeVoter[], name: string): FakeIdentity {
    const self = initial.find((entry) => entry.name === name);
    for (const { peerUrl } of initial) {
      const process = peerUrl === self?.peerUrl ? undefined : this.at("peer", peerUrl);
      const replica = process && this.#replicas.get(replicaKey(process.identity));
      if (process === undefined || replica === undefined || !this.peerListens(process) || !hasQuorum(replica)) continue;
      const entries = [...replica.members.values()];
      const [reported, known] = [initial, entries].map((list) =>
        list
          .map((entry) => entry.peerUrl)
          .toSorted()
          .join(" "),
      );
      if (initial.length !== entries.length)
        throw new LaunchFailure("error validating peerURLs: member count is unequal");
      if (reported !== known)
        throw new LaunchFailure("error validating peerURLs: unmatched member while checking PeerURLs");
      const entry = entries.find((other) => other.peerUrl === self?.peerUrl);
      if (entry !== undefined) return { ...process.identity, memberId: entry.id, voters: entries };
    }
    throw new LaunchFailure("cannot fetch cluster info from peer urls: could not retrieve cluster information");
  }

  /** Updates all clusters from the running processes. Called before each read, so changes need no notification. */
  settle(): void {
    for (const { kubelet } of this.#machines) kubelet?.sync();
    this.#publish();
    this.#endRemovedMembers();
    const running = this.#machines.flatMap(({ supervisor: { process } }) => (process === undefined ? [] : [process]));
    for (const process of running) this.#register(process);
    for (const [key, replica] of this.#replicas) {
      for (const process of replica.servesFrom.keys())
        if (!running.includes(process)) replica.servesFrom.delete(process);
      const urlOf = ({ identity }: FakeProcess): string => replica.members.get(identity.memberId)?.peerUrl ?? "";
      dialAll(replica, (from, to) => !this.blocked(from.name, to.name) && this.covers(to, "peer", urlOf(to)));
      this.#elect(replica);
      settleLine(replica);
      if (replica.servesFrom.size === 0 && !this.#hasData(key)) this.#replicas.delete(key);
    }
  }

  #replica(identity: FakeIdentity): FakeReplica {
    const replica = this.#replicas.get(replicaKey(identity)) ?? newReplica(identity);
    this.#replicas.set(replicaKey(identity), replica);
    return replica;
  }

  /** Simulates that a member has served before. */
  remember(identity: FakeIdentity, clientUrl: string): void {
    const entry = this.#replica(identity).members.get(identity.memberId);
    if (entry !== undefined) entry.clientUrl = clientUrl;
  }

  #register(process: FakeProcess): void {
    const replica = this.#replica(process.identity);
    if (!replica.servesFrom.has(process)) replica.servesFrom.set(process, Number.POSITIVE_INFINITY);
    // A member that was removed while it was stopped learns this from the others when it starts.
    if (!replica.members.has(process.identity.memberId) && hasQuorum(replica) && !replica.endsAt.has(process))
      replica.endsAt.set(process, this.#clock.now() + peerDelay);
  }

  /** The process of a removed member exits with code 0. */
  #endRemovedMembers(): void {
    for (const { endsAt } of this.#replicas.values())
      for (const [process, at] of endsAt) {
        if (this.#clock.now() < at) continue;
        endsAt.delete(process);
        this.machineOf(process)?.supervisor.exit("the member has been permanently removed from the cluster");
      }
  }

  #elect(replica: FakeReplica): void {
    const now = this.#clock.now();
    const { servesFrom } = replica;
    if (!hasQuorum(replica)) {
      replica.leader = undefined;
      // Serving processes continue to serve; starting ones wait for the next election.
      for (const [process, from] of servesFrom) if (from > now) servesFrom.set(process, Number.POSITIVE_INFINITY);
      return;
    }
    for (const [process, from] of servesFrom)
      if (from === Number.POSITIVE_INFINITY && takesPart(replica, process))
        servesFrom.set(process, now + electionDelay);
    const connected = connectedVoters(replica);
    if (replica.leader !== undefined && connected.includes(replica.leader)) return;
    const rank = (process: FakeProcess): string => replica.members.get(process.identity.memberId)?.peerUrl ?? "";
    const least = Math.min(...connected.map((process) => this.lagOf(process)));
    const level = connected.filter((process) => this.lagOf(process) === least);
    // Any of them may be elected; a fixed order keeps tests reproducible.
    replica.leader = level.toSorted((a, b) => (rank(a) < rank(b) ? -1 : 1))[(replica.term - 1) % level.length];
    replica.term += 1;
  }

  #publish(): void {
    for (const replica of this.#replicas.values()) {
      if (!hasQuorum(replica)) continue;
      for (const process of replica.servesFrom.keys()) {
        const entry = replica.members.get(process.identity.memberId);
        if (entry === undefined || !this.#serves(replica, process) || !takesPart(replica, process)) continue;
        entry.name = process.name;
        entry.clientUrl = process.clientUrl;
        if (this.#ready.has(process)) continue;
        this.#ready.add(process);
        this.machineOf(process)?.supervisor.ready();
      }
    }
  }

  #hasData(key: string): boolean {
    const identities = this.#machines.flatMap(({ files, member }) => readIdentity(files, placeOf(member)) ?? []);
    return identities.some((identity) => replicaKey(identity) === key);
  }

  #serves(replica: FakeReplica, process: FakeProcess): boolean {
    return (replica.servesFrom.get(process) ?? Number.POSITIVE_INFINITY) <= this.#clock.now();
  }

  machineOf(process: FakeProcess): FakeMachine | undefined {
    return this.#machines.find(({ supervisor }) => supervisor.process === process);
  }

  /** The process that listens on a URL, on a machine that has power, even if ssh cannot reach it. */
  at(api: "client" | "peer", url: string): FakeProcess | undefined {
    this.settle();
    const running = this.#machines.filter(({ powered }) => powered).map(({ supervisor: { process } }) => process);
    // Every session reaches fenced members.
    const isFencedAt = ({ clientUrl, listen }: FakeProcess): boolean =>
      clientUrl === url && listen[api].join().includes(fenceAddress);
    return running.find(
      (process) => process !== undefined && (process.listen[api].includes(url) || isFencedAt(process)),
    );
  }

  /** Whether the certificate of a process covers the address in the URL. */
  covers(process: FakeProcess, api: "client" | "peer", url: string): boolean {
    const path = process.shows[api];
    if (path === "") return true;
    return placesIn(this.machineOf(process)?.files.text(path) ?? "").includes(new URL(url).hostname);
  }

  peerListens(process: FakeProcess): boolean {
    return this.#clock.now() >= process.startedAt + peerDelay;
  }

  serves(process: FakeProcess): boolean {
    const replica = this.#replicas.get(replicaKey(process.identity));
    return replica !== undefined && this.#serves(replica, process);
  }

  /** The cluster of a running process. */
  of(process: FakeProcess): FakeReplica {
    return this.#replica(process.identity);
  }

  /** Number of log entries that a member does not have yet. */
  lagOf(process: FakeProcess): number {
    const { index, servesFrom } = this.of(process);
    const from = process.fresh ? (servesFrom.get(process) ?? Number.POSITIVE_INFINITY) + catchUpDelay : 0;
    const behind = process.joined && this.#clock.now() < from ? index : 0;
    return Math.min(index, Math.max(behind, this.machineOf(process)?.lagging ?? 0));
  }

  /** Hex ID of the leader that a member knows; "0" when there is none. */
  leaderOf(process: FakeProcess): { leaderId: string; term: number } {
    const replica = this.of(process);
    return {
      leaderId: takesPart(replica, process) ? (replica.leader?.identity.memberId ?? "0") : "0",
      term: replica.term,
    };
  }

  /** Initial members have their names from the start. Client URLs are published when a member first serves. */
  listing(process: FakeProcess): ListedMember[] {
    return listingOf(this.of(process));
  }
}

const listingOf = ({ members }: FakeReplica): ListedMember[] =>
  [...members.values()].map(({ id, name, peerUrl, clientUrl, learner }) => ({
    id,
    name,
    peerUrls: [peerUrl],
    clientUrls: clientUrl === undefined ? [] : [clientUrl],
    isLearner: learner,
  }));
