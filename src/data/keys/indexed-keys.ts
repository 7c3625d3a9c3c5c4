import { nameOf, type Place } from "../../adapters/etcd/database/key-index.js";
import { bytesOf } from "../../adapters/etcd/keys/bytes.js";
import { KeyValue } from "../../adapters/etcd/proto/kv.js";
import { endedLeaseTtl, type KeySet } from "./key-set.js";

/** Reads keys from local files, which must stay open. @param leases TTLs in seconds by ID */
export function indexedKeys(
  index: ReadonlyMap<string, Place>,
  leases: ReadonlyMap<bigint, bigint>,
): Omit<KeySet, "source" | "revision"> {
  const read = ({ file, position, length }: Place): KeyValue => KeyValue.decode(file.read(position, length));
  return {
    async *list(prefix, only) {
      const start = nameOf(bytesOf(prefix));
      const names = [...index.keys()].filter((name) => name.startsWith(start) && only?.(name) !== false);
      for (const name of names.sort()) {
        const place = index.get(name);
        if (place !== undefined) yield read(place);
      }
    },
    async get(key) {
      const place = index.get(nameOf(bytesOf(key)));
      return place && read(place);
    },
    ttlOf: async (lease) => leases.get(lease) ?? endedLeaseTtl,
  };
}
