import type { KeyValue } from "../../adapters/etcd/keys/api.ts";
import type { Bytes } from "../../adapters/etcd/keys/bytes.ts";
import { KeptBytes } from "../../base/files/kept-bytes.ts";
import type { KeySet } from "./key-set.ts";

/** A key without its value, which may be a secret. */
export interface KeyState extends Omit<KeyValue, "key" | "value"> {
  /** Size of the value. */
  readonly bytes: number;
}

export interface KeyDifference {
  readonly key: Uint8Array;
  /** "lease": the value is the same, and the lease is not. */
  readonly change: "added" | "removed" | "value" | "lease";
  readonly before: KeyState | undefined;
  readonly after: KeyState | undefined;
}

export const stateOf = ({ value, createRevision, modRevision, version, lease }: KeyValue): KeyState => ({
  createRevision,
  modRevision,
  version,
  lease,
  bytes: value.length,
});

/** The keys whose value or lease differs, in order. Revisions are not compared: they differ between clusters. */
export async function* keyDifferences(
  from: KeySet,
  to: KeySet,
  prefix: Bytes = "",
): AsyncGenerator<KeyDifference, void> {
  const kept = new KeptBytes();
  // The key is copied, so that it does not keep a whole page of values in memory.
  const difference = (
    key: Uint8Array,
    change: KeyDifference["change"],
    before?: KeyValue,
    after?: KeyValue,
  ): KeyDifference => ({
    key: kept.copy(key),
    change,
    before: before && stateOf(before),
    after: after && stateOf(after),
  });
  const later = to.list(prefix);
  const next = async (): Promise<KeyValue | undefined> => (await later.next()).value ?? undefined;
  let after = await next();
  for await (const before of from.list(prefix)) {
    for (; after !== undefined && Buffer.compare(after.key, before.key) < 0; after = await next())
      yield difference(after.key, "added", undefined, after);
    if (after === undefined || Buffer.compare(after.key, before.key) > 0) {
      yield difference(before.key, "removed", before, undefined);
      continue;
    }
    if (Buffer.compare(before.value, after.value) !== 0) yield difference(before.key, "value", before, after);
    else if (before.lease !== after.lease) yield difference(before.key, "lease", before, after);
    after = await next();
  }
  for (; after !== undefined; after = await next()) yield difference(after.key, "added", undefined, after);
}
