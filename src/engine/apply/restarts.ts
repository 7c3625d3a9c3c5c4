/** Checks whether connections with restarted members work in both directions; etcd reports them as active too early. */
import { everyone, type Spec } from "../../cluster-file/spec.ts";
import type { PeerLink } from "../../adapters/etcd/cluster.ts";
import { reachableHost, type Observation } from "../observe/observation.ts";
import { linesSince } from "../../base/files/log-lines.ts";
import { peersDialledBothWays } from "../observe/peer-streams.ts";
import { isLocalCluster } from "../../cluster-file/local-cluster.ts";
import { startIn, settingOf } from "../observe/member-start.ts";
import { keptUnitPath } from "../observe/question.ts";

/** Milliseconds that etcd has for a dial besides the election timeout: one second, five for an answer, one to spare. */
const dialMargin = 7_000;
/** Milliseconds for a dial when all members are on one machine, where it is answered or refused at once. */
const localDialTimeout = 1_000;

/**
 * @returns milliseconds for which a connection with a started member must be active without a failure before it counts,
 * unless the member's log shows both dials. etcd reports a peer as active as soon as either side has dialled the other
 * (rafthttp/stream.go). Without the log, only a failed dial shows that the other direction is missing, and a dial may
 * last as long as the longest election timeout in use: that of the cluster file, or an earlier one in a unit.
 */
export function dialTimeoutOf(spec: Spec, hosts: Observation["hosts"]): number {
  if (isLocalCluster(spec)) return localDialTimeout;
  const inUnits = everyone(spec).flatMap((member) => {
    const host = reachableHost({ hosts }, member.name);
    const kept = startIn(host?.texts[keptUnitPath(member)] ?? "");
    return [settingOf(member, host, "election-timeout"), kept.flags["election-timeout"]?.value];
  });
  const used = [spec.etcd.settings["election-timeout"], ...inUnits.filter((timeout) => timeout !== undefined)];
  return dialMargin + Math.max(...used.map((timeout) => Number(timeout ?? "1000") || 1_000));
}

interface Steady {
  readonly disconnects: number;
  /** Milliseconds on the monotonic clock. */
  readonly since: number;
  /** Name of the end that was started last. Its log since then is about the present processes of both ends. */
  readonly witness: string;
  /** That log has shown both dials. */
  readonly isLogged: boolean;
}

interface Start {
  readonly name: string;
  /** Whether there was a quorum right before the start. */
  readonly hadQuorum: boolean;
  /** Higher for a later start. */
  readonly order: number;
  /** The member was only cut off or frozen, until this time: milliseconds since the epoch, by this machine's clock. */
  readonly interruptedUntil?: number;
}

/** Milliseconds before quorate learns of a fault's end, in which the member may have dialled already. */
const endMargin = 1_000;

/** The log of a process that was only interrupted still has the dials from before the fault. They prove nothing. */
function logSince({ name, interruptedUntil }: Start, hosts: Observation["hosts"]): readonly string[] {
  const { streamLog = [], clockSkew } = reachableHost({ hosts }, name) ?? {};
  if (interruptedUntil === undefined) return streamLog;
  return clockSkew === undefined ? [] : linesSince(streamLog, interruptedUntil + clockSkew - endMargin);
}

export class Restarts {
  readonly #timeout: number;
  #starts = 0;
  /** Members that were started in this run, by ID. */
  readonly #started = new Map<string, Start>();
  /** The same by name, for members whose ID is not known until they serve. */
  readonly #unidentified = new Map<string, Start>();
  /** By "FROM TO": since when a connection has been active without another failure. */
  readonly #steady = new Map<string, Steady>();

  /** @param timeout as returned by `dialTimeoutOf` */
  constructor(timeout: number) {
    this.#timeout = timeout;
  }

  /**
   * @param before the members' answers from right before the start
   * @param hadQuorum whether there was a quorum before the start
   */
  note(name: string, before: Observation["etcd"], hadQuorum = true): void {
    this.#note({ name, hadQuorum }, before);
  }

  /** @param until when the member's cut or freeze has ended, in milliseconds since the epoch */
  noteInterruption(name: string, before: Observation["etcd"], until: number): void {
    this.#note({ name, hadQuorum: true, interruptedUntil: until }, before);
  }

  #note(start: Omit<Start, "order">, before: Observation["etcd"]): void {
    this.#starts += 1;
    this.#unidentified.set(start.name, { ...start, order: this.#starts });
    this.#identify(before);
  }

  /** Whether this run has started a member. */
  get hasStarted(): boolean {
    return this.#starts > 0;
  }

  #identify(etcd: Observation["etcd"]): void {
    for (const [name, start] of this.#unidentified) {
      const own = etcd[name];
      if (own?.state !== "serving") continue;
      const id = own.status.memberId;
      this.#unidentified.delete(name);
      this.#started.set(id, start);
      for (const pair of this.#steady.keys()) if (pair.split(" ").includes(id)) this.#steady.delete(pair);
    }
  }

  /**
   * @returns the same answers; connections with started members are inactive until both sides have dialled, as a log
   * shows or as they must have by now
   * @param relied whether a step depends on them. If not, connections of members that were started without a quorum
   * count at once, so that the first start of a cluster is not delayed
   * @param hosts observed together with these answers, or after them
   */
  proven(etcd: Observation["etcd"], now: number, relied = true, hosts: Observation["hosts"] = {}): Observation["etcd"] {
    this.#identify(etcd);
    const judge = (link: PeerLink): PeerLink => this.#judge(link, now, relied, hosts);
    return Object.fromEntries(
      Object.entries(etcd).map(([name, endpoint]) => [
        name,
        endpoint.state === "serving" && endpoint.links !== undefined
          ? { ...endpoint, links: endpoint.links.map(judge) }
          : endpoint,
      ]),
    );
  }

  /**
   * The members with connections that were active at the last check and do not count yet. Their logs may show them.
   * @returns by name, the milliseconds for which the oldest of these connections has been active
   */
  unproven(now: number): ReadonlyMap<string, number> {
    const waited = new Map<string, number>();
    for (const steady of this.#steady.values()) {
      const { witness, since } = steady;
      if (!this.#counts(steady, now)) waited.set(witness, Math.max(waited.get(witness) ?? 0, now - since));
    }
    return waited;
  }

  #counts({ isLogged, since }: Steady, now: number): boolean {
    return isLogged || now - since >= this.#timeout;
  }

  #judge(link: PeerLink, now: number, relied: boolean, hosts: Observation["hosts"]): PeerLink {
    const { from, to, active, disconnects } = link;
    const starts = [from, to].flatMap((id) => this.#started.get(id) ?? []);
    const [last] = starts.toSorted((one, other) => other.order - one.order);
    if (last === undefined) return link;
    const pair = `${from} ${to}`;
    if (!active) {
      this.#steady.delete(pair);
      return link;
    }
    const known = this.#steady.get(pair);
    const unbroken = known?.disconnects === disconnects ? known : undefined;
    const peer = this.#started.get(from) === last ? to : from;
    const log = logSince(last, hosts);
    const steady: Steady = {
      disconnects,
      since: unbroken?.since ?? now,
      witness: last.name,
      isLogged: unbroken?.isLogged === true || peersDialledBothWays(log).includes(peer),
    };
    this.#steady.set(pair, steady);
    const isTaken = !relied && !starts.some(({ hadQuorum }) => hadQuorum);
    return isTaken || this.#counts(steady, now) ? link : { ...link, active: false };
  }
}
