/** What the clients of one workload share. */
import type { CallOptions, KeyClient } from "../../../adapters/etcd/keys/api.ts";
import type { Endpoints } from "./endpoints.ts";
import { persist, type Persisted, type Persistence } from "./persist.ts";
import type { Recorder } from "./recorder.ts";

export interface ClientSet {
  readonly endpoints: Endpoints;
  readonly recorder: Recorder;
  readonly persistence: Persistence;
  readonly prefix: string;
  /** Minimum number of milliseconds between the starts of two operations of a client. */
  readonly pace: number;
  readonly valueBytes: number;
  /** Aborted when no more operations may start. */
  readonly ending: AbortSignal;
}

/** Sends a request, with the timeouts and retries of this set. */
export function request<T>(
  set: ClientSet,
  call: (client: KeyClient, options: CallOptions) => Promise<T>,
): Promise<Persisted<T>> {
  return persist(set.endpoints, set.persistence, set.recorder.now, call);
}

/** Repeats an action at the set's pace, one at a time, until the workload ends. */
export async function atPace(set: ClientSet, act: (turn: number) => Promise<void>): Promise<void> {
  for (let turn = 1; !set.ending.aborted && !set.recorder.full; turn += 1) {
    const due = set.recorder.now() + set.pace;
    await act(turn);
    await pause(due - set.recorder.now(), set.ending);
  }
}

/** Waits for a number of milliseconds, or until the signal aborts; at least one turn of the event loop. */
export function pause(milliseconds: number, signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const done = (): void => {
      clearTimeout(timer);
      signal.removeEventListener("abort", done);
      resolve();
    };
    const timer = setTimeout(done, signal.aborted ? 0 : milliseconds);
    signal.addEventListener("abort", done, { once: true });
  });
}

/** Converts a revision to a number. @throws RangeError from 2^53 on, which no real cluster reaches */
export function revisionNumber(revision: bigint | undefined): number {
  const number = Number(revision ?? 0n);
  if (!Number.isSafeInteger(number)) throw new RangeError(`revision ${revision} is not exact as a number`);
  return number;
}
