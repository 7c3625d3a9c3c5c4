/**
 * Writes increasing values, each exactly once. A transaction writes a value only if its key holds a smaller one. If it
 * is sent again, or arrives late, it changes nothing, and its answer shows whether the value was written.
 */
import { compare, op } from "../../../adapters/etcd/keys/txn.ts";
import { atPace, request, revisionNumber, type ClientSet } from "./client-set.ts";
import { keysOfWrite, lastValue, padded, unpadded, valueOf } from "./keys.ts";

export function write(set: ClientSet, name: string): Promise<void> {
  return atPace(set, async (sequence) => {
    await writeOnce(set, name, keysOfWrite(set.prefix, name, sequence), valueOf(name, sequence));
  });
}

/**
 * Writes the greatest possible value to every key, so that no late write can change a key afterwards. Once this write
 * is acknowledged, the history is complete, and watchers and a read show all of it.
 * @returns false when the write failed
 */
export async function writeLast(set: ClientSet, keys: readonly [string, ...string[]]): Promise<boolean> {
  return writeOnce(set, "end", keys, lastValue);
}

/** @returns whether it was acknowledged. */
async function writeOnce(
  set: ClientSet,
  client: string,
  keys: readonly [string, ...string[]],
  value: string,
): Promise<boolean> {
  const stored = padded(value, set.valueBytes);
  const txn = {
    compare: [compare.value(keys[0], "<", stored)],
    success: keys.map((key) => op.put(key, stored)),
    failure: [op.range(keys[0])],
  };
  const invoked = set.recorder.now();
  const { answer, ...how } = await request(set, (one, options) => one.kv.txn(txn, options));
  const operation = { client, keys, value, invoked, returned: set.recorder.now(), ...how };
  if (answer === undefined) {
    set.recorder.write(operation);
    return false;
  }
  const seen = revisionNumber(answer.header?.revision);
  const [first] = answer.responses;
  const found = first?.response?.$case === "responseRange" ? first.response.value.kvs[0] : undefined;
  const held = found === undefined ? undefined : unpadded(Buffer.from(found.value).toString());
  const carriedOut = answer.succeeded || held === value;
  if (!carriedOut) set.recorder.write({ ...operation, seen, failure: `${keys[0]} holds ${held ?? "nothing"}` });
  else
    set.recorder.write({ ...operation, seen, revision: answer.succeeded ? seen : revisionNumber(found?.modRevision) });
  return carriedOut;
}
