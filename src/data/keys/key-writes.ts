/**
 * Writes keys into a running cluster, each in a transaction of its own that fails when the key is no longer as it was
 * shown. Keys must not share a revision: Kubernetes takes it for the version of one object, and its watches skip
 * the other events of a revision that they have seen.
 */
import pMap from "p-map";
import { invariant, QuorateError } from "../../base/errors/errors.ts";
import { asEtcdError, EtcdError, type Member } from "../../adapters/etcd/cluster.ts";
import type { KeyClient, KeyValue } from "../../adapters/etcd/keys/api.ts";
import { etcdErrorName, isTooLarge } from "../../adapters/etcd/keys/error-names.ts";
import { compare, op } from "../../adapters/etcd/keys/txn.ts";
import { lockOf, type ExactChoice } from "../coordination/coordination.ts";
import { keyDifferences, type KeyDifference } from "./differences.ts";
import { comparedPrefix, onlyNamed, readableKey, type KeySelection } from "./key-selection.ts";
import type { KeySet } from "./key-set.ts";
import { keyText } from "./key-text.ts";
import { livingKeys } from "./living-keys.ts";

/** The values are kept out of the plan, because plans are written to journals. */
export interface KeyWrites extends ExactChoice, KeySelection {
  readonly source: KeySet;
  /** From the cluster to the source. */
  readonly differences: readonly KeyDifference[];
}

/** Keys that may be written in any order. */
export type KeyGroup = readonly KeyDifference[];

export interface KeyCommit extends ExactChoice {
  readonly source: Pick<KeySet, "ttlOf"> & { get(key: Uint8Array): Promise<KeyValue | undefined> };
  /** A group begins when the one before it is written. */
  readonly waves: readonly (readonly KeyGroup[])[];
  afterWave?(): Promise<void>;
}

/** Transactions that are sent before the first is answered, and their bytes. etcd syncs many of them at once. */
const mostInFlight = 256;
const mostBytesInFlight = 8 << 20;
/** etcd's default limit for one transaction. A check that exceeds a lower limit is halved. */
const mostComparisons = 128;
/** Over a slow link, each check would otherwise cost a round trip. */
const mostChecksInFlight = 16;

/** @throws QuorateError E_KEYS_CHANGED, E_KEYS_WRITE; both report how many keys were written */
export async function commitKeys(
  member: Member,
  commit: KeyCommit,
  progress: (bytes: number, total: number) => void,
): Promise<void> {
  const { source, waves } = commit;
  const client = await member.keys();
  const differences = waves.flat(2);
  const total = differences.reduce((sum, one) => sum + sizeOf(one), 0);
  const grants = new Map<bigint, Promise<void>>();
  // The lease of a lock was live in the plan. If it has ended since, the write fails, and the holder stays dead.
  for (const { key, after } of commit.exact === true ? [] : differences)
    if (after !== undefined && lockOf({ key, lease: after.lease }) !== undefined)
      grants.set(after.lease, Promise.resolve());
  let written = 0;
  let sent = 0;

  /** @returns false when the key has changed */
  async function write(difference: KeyDifference): Promise<boolean> {
    const { key, after } = difference;
    const kv = await source.get(key);
    invariant((kv === undefined) === (after === undefined), "the source of keys does not change");
    if (kv !== undefined && kv.lease !== 0n) {
      if (!grants.has(kv.lease)) grants.set(kv.lease, grant(client, source, kv));
      await grants.get(kv.lease);
    }
    const operation = kv === undefined ? op.deleteRange(key) : op.put(key, kv.value, { lease: kv.lease });
    const { succeeded } = await client.kv.txn({ compare: [guardOf(difference)], success: [operation] });
    if (!succeeded) return false;
    written += 1;
    sent += sizeOf(difference);
    if (written % mostInFlight === 0 || written === differences.length) progress(sent, total);
    return true;
  }

  function errorOf({ key, error }: Failure): QuorateError {
    const soFar = `${written} of ${differences.length} keys were written`;
    return error === undefined
      ? new QuorateError("E_KEYS_CHANGED", `${keyText(key)} changed after the plan was made; ${soFar}`)
      : new QuorateError("E_KEYS_WRITE", `${asEtcdError(error).message}; ${soFar}`, { found: keyText(key) });
  }

  // The operator may have read the plan for minutes. What has changed meanwhile is found before the first write.
  const check = async (batch: KeyGroup): Promise<void> => {
    const failure = await checkUnchanged(client, batch);
    if (failure !== undefined) throw errorOf(failure);
  };
  await pMap(batchesOf(differences), check, { concurrency: mostChecksInFlight });
  for (const wave of waves) {
    for (const group of wave) {
      const failure = await pipelined(group, write);
      if (failure !== undefined) throw errorOf(failure);
    }
    await commit.afterWave?.();
  }
}

interface Failure {
  readonly key: Uint8Array;
  /** undefined: the key has changed. */
  readonly error?: unknown;
}

/** Sends nothing more after a failure, and waits for what was sent. @returns the first failure */
async function pipelined(
  group: KeyGroup,
  write: (difference: KeyDifference) => Promise<boolean>,
): Promise<Failure | undefined> {
  const inFlight: { readonly ended: Promise<void>; readonly bytes: number }[] = [];
  let bytes = 0;
  let failure: Failure | undefined;
  for (const difference of group) {
    while (inFlight.length >= mostInFlight || bytes > mostBytesInFlight) {
      const oldest = inFlight.shift();
      await oldest?.ended;
      bytes -= oldest?.bytes ?? 0;
    }
    if (failure !== undefined) break;
    const { key } = difference;
    const ended = write(difference).then(
      (isWritten) => {
        if (!isWritten) failure ??= { key };
      },
      (error: unknown) => void (failure ??= { key, error }),
    );
    inFlight.push({ ended, bytes: sizeOf(difference) });
    bytes += sizeOf(difference);
  }
  await Promise.all(inFlight.map(({ ended }) => ended));
  return failure;
}

function* batchesOf(differences: KeyGroup): Generator<KeyGroup, void> {
  for (let start = 0; start < differences.length; start += mostComparisons)
    yield differences.slice(start, start + mostComparisons);
}

/** Only reads. @returns the first key that has changed, or cannot be compared */
async function checkUnchanged(client: KeyClient, batch: KeyGroup): Promise<Failure | undefined> {
  const [first] = batch;
  if (first === undefined) return undefined;
  const answer = await client.kv.txn({ compare: batch.map(guardOf), success: [] }).catch(asEtcdError);
  if (answer instanceof EtcdError) {
    if (!isTooLarge(answer) || batch.length === 1) return { key: first.key, error: answer };
  } else if (answer.succeeded) return undefined;
  if (batch.length === 1) return { key: first.key };
  const half = batch.length >> 1;
  return (await checkUnchanged(client, batch.slice(0, half))) ?? checkUnchanged(client, batch.slice(half));
}

const guardOf = ({ key, before }: KeyDifference): ReturnType<typeof compare.modRevision> =>
  compare.modRevision(key, "=", before?.modRevision ?? 0n);

/** Reads the cluster again. @returns the planned keys that differ from the source @throws QuorateError E_KEYS_READ */
export async function unwrittenKeys(member: Member, writes: KeyWrites): Promise<string[]> {
  const { source, prefix, differences } = writes;
  const left: string[] = [];
  const live = onlyNamed(await livingKeys(member, "the cluster", undefined, readableKey(writes)), writes);
  let planned: ReadonlySet<string> | undefined;
  for await (const { key } of keyDifferences(live, source, comparedPrefix(source, prefix))) {
    planned ??= new Set(differences.map((one) => keyText(one.key)));
    if (planned.has(keyText(key))) left.push(keyText(key));
  }
  return left;
}

const sizeOf = ({ key, after }: KeyDifference): number => 2 * key.length + (after?.bytes ?? 0);

/** A lease keeps its ID, so that its owner can keep it alive. */
async function grant(client: KeyClient, source: Pick<KeySet, "ttlOf">, { lease }: KeyValue): Promise<void> {
  await client.lease.grant(await source.ttlOf(lease), lease).catch((error: unknown) => {
    if (etcdErrorName(asEtcdError(error)) !== "LeaseExist") throw error;
  });
}
