/** Follows one member, and stores a segment in each interval. While a vault is slow, the watch waits in etcd. */
import type { Store } from "../backup/store.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { Member } from "../../adapters/etcd/cluster.ts";
import type { KeyClient } from "../../adapters/etcd/keys/api.ts";
import { awaitedLater } from "../../base/files/write-stream.ts";
import type { Clock } from "../../base/time/clock.ts";
import { within } from "../../base/time/within.ts";
import type { ArchiveEvent } from "./events.ts";
import { feed } from "./feed.ts";
import type { Lag } from "./lag.ts";
import { OpenSegment } from "./open-segment.ts";
import { HistoryLost, type Position } from "./position.ts";
import { fingerprintOf } from "./transactions.ts";
import { writeSegment } from "./write-segment.ts";

export interface Writer {
  readonly store: Store;
  readonly clock: Clock;
  readonly lag: Lag;
  readonly intervalMs: number;
  readonly signal: AbortSignal | undefined;
  /** A member that is up to date. */
  member(): Promise<Member>;
  emit(event: ArchiveEvent): void;
  /** Report a failure after which the writer continues. */
  warn(error: QuorateError): void;
}

/** Milliseconds without a change from a member that has newer ones. */
const stallMs = 20_000;

/**
 * Advances `position`. What was received is stored in any case, since the cluster may just have been lost.
 * @param until the revision at which to return, or the time by `clock.elapsed`
 * @param changes in place of the member's watch; they must reach `until`
 * @throws HistoryLost, EtcdError; QuorateError E_VAULT when no vault took a segment, E_ARCHIVE_WATCH
 */
export async function follow(
  writer: Writer,
  member: Member,
  position: Position,
  until: bigint | number,
  changes?: Pick<KeyClient, "watch">,
): Promise<void> {
  const { store, clock, signal, emit } = writer;
  const client = await member.keys();
  const signer = await store.keys.signer();
  let vaults = position.backup.copies.map(({ vault }) => vault);
  let open = new OpenSegment(client.lease);
  const elsewhere = () =>
    writer.member().then(
      async (other) => (await other.keys()).lease,
      () => undefined,
    );
  async function flush(): Promise<void> {
    const [closed, last] = [open, open.transactions.at(-1)];
    if (last === undefined) return;
    open = new OpenSegment(client.lease);
    const failures = await writeSegment(
      store,
      vaults,
      position.backup,
      position.epoch,
      await closed.content(elsewhere),
    );
    // A vault that failed is left out, so that it does not hold up the others.
    vaults = vaults.filter((vault) => !failures.has(vault));
    const errors = [...failures.values()];
    const fatal = vaults.length === 0 ? errors.pop() : undefined;
    for (const error of errors) writer.warn(error);
    if (fatal !== undefined) throw fatal;
    emit({
      type: "archive-segment",
      first: `${position.revision + 1n}`,
      last: `${last.revision}`,
      vaults: vaults.map(({ url }) => url),
    });
    Object.assign(position, { revision: last.revision, seenAt: last.seenAt, fingerprint: fingerprintOf(last, signer) });
  }
  async function report(): Promise<boolean> {
    await flush();
    const askedAt = clock.now();
    const newest = (await client.kv.range("\0")).header?.revision ?? 0n;
    emit({ type: "archive-lag", revision: `${position.revision}`, ...writer.lag.measure(position, newest, askedAt) });
    return newest > position.revision;
  }
  const stop = new AbortController();
  const batches = feed(changes ?? client, position, signer, clock.now, stop.signal);
  let next = awaitedLater(batches.next());
  let compared = position.fingerprint === undefined;
  let [dueAt, waitingSince] = [clock.elapsed() + writer.intervalMs, Infinity];
  const received = (): bigint => open.transactions.at(-1)?.revision ?? position.revision;
  const isDone = (): boolean =>
    compared && (typeof until === "bigint" ? received() >= until : clock.elapsed() >= until);
  try {
    if (!compared || typeof until === "bigint") waitingSince = clock.elapsed();
    while (!isDone() && signal?.aborted !== true) {
      const batch = await within(Math.max(1, Math.min(250, dueAt - clock.elapsed())), next, undefined);
      if (batch !== undefined) {
        for (const transaction of batch.value ?? []) {
          await open.add(transaction);
          if (open.isFull) await flush();
        }
        [next, compared, waitingSince] = [awaitedLater(batches.next()), true, Infinity];
      } else if (clock.elapsed() - waitingSince > stallMs) throw await stalled(member, received());
      if (clock.elapsed() < dueAt) continue;
      if (await report()) waitingSince = Math.min(waitingSince, clock.elapsed());
      dueAt = clock.elapsed() + writer.intervalMs;
    }
    if (signal?.aborted !== true) await report();
  } finally {
    stop.abort();
    await flush();
  }
}

const stalled = async (member: Member, revision: bigint): Promise<Error> =>
  (await member.isCompacted(revision, 10_000))
    ? new HistoryLost(`history was compacted to revision ${revision}`)
    : new QuorateError("E_ARCHIVE_WATCH", `the member sends no changes after revision ${revision}`);
