/** The keys of a database file at one revision. Only the keys that are asked for are indexed. */
import { decoded } from "../../adapters/etcd/database/bolt-tree.ts";
import { leasesIn } from "../../adapters/etcd/database/leases.ts";
import { storeState } from "../../adapters/etcd/database/mvcc.ts";
import { bytesOf } from "../../adapters/etcd/keys/bytes.ts";
import { KeyValue } from "../../adapters/etcd/proto/kv.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { endedLeaseTtl, type KeySet } from "./key-set.ts";
import { keyColumn, keyTableOf } from "./key-table.ts";
import type { NameTable } from "./name-table.ts";
import type { OpenDatabase } from "./open-database.ts";

/**
 * @param at the newest revision by default
 * @throws QuorateError E_NOT_ARCHIVED; DamagedDatabase, also from the methods
 */
export function storedKeys(database: OpenDatabase, at?: bigint): KeySet {
  const { source, file } = database;
  const revision = revisionIn(database, at);
  let index: { readonly prefix: Uint8Array; readonly table: NameTable } | undefined;
  let leases: ReadonlyMap<bigint, bigint> | undefined;
  // A second prefix indexes all keys, so that the file is scanned twice at most.
  const tableFor = (wanted: Uint8Array): NameTable => {
    if (index === undefined || Buffer.compare(wanted.subarray(0, index.prefix.length), index.prefix) !== 0) {
      const prefix = index === undefined ? Uint8Array.from(wanted) : new Uint8Array();
      index = { prefix, table: keyTableOf(file, prefix, at) };
    }
    return index.table;
  };
  const read = (table: NameTable, row: number | undefined): KeyValue | undefined => {
    if (row === undefined || table.get(row, keyColumn.length) === 0) return undefined;
    const position = table.get(row, keyColumn.position);
    const value = file.read(position, table.get(row, keyColumn.length));
    return decoded({ value, position }, "a key", (bytes) => KeyValue.decode(bytes));
  };
  return {
    source,
    revision,
    async *list(prefix, only) {
      const table = tableFor(bytesOf(prefix));
      await database.confirm();
      for (const name of sortedNames(table, bytesOf(prefix), only)) {
        const kv = read(table, table.find(Buffer.from(name, "latin1")));
        if (kv !== undefined) yield kv;
      }
      await database.confirm();
    },
    async get(key) {
      const table = tableFor(bytesOf(key));
      const kv = read(table, table.find(bytesOf(key)));
      await database.confirm();
      return kv;
    },
    ttlOf: async (lease) => (leases ??= leasesIn(file)).get(lease) ?? endedLeaseTtl,
  };
}

/** One character per byte, so that names sort as etcd's keys do. */
function sortedNames(table: NameTable, prefix: Uint8Array, only?: (key: string) => boolean): string[] {
  const start = Buffer.from(prefix).toString("latin1");
  const names: string[] = [];
  table.forEach((row) => {
    const name = table.textOf(row);
    if (name.startsWith(start) && only?.(name) !== false) names.push(name);
  });
  return names.sort();
}

function revisionIn({ source, file }: OpenDatabase, at: bigint | undefined): bigint {
  const { revision, compactRevision } = storeState(file);
  const first = compactRevision > 0n ? compactRevision : 1n;
  if (at === undefined || (at >= first && at <= revision)) return at ?? revision;
  throw new QuorateError("E_NOT_ARCHIVED", `${source} has the revisions ${first} to ${revision}, but not ${at}`, {
    next: "choose one of these revisions",
  });
}
