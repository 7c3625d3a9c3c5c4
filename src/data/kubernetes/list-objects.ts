import type { KeyValue } from "../../adapters/etcd/keys/api.ts";
import type { Bytes } from "../../adapters/etcd/keys/bytes.ts";
import type { KeySet } from "../keys/key-set.ts";
import { parseObjectKey, type ObjectKey } from "./object-key.ts";
import { selectedKeys, selectionOf, type ObjectChoice } from "./selection.ts";

export interface ListedObject extends KeyValue {
  readonly object: ObjectKey;
}

/** The chosen objects, in the order of their keys. Nothing is decoded. @throws QuorateError E_USAGE; those of `keys` */
export async function* listObjects(
  keys: KeySet,
  choice: ObjectChoice & { readonly prefix?: Bytes | undefined } = {},
): AsyncGenerator<ListedObject, void> {
  const selection = selectionOf(choice);
  for await (const kv of selectedKeys(keys, selection).list(choice.prefix ?? "")) {
    const object = parseObjectKey(selection.root, Buffer.from(kv.key).toString());
    if (object !== undefined) yield { ...kv, object };
  }
}
