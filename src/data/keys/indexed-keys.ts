import { nameOf, type Place } from "../../adapters/etcd/database/key-index.ts";
import { bytesOf } from "../../adapters/etcd/keys/bytes.ts";
import { KeyValue } from "../../adapters/etcd/proto/kv.ts";
import { endedLeaseTtl, type KeySet } from "./key-set.ts";
import type { PlaceIndex } from "./place-index.ts";

/** Reads keys from local files, which must stay open. @param leases TTLs in seconds by ID */
export function indexedKeys(
  index: PlaceIndex,
  leases: ReadonlyMap<bigint, bigint>,
): Omit<KeySet, "source" | "revision"> {
  const read = ({ file, position, length }: Place): KeyValue => KeyValue.decode(file.read(position, length));
  return {
    async *list(prefix, only) {
      const start = nameOf(bytesOf(prefix));
      const names = index.names().filter((name) => name.startsWith(start) && only?.(name) !== false);
      for (const name of names.sort()) {
        const place = index.get(Buffer.from(name, "latin1"));
        if (place !== undefined) yield read(place);
      }
    },
    async get(key) {
      const place = index.get(bytesOf(key));
      return place && read(place);
    },
    ttlOf: async (lease) => leases.get(lease) ?? endedLeaseTtl,
  };
}
