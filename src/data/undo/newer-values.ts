/** Looks in etcd's history for a deleted value that is newer than a backup. */
import { asEtcdError, type Member } from "../../adapters/etcd/cluster.ts";
import { nameOf } from "../../adapters/etcd/database/key-index.ts";
import { CompactedError, type KeyClient } from "../../adapters/etcd/keys/api.ts";
import { prefixRange } from "../../adapters/etcd/keys/bytes.ts";
import { WatchCreateRequest_FilterType } from "../../adapters/etcd/proto/rpc.ts";
import type { Subject } from "./history.ts";

/** etcd does not say when a watch has caught up, and one that is far behind slows its clients. */
const waitMs = 1_500;
const mostRevisions = 50_000n;
/** Each answer to a watch that is behind covers at least so many revisions, or all (`watchBatchMaxRevs` of etcd). */
const revisionsPerAnswer = 1_000n;

/**
 * Never throws for etcd, since the answer is only a hint.
 * @returns such a key, which is still missing; undefined when none was seen in time
 */
export async function keyWithNewerValue(
  member: Member,
  subject: Pick<Subject, "prefix" | "has">,
  revision: bigint,
): Promise<Uint8Array | undefined> {
  try {
    const client = await member.keys();
    const signal = AbortSignal.timeout(waitMs);
    const { revision: newest } = await member.status(waitMs);
    const from = (startRevision: bigint): Promise<Uint8Array | undefined> =>
      search(client, subject, { revision, startRevision, newest }, signal);
    if (newest <= revision) return undefined;
    return await from(1n + (newest - revision > mostRevisions ? newest - mostRevisions : revision)).catch(
      (error: unknown) => {
        if (error instanceof CompactedError) return from(error.compactRevision + 1n);
        throw error;
      },
    );
  } catch (error) {
    asEtcdError(error);
    return undefined;
  }
}

async function search(
  client: KeyClient,
  subject: Pick<Subject, "prefix" | "has">,
  { revision, startRevision, newest }: Record<"revision" | "startRevision" | "newest", bigint>,
  signal: AbortSignal,
): Promise<Uint8Array | undefined> {
  const { key, rangeEnd } = prefixRange(Buffer.from(subject.prefix, "latin1"));
  const filters = [WatchCreateRequest_FilterType.NOPUT];
  let covered = startRevision - 1n;
  for await (const batch of client.watch(key, { rangeEnd, startRevision, filters, prevKv: true, signal })) {
    for (const { prevKv: kv } of batch.events) {
      if (kv === undefined || kv.modRevision <= revision || kv.lease !== 0n || !subject.has(nameOf(kv.key))) continue;
      if ((await client.kv.range(kv.key, { keysOnly: true })).count === 0n) return kv.key;
      if (signal.aborted) return undefined;
    }
    covered += revisionsPerAnswer;
    if (batch.revision > covered) covered = batch.revision;
    if (covered >= newest) break;
  }
  return undefined;
}
