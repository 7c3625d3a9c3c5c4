import type { Bytes } from "../../adapters/etcd/keys/bytes.ts";
import { keyDifferences, type KeyDifference } from "../keys/differences.ts";
import type { KeySet } from "../keys/key-set.ts";
import { objectChanges } from "./field-changes.ts";
import type { ObjectChanges } from "./object-changes.ts";
import { parseObjectKey, type ObjectKey } from "./object-key.ts";
import { selectedKeys, selectionOf, type ObjectChoice } from "./selection.ts";

export interface ObjectDifference extends KeyDifference, ObjectChanges {
  readonly object: ObjectKey;
}

export interface ObjectDifferenceOptions extends ObjectChoice {
  readonly prefix?: Bytes | undefined;
  /** Also leases and events, which change all the time. `kinds` can name them too. */
  readonly allKinds?: boolean | undefined;
  readonly showSecrets?: boolean | undefined;
}

const restless: readonly string[] = ["leases", "events"];

/** The objects that differ, in the order of their keys. @throws QuorateError E_USAGE; the errors of the keys */
export async function* objectDifferences(
  from: KeySet,
  to: KeySet,
  options: ObjectDifferenceOptions = {},
): AsyncGenerator<ObjectDifference, void> {
  const { root, objectOf } = selectionOf(options);
  const leftOut = options.allKinds === true || (options.kinds ?? []).length > 0 ? [] : restless;
  const chosen = (key: string): ObjectKey | undefined => {
    const object = objectOf(key);
    return object === undefined || leftOut.includes(object.resource) ? undefined : object;
  };
  const selection = { root, objectOf: chosen };
  for await (const one of keyDifferences(selectedKeys(from, selection), selectedKeys(to, selection), options.prefix)) {
    const object = parseObjectKey(root, Buffer.from(one.key).toString());
    const [before, after] = one.change === "value" ? await Promise.all([from.get(one.key), to.get(one.key)]) : [];
    const changes = before && after && objectChanges(before.value, after.value, options);
    if (object !== undefined) yield { ...one, object, fields: changes?.fields ?? [], problem: changes?.problem };
  }
}
