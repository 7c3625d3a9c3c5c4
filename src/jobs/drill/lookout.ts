/** Asks every member for its status throughout a drill, and ends the fault when a second member gets into trouble. */
import { EtcdError, type Cluster, type MemberStatus } from "../../adapters/etcd/cluster.ts";
import type { Clock } from "../../base/time/clock.ts";
import type { Lookout } from "../../world/world.ts";
import type { Sighting, Span } from "./sightings.ts";

export interface Voter {
  readonly name: string;
  readonly id: string;
  readonly url: string;
}

export interface LookoutOptions {
  readonly voters: readonly Voter[];
  /** The member with the fault. */
  readonly member: string;
  /** Milliseconds without a leader after which another member is in trouble. */
  readonly leaderlessMs: number;
  readonly cluster: Cluster;
  readonly clock: Clock;
  readonly signal: AbortSignal | undefined;
}

const pauseMs = 200;
const deadlineMs = 1_000;

export class DrillLookout implements Lookout {
  readonly sightings: Sighting[] = [];
  /** The time in which the fault is known to have lasted. */
  fault: (Span & { readonly isWhole: boolean }) | undefined;
  /** The first one of a second member. */
  trouble: string | undefined;
  /** Aborted when the fault has to end. */
  readonly signal: AbortSignal;
  readonly #options: LookoutOptions;
  readonly #alarm = new AbortController();
  #now = (): number => 0;

  constructor(options: LookoutOptions) {
    this.#options = options;
    this.signal = AbortSignal.any([this.#alarm.signal, ...(options.signal ? [options.signal] : [])]);
  }

  /** @param now the clock of the clients' history */
  async during<T>(now: () => number, work: () => Promise<T>): Promise<T> {
    this.#now = now;
    const ending = new AbortController();
    const watching = Promise.all(this.#options.voters.map((voter) => this.#watch(voter, ending.signal)));
    watching.catch(() => undefined); // Reported below.
    try {
      return await work();
    } finally {
      ending.abort();
      await watching;
    }
  }

  async whileFaultLasts(milliseconds: number): Promise<void> {
    const from = this.#now();
    await this.#options.clock.sleep(milliseconds, this.signal);
    // If this process was held up, the host has ended the fault meanwhile.
    this.fault = { from, to: Math.min(this.#now(), from + milliseconds), isWhole: !this.signal.aborted };
  }

  async #watch({ name, url }: Voter, ending: AbortSignal): Promise<void> {
    const { cluster, clock, voters, member, leaderlessMs } = this.#options;
    let misses = 0;
    let ledAt = this.#now();
    while (!ending.aborted) {
      const from = this.#now();
      const answer = await cluster.member(url).status(deadlineMs).catch(asAnswer);
      const to = this.#now();
      const status = answer instanceof EtcdError ? undefined : answer;
      const leaderId = status?.leaderId ?? "0";
      const leader = leaderId === "0" ? undefined : (voters.find(({ id }) => id === leaderId)?.name ?? leaderId);
      const seen = status && { term: status.raftTerm, index: status.raftIndex, leader };
      this.sightings.push({ member: name, from, to, status: seen });
      misses = status === undefined ? misses + 1 : 0;
      if (leader !== undefined) ledAt = to;
      const alarm = status?.errors.find((error) => /alarm/i.test(error));
      if (name !== member && misses > 1) this.#report(`${name} stopped answering`);
      else if (name !== member && alarm !== undefined) this.#report(`${name} reported ${alarm.trim()}`);
      else if (name !== member && to - ledAt > leaderlessMs) this.#report(`${name} lost its leader`);
      await clock.sleep(pauseMs, ending);
    }
  }

  #report(trouble: string): void {
    this.trouble ??= trouble;
    this.#alarm.abort();
  }
}

function asAnswer(error: unknown): MemberStatus | EtcdError {
  if (error instanceof EtcdError) return error;
  throw error;
}
