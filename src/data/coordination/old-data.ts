/** Reads the keys of a database and of a v2 store for `judgeCoordination`, and leaves out what that names. */
import type { V2Key } from "../../adapters/etcd/cluster.ts";
import { withBoltFile, type BoltFile } from "../../adapters/etcd/database/bolt-file.ts";
import { decoded } from "../../adapters/etcd/database/bolt-tree.ts";
import type { Pair } from "../../adapters/etcd/database/bolt-writer.ts";
import { changesIn, revisionBytes } from "../../adapters/etcd/database/mvcc.ts";
import { scanChanges } from "../../adapters/etcd/database/scan-changes.ts";
import { KeyValue } from "../../adapters/etcd/proto/kv.ts";
import type { V2Node, V2Store } from "../../adapters/etcd/wal/v2-store.ts";
import { keyText, parseKey } from "../keys/key-text.ts";
import { NameTable } from "../keys/name-table.ts";
import {
  definitionsIn,
  judgeCoordination,
  leftOutOf,
  type Coordination,
  type ExactChoice,
  type JudgedKey,
  type KeysByApi,
} from "./coordination.ts";
import { changedValue, type DefinitionValues } from "./definitions.ts";
import { mayHaveReadings, readingsOf } from "./patroni.ts";

type V2Entry = Pick<V2Key, "path" | "value">;

export interface OldData {
  readonly coordination: Coordination;
  readonly definitions: readonly DefinitionValues[];
  /** At least the keys that are named like Patroni's. */
  readonly patroniKeys: KeysByApi;
}

/** @throws DamagedDatabase */
export const coordinationIn = (database: string, v2Keys: readonly V2Entry[], choice: ExactChoice): Coordination =>
  readOldData(database, v2Keys, choice).coordination;

/** For data whose database has no lease and no key of Patroni. */
export const coordinationOfV2 = (v2Keys: readonly V2Entry[], choice: ExactChoice): Coordination =>
  judgeCoordination({ v3: [], v2: judgedKeysOf(v2Keys) }, choice);

const judgedKeysOf = (v2Keys: readonly V2Entry[]): JudgedKey[] =>
  v2Keys.flatMap(({ path, value }) =>
    value === undefined ? [] : [{ key: Buffer.from(path), value: Buffer.from(value), lease: 0n }],
  );

/** Scans the database once. @throws DamagedDatabase */
export function readOldData(database: string, v2Keys: readonly V2Entry[], choice: ExactChoice): OldData {
  const v2 = judgedKeysOf(v2Keys);
  const v3: JudgedKey[] = [];
  function* noted(file: BoltFile): Generator<JudgedKey> {
    for (const one of keysToJudge(file)) {
      if (readingsOf(keyText(one.key)).length > 0) v3.push(one);
      yield one;
    }
  }
  const judge = (file: BoltFile): Coordination => judgeCoordination({ v3: noted(file), v2 }, choice);
  const coordination = withBoltFile(database, judge, { mayBeCut: true });
  return { coordination, definitions: definitionsIn({ v3, v2 }), patroniKeys: { v3, v2 } };
}

const column = { position: 0, length: 1, isLeased: 2 } as const;

function* keysToJudge(file: BoltFile): Generator<JudgedKey> {
  const table = new NameTable(Object.keys(column).length);
  scanChanges(file, (change) => {
    const { bytes, keyAt, keyEnd } = change;
    const mayMatter = change.isLeased || mayHaveReadings(bytes, keyAt, keyEnd);
    const row = mayMatter ? table.rowOf(bytes, keyAt, keyEnd) : table.findAt(bytes, keyAt, keyEnd);
    if (row === undefined) return;
    const numbers = table.numbersOf(row);
    const at = table.numbersAt(row);
    numbers[at + column.position] = change.position;
    numbers[at + column.length] = change.deleted ? 0 : change.length;
    numbers[at + column.isLeased] = Number(change.isLeased);
  });
  const rows: number[] = [];
  table.forEach((row) => {
    if (table.get(row, column.length) === 0) return;
    if (table.get(row, column.isLeased) === 1 || readingsOf(table.textOf(row)).length > 0) rows.push(row);
  });
  for (const row of rows) {
    const position = table.get(row, column.position);
    const value = file.read(position, table.get(row, column.length));
    yield decoded({ value, position }, "a key", (bytes) => KeyValue.decode(bytes));
  }
}

/**
 * Gives the bucket `key` without any change of these keys, so that no earlier value takes the place of the last one.
 * @param names as `keyText` writes them @throws DamagedDatabase
 */
export function* changesWithout(file: BoltFile, names: ReadonlySet<string>): Generator<Pair> {
  if (names.size === 0) return yield* file.entries("key");
  let droppedLast: Buffer | undefined;
  for (const { kv, entry } of changesIn(file)) {
    droppedLast = names.has(keyText(kv.key)) ? Buffer.from(entry.key.subarray(0, revisionBytes)) : undefined;
    if (droppedLast === undefined) yield entry;
  }
  // etcd takes its revision from the last change. A change without a key keeps the revision, as in a bump.
  if (droppedLast !== undefined) yield { key: droppedLast, value: Buffer.alloc(0) };
}

export function v2KeysWithout(keys: readonly V2Key[], coordination: Coordination): V2Key[] {
  const names = leftOutOf(coordination, "v2");
  return keys.filter(({ path }) => !names.has(keyText(Buffer.from(path))));
}

/** @returns the puts that give the old data the present values of the v3 API, at this revision */
export function putsOf(values: readonly DefinitionValues[], modRevision: bigint): KeyValue[] {
  return values.flatMap((one) => {
    const value = changedValue(one)?.value;
    if (one.api !== "v3" || value === undefined) return [];
    const { createRevision = modRevision, version = 0n } = one.old ?? {};
    return [{ key: parseKey(one.key), value, createRevision, modRevision, version: version + 1n, lease: 0n }];
  });
}

/** @returns the keys with the present values of the v2 API, under a later index than any other */
export function v2KeysWith(keys: readonly V2Key[], values: readonly DefinitionValues[]): V2Key[] {
  const byPath = new Map(keys.map((one) => [one.path, one]));
  const modifiedIndex = 1 + keys.reduce((highest, one) => Math.max(highest, one.modifiedIndex), 0);
  for (const one of values) {
    const value = changedValue(one)?.value;
    if (one.api !== "v2" || value === undefined) continue;
    const path = Buffer.from(parseKey(one.key)).toString();
    const createdIndex = byPath.get(path)?.createdIndex ?? modifiedIndex;
    byPath.set(path, { path, value: Buffer.from(value).toString(), createdIndex, modifiedIndex });
  }
  return [...byPath.values()];
}

/** A v2 store has the clients' keys in this directory. */
const keysRoot = "/1";

export function v2KeysIn({ Root }: V2Store): V2Entry[] {
  const below = ({ Path, Value, Children }: V2Node): V2Entry[] =>
    Children ? Object.values(Children).flatMap(below) : [{ path: Path.slice(keysRoot.length), value: Value }];
  return Object.values(Root.Children ?? {})
    .filter(({ Path }) => Path === keysRoot)
    .flatMap(below);
}

export function v2StoreWithout(store: V2Store, coordination: Coordination): V2Store {
  const paths = new Set([...leftOutOf(coordination, "v2")].map((name) => keysRoot + name));
  function pruned(node: V2Node): V2Node {
    if (!node.Children) return node;
    const kept = Object.entries(node.Children).filter(([, { Path }]) => !paths.has(keyText(Buffer.from(Path))));
    return { ...node, Children: Object.fromEntries(kept.map(([name, child]) => [name, pruned(child)])) };
  }
  return paths.size === 0 ? store : { ...store, Root: pruned(store.Root) };
}
