/** The transactions after a position, from one member, each once and without a gap. */
import type { KeyObject } from "node:crypto";
import { asEtcdError } from "../../adapters/etcd/cluster.ts";
import { CompactedError, type KeyClient } from "../../adapters/etcd/keys/api.ts";
import { isTooLarge } from "../../adapters/etcd/keys/error-names.ts";
import { HistoryLost, type Position } from "./position.ts";
import { fingerprintOf, transactionsIn, type Transaction } from "./transactions.ts";

/**
 * The watch begins at the stored revision itself, to compare it. That also avoids the versions of etcd that leave out
 * deletions at the compact revision (etcd-io/etcd#18089). Nothing is yielded before the comparison.
 * @param now milliseconds since the epoch; the times of transactions never go back, even when this clock does
 * @throws HistoryLost; EtcdError when the watch is interrupted
 */
export async function* feed(
  client: Pick<KeyClient, "watch">,
  from: Position,
  signer: KeyObject,
  now: () => number,
  signal: AbortSignal,
): AsyncGenerator<Transaction[], void> {
  let { revision, seenAt, fingerprint } = from;
  const onInterruption = (error: Error): never => {
    throw error;
  };
  for (const fragment of [false, true])
    try {
      for await (const { events } of client.watch("\0", {
        rangeEnd: "\0",
        startRevision: revision,
        fragment,
        signal,
        onInterruption,
      })) {
        seenAt = Math.max(seenAt, now());
        const batch = transactionsIn(events, seenAt);
        const stored = batch[0]?.revision === revision ? batch.shift() : undefined;
        if (fingerprint !== undefined && fingerprint !== (stored && fingerprintOf(stored, signer)))
          throw new HistoryLost(
            `the cluster no longer has revision ${revision} as it was archived, or the signing key is another`,
          );
        fingerprint = undefined;
        for (const one of batch) {
          revision += 1n;
          if (one.revision !== revision) throw new HistoryLost(`the cluster did not send revision ${revision}`);
        }
        yield batch;
      }
      return;
    } catch (error) {
      if (error instanceof CompactedError)
        throw new HistoryLost(
          `history was compacted to revision ${error.compactRevision}, and the archive ends at ${revision}`,
        );
      if (fragment || !isTooLarge(asEtcdError(error))) throw error;
    }
}
