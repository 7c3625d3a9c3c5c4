/** The first reading of a WAL finds its committed entries, and the changes of alarms, leases, users and roles. */
import { keyRequestIn, type SentRequest } from "../../../adapters/etcd/wal/key-requests.ts";
import type { LogEntry, RaftLog } from "../../../adapters/etcd/wal/raft-log.ts";
import { stopIfAborted } from "../../backup/failure.ts";
import { larger, smaller } from "./chance.ts";

export type LogReader = (onEntry: (entry: LogEntry) => void) => Promise<RaftLog>;

/** An epoch has the requests after one change of users or roles, up to and including the next one. */
export interface AuthEpoch {
  /** The entry of the change before the epoch is 0 for the first. */
  readonly after: bigint;
  /** The number of requests with credentials. */
  requests: number;
  /** The highest revision of users and roles that they name. */
  revision: bigint;
}

export interface Outline {
  /** The entries from `first` to `last` are committed, have no gap, and are in the database. */
  readonly first: bigint;
  readonly last: bigint;
  /** The WAL has every entry from `first` up to the database's last one. */
  readonly reachesDatabase: boolean;
  /** Changes after `last` are included, since the database of etcd 3.4 may have more than its index says. */
  readonly changes: readonly SentRequest[];
  readonly epochs: readonly AuthEpoch[];
  readonly flaw: string | undefined;
  /** An entry with another term was replaced by a new leader. */
  termAt(index: bigint): bigint | undefined;
}

/** @param end the database's last entry @param term that entry's term @throws the errors of `readLog` */
export async function outlineOf(
  readLog: LogReader,
  end: bigint,
  term: bigint | undefined,
  signal: AbortSignal | undefined,
): Promise<Outline> {
  let run = new Run(1n);
  let gap: string | undefined;
  const log = await readLog((entry) => {
    stopIfAborted(signal);
    const { index } = entry;
    if (index > run.last + 1n || index < run.first) {
      if (index > end) return;
      if (run.last > 0n && index > run.last) gap = `it lacks the entries ${run.last + 1n} to ${index - 1n}`;
      run = new Run(index);
    }
    run.add(entry);
  });
  const { first, changes, epochs, terms } = run;
  const termAt = (index: bigint): bigint | undefined => terms.findLast((one) => one.index <= index)?.term;
  const reachesDatabase = run.last >= end;
  // etcd writes a new commit index late. Two logs with the same entry also agree before it.
  const last = reachesDatabase && termAt(end) === term ? end : smaller(smaller(run.last, end), log.commit);
  const early = reachesDatabase ? undefined : (log.damage?.what ?? `it ends at entry ${last} of ${end}`);
  const flaw = last < first ? log.damage?.what : (gap ?? early);
  return { first, last, reachesDatabase, changes, epochs, flaw, termAt };
}

/** A run is a series of entries without a gap. */
class Run {
  readonly first: bigint;
  last: bigint;
  readonly changes: SentRequest[] = [];
  readonly epochs: AuthEpoch[] = [{ after: 0n, requests: 0, revision: 0n }];
  readonly terms: Pick<LogEntry, "index" | "term">[] = [];

  constructor(first: bigint) {
    this.first = first;
    this.last = first - 1n;
  }

  add(entry: LogEntry): void {
    const { index, term } = entry;
    const { changes, epochs, terms } = this;
    for (const list of [changes, terms]) while ((list.at(-1)?.index ?? 0n) >= index) list.pop();
    while ((epochs.at(-1)?.after ?? 0n) >= index) epochs.pop();
    if (terms.at(-1)?.term !== term) terms.push({ index, term });
    this.last = index;
    const sent = keyRequestIn(entry);
    const epoch = epochs.at(-1);
    if (sent === undefined || epoch === undefined) return;
    const { sender, request } = sent;
    if (sender.user !== "") epoch.requests += 1;
    epoch.revision = larger(epoch.revision, sender.authRevision);
    if (request.kind !== "write" && request.kind !== "compact") changes.push(sent);
    if (request.kind === "auth") epochs.push({ after: index, requests: 0, revision: 0n });
  }
}
