/**
 * Entries of the Raft log that change nothing, for a member that joins. One that gets a snapshot does not count it as
 * applied. From etcd 3.6 on, it then refuses its own announcement as "too many requests", and serves nobody, until
 * another entry arrives. An idle cluster has to be given one.
 */
import { ifEtcdFails, type Member } from "../../adapters/etcd/cluster.ts";
import type { Clock } from "../../base/time/clock.ts";

const deadlineMs = 1_000;

/** Milliseconds between two entries. */
export const entryPauseMs = 500;

/** Asks for the alarms, which etcd answers through its log. A failure is ignored, since the next request follows soon. */
export async function commitEmptyEntry(through: Member): Promise<void> {
  await through.alarms(deadlineMs).catch(ifEtcdFails(undefined));
}

/** Commits such entries until the work has ended. That is for work which itself waits until the new member serves. */
export async function withEmptyEntries(through: Member, clock: Clock, work: Promise<unknown>): Promise<void> {
  const ended = new AbortController();
  const commitAll = async (): Promise<void> => {
    for (;;) {
      await clock.sleep(entryPauseMs, ended.signal);
      if (ended.signal.aborted) return;
      await commitEmptyEntry(through);
    }
  };
  await Promise.all([work.finally(() => ended.abort()), commitAll()]);
}
