/**
 * The history of some keys in the WAL of one member, from its committed entries. The WAL is read twice, because the
 * alarms, leases and rights at its beginning follow from the database and from all later entries.
 */
import { keyRequestIn } from "../../adapters/etcd/wal/key-requests.ts";
import { stopIfAborted } from "../backup/failure.ts";
import { isSameValue, stateAfter, type KeyHistory, type Step } from "./history.ts";
import { outlineOf, type LogReader, type Outline } from "./replay/outline.ts";
import { WalReplay, type Replaying } from "./replay/wal-replay.ts";

export interface WalReading extends Replaying {
  /** The term of the last entry of `live`; unknown before etcd 3.5. */
  readonly term: bigint | undefined;
}

export interface WalHistory {
  /** undefined when it has no committed entry. */
  readonly history: KeyHistory | undefined;
  /** Why it lacks entries between its first one and the present. */
  readonly flaw: string | undefined;
}

/** etcd may purge its oldest segment between two readings. */
const mostAttempts = 3;

/** @throws the errors of `readLog`; QuorateError E_HISTORY_SIZE, E_INTERRUPTED */
export async function walHistory(readLog: LogReader, reading: WalReading): Promise<WalHistory> {
  for (let attempt = 0; attempt < mostAttempts; attempt += 1) {
    const outline = await outlineOf(readLog, reading.live.index ?? 0n, reading.term, reading.signal);
    if (outline.last < outline.first) return { history: undefined, flaw: outline.flaw ?? "it has no committed entry" };
    const history = await replayed(readLog, outline, reading);
    if (history !== undefined) return { history, flaw: history.unit === "revision" ? undefined : outline.flaw };
  }
  return { history: undefined, flaw: "its files changed while they were read" };
}

/** @returns undefined when the WAL no longer has the entries of the outline */
async function replayed(readLog: LogReader, outline: Outline, reading: WalReading): Promise<KeyHistory | undefined> {
  const { live, source } = reading;
  const { first, last } = outline;
  const partial = new WalReplay(false, outline, reading);
  // A restored cluster's WAL begins with entry 1 too, and so only the end shows whether revisions can be counted.
  let complete = first === 1n ? new WalReplay(true, outline, reading) : undefined;
  let next = first;
  await readLog((entry) => {
    stopIfAborted(reading.signal);
    if (entry.index !== next || next > last || entry.term !== outline.termAt(next)) return;
    next += 1n;
    const sent = keyRequestIn(entry);
    if (sent === undefined) return;
    partial.apply(sent);
    complete?.apply(sent);
    if (complete?.hasGuessed === true) complete = undefined;
  });
  if (next <= last) return undefined;
  const start: Step = { position: first, changes: [], isStart: true };
  const steps = complete?.revision === live.last ? [start, ...complete.steps()] : undefined;
  if (steps !== undefined && leadsTo(steps, live))
    return { source, unit: "revision", first, last: live.last, steps, leases: partial.ttls };
  return { source, unit: "entry", first, last, steps: [start, ...partial.steps()], leases: partial.ttls };
}

function leadsTo(steps: readonly Step[], live: KeyHistory): boolean {
  const replayed = stateAfter(steps);
  const present = stateAfter(live.steps);
  return (
    replayed.size === present.size &&
    [...present].every(([key, value]) => {
      const own = replayed.get(key);
      return isSameValue(own, value) && own?.kv.modRevision === value.kv.modRevision;
    })
  );
}
