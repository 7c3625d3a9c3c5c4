/** The time from the loss of a member until healing has removed it, in which its host may still put it back. */
import type { Host } from "../../adapters/host/host.ts";
import type { Loss } from "../../adapters/records/drill-report.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { Clock } from "../../base/time/clock.ts";
import type { MemberSpec } from "../../cluster-file/spec.ts";
import type { HashComparison } from "../../engine/observe/hashes.ts";
import { returnOf, returnSeconds, type ScheduleReturn } from "../../engine/steps/schedule-return.ts";

/** Healing's own decision and jobs, under the drill's lock. */
export interface Healing {
  /** Takes a tested backup, and rehearses the repair. @throws QuorateError when one of them fails */
  prepare(member: string, note: (text: string) => void): Promise<void>;
  /** A repair that fails is a result. */
  heal(loss: Loss, run: HealingRun): Promise<Healed>;
}

export interface HealingRun {
  /** Until the member is removed, aborting leaves it to its host. */
  readonly signal: AbortSignal;
  note(text: string): void;
  /** Before the repair's run, with all that another run needs to finish it. */
  onDecided(loss: Loss): Promise<void>;
  onRemoved(): void;
  /** The new member is a voter. */
  onRepaired(): void;
}

export interface Healed {
  /** open: it was cut short, or something else has failed meanwhile. */
  readonly outcome: "repaired" | "failed" | "open";
  /** What was done, or why not. */
  readonly text: string;
  /** The member list has the old member no more. */
  readonly isRemoved: boolean;
  readonly hashes?: HashComparison["verdict"] | undefined;
  readonly spare?: MemberSpec | undefined;
  /** What is left to the operator. */
  readonly advice?: readonly string[] | undefined;
}

const postponeMs = 5_000;

export class WayBack {
  readonly #host: Host;
  readonly #step: ScheduleReturn;
  readonly #clock: Clock;
  readonly #ending = new AbortController();
  readonly #taken = new AbortController();
  #postponing: Promise<void> = Promise.resolve();

  constructor(host: Host, step: ScheduleReturn, clock: Clock) {
    this.#host = host;
    this.#step = step;
    this.#clock = clock;
  }

  /** Aborted when the host has put the member back by itself, or may be about to. */
  get taken(): AbortSignal {
    return this.#taken.signal;
  }

  /** To be called once the step is done. */
  keepPostponing(): void {
    this.#postponing = this.#postpone().catch(() => this.#taken.abort());
  }

  /** Is sent at once, so that it reaches the host before the next step of the repair. Never rejects. */
  async cancel(): Promise<void> {
    this.#ending.abort();
    await Promise.allSettled([this.#host.act([{ do: "cancel-undo" }]), this.#postponing]);
  }

  /** @returns why the host could not be told; it then acts by itself */
  async take(): Promise<string | undefined> {
    this.#ending.abort();
    await this.#postponing;
    try {
      await this.#host.act([{ do: "undo-now" }]);
      return undefined;
    } catch (error) {
      if (error instanceof QuorateError) return error.message;
      throw error;
    }
  }

  async #postpone(): Promise<void> {
    const undo = returnOf(this.#step);
    const answer = (wasPending: boolean): void => (wasPending ? undefined : this.#taken.abort());
    for (;;) {
      await this.#clock.sleep(postponeMs, this.#ending.signal);
      if (this.#ending.signal.aborted) return;
      await this.#host.act([{ do: "schedule-undo", undo, seconds: returnSeconds, answer }]);
    }
  }
}
