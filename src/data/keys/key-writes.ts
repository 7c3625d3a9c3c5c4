/** Writes keys into a running cluster, in transactions that fail when a key is no longer as it was shown. */
import { invariant, QuorateError } from "../../base/errors/errors.js";
import { asEtcdError, EtcdError, type Member } from "../../adapters/etcd/cluster.js";
import type { KeyClient, KeyValue } from "../../adapters/etcd/keys/api.js";
import { etcdErrorName, isTooLarge } from "../../adapters/etcd/keys/error-names.js";
import { compare, op } from "../../adapters/etcd/keys/txn.js";
import { keyDifferences, type KeyDifference } from "./differences.js";
import type { KeySet } from "./key-set.js";
import { keyText } from "./key-text.js";
import { livingKeys } from "./living-keys.js";

/** The values are kept out of the plan, because plans are written to journals. */
export interface KeyWrites {
  readonly source: KeySet;
  readonly prefix: Uint8Array;
  /** From the cluster to the source. */
  readonly differences: readonly KeyDifference[];
}

/** What a commit needs of `KeyWrites`. */
export interface KeyCommit extends Pick<KeyWrites, "differences"> {
  readonly source: Pick<KeySet, "ttlOf"> & { get(key: Uint8Array): Promise<KeyValue | undefined> };
}

/** Parts of the differences that share no transaction. */
export interface Waves {
  /** The number of keys in each. */
  readonly sizes: readonly number[];
  /** Awaited after each. */
  after?(): Promise<void>;
}

/** Within etcd's default limits. A transaction that exceeds lower limits is halved. */
const [mostOperations, mostBytes] = [128, 1 << 20];

/** @throws QuorateError E_KEYS_CHANGED, E_KEYS_WRITE; both report how many keys were written before */
export async function commitKeys(
  member: Member,
  { source, differences }: KeyCommit,
  progress: (bytes: number, total: number) => void,
  waves: Waves = { sizes: [differences.length] },
): Promise<void> {
  const client = await member.keys();
  const total = differences.reduce((sum, one) => sum + sizeOf(one), 0);
  const granted = new Set([0n]);
  let [done, sent] = [0, 0];
  const soFar = (): string => `${done} of ${differences.length} keys were written before`;
  const commit = async (batch: readonly KeyDifference[]): Promise<void> => {
    const success = [];
    for (const { key, after } of batch) {
      const kv = await source.get(key);
      invariant((kv === undefined) === (after === undefined), "the source of keys does not change");
      if (kv !== undefined && !granted.has(kv.lease)) granted.add(await grant(client, source, kv));
      success.push(kv === undefined ? op.deleteRange(key) : op.put(key, kv.value, { lease: kv.lease }));
    }
    const guards = batch.map(({ key, before }) => compare.modRevision(key, "=", before?.modRevision ?? 0n));
    const answer = await client.kv.txn({ compare: guards, success }).catch(asEtcdError);
    if (answer instanceof EtcdError) {
      if (!isTooLarge(answer) || batch.length === 1) throw answer;
      await commit(batch.slice(0, batch.length >> 1));
      return commit(batch.slice(batch.length >> 1));
    }
    if (!answer.succeeded)
      throw new QuorateError(
        "E_KEYS_CHANGED",
        `${await changedKey(client, batch)} changed after the plan was made; ${soFar()}`,
      );
    done += batch.length;
    sent = batch.reduce((sum, one) => sum + sizeOf(one), sent);
    return progress(sent, total);
  };
  for (const size of waves.sizes) {
    for (const batch of batchesOf(differences.slice(done, done + size)))
      await commit(batch).catch((error: unknown) => {
        const found = `the transaction that begins with ${keyText(differences[done]?.key ?? Buffer.of())}`;
        throw new QuorateError("E_KEYS_WRITE", `${asEtcdError(error).message}; ${soFar()}`, { found });
      });
    await waves.after?.();
  }
}

/** Reads the cluster again. @returns the planned keys that differ from the source @throws QuorateError E_KEYS_READ */
export async function unwrittenKeys(member: Member, { source, prefix, differences }: KeyWrites): Promise<string[]> {
  const planned = new Set(differences.map(({ key }) => keyText(key)));
  const left: string[] = [];
  for await (const { key } of keyDifferences(await livingKeys(member, "the cluster"), source, prefix))
    if (planned.has(keyText(key))) left.push(keyText(key));
  return left;
}

const sizeOf = ({ key, after }: KeyDifference): number => 2 * key.length + (after?.bytes ?? 0);

function* batchesOf(differences: readonly KeyDifference[]): Generator<KeyDifference[]> {
  let [batch, bytes]: [KeyDifference[], number] = [[], 0];
  for (const one of differences) {
    if (batch.length === mostOperations || (batch.length > 0 && bytes + sizeOf(one) > mostBytes)) {
      yield batch;
      [batch, bytes] = [[], 0];
    }
    batch.push(one);
    bytes += sizeOf(one);
  }
  if (batch.length > 0) yield batch;
}

/** A lease keeps its ID, so that its owner can keep it alive. */
async function grant(client: KeyClient, source: Pick<KeySet, "ttlOf">, { lease }: KeyValue): Promise<bigint> {
  await client.lease.grant(await source.ttlOf(lease), lease).catch((error: unknown) => {
    if (etcdErrorName(asEtcdError(error)) !== "LeaseExist") throw error;
  });
  return lease;
}

async function changedKey({ kv }: KeyClient, batch: readonly KeyDifference[]): Promise<string> {
  for (const { key, before } of batch)
    if ((await kv.range(key, { keysOnly: true })).kvs[0]?.modRevision !== before?.modRevision) return keyText(key);
  return "a key";
}
