/** Measures a database file, or any set of keys. */
import { viewOf } from "../../../adapters/etcd/database/byte-view.ts";
import { storeState } from "../../../adapters/etcd/database/mvcc.ts";
import { stopIfAborted } from "../../backup/failure.ts";
import { selectedKeys } from "../../kubernetes/selection.ts";
import type { KeySet } from "../key-set.ts";
import { keyColumn, keyTableOf } from "../key-table.ts";
import type { OpenDatabase } from "../open-database.ts";
import { Tally } from "./tally.ts";
import type { Usage, UsageChoice } from "./usage.ts";

/** With the history that the file has. @throws DamagedDatabase; QuorateError E_USAGE */
export async function usageOfDatabase(database: OpenDatabase, choice: UsageChoice): Promise<Usage> {
  const { source, file } = database;
  const tally = new Tally(choice, true);
  const { revision } = storeState(file);
  const table = keyTableOf(file, tally.prefix);
  await database.confirm();
  table.forEach((row) => {
    const exists = table.get(row, keyColumn.length) > 0;
    const start = table.nameAt(row);
    const end = table.nameEnd(row);
    const amounts = {
      keys: exists ? 1 : 0,
      bytes: exists ? end - start + table.get(row, keyColumn.valueBytes) : 0,
      writes: exists ? table.get(row, keyColumn.version) : 0,
      revisions: table.get(row, keyColumn.revisions),
      storedBytes: table.get(row, keyColumn.storedBytes),
    };
    tally.add(amounts, table.bytesOf(row), start, end);
  });
  return { source, revision, ...tally.result() };
}

/** Without history. @throws the errors of `keys`; QuorateError E_USAGE, E_INTERRUPTED */
export async function usageOfKeys(keys: KeySet, choice: UsageChoice, signal?: AbortSignal): Promise<Usage> {
  const tally = new Tally(choice, false);
  const chosen = tally.selection === undefined ? keys : selectedKeys(keys, tally.selection);
  for await (const { key, value, version } of chosen.list(tally.prefix)) {
    stopIfAborted(signal);
    const bytes = key.length + value.length;
    const amounts = { keys: 1, bytes, writes: Number(version), revisions: undefined, storedBytes: undefined };
    tally.add(amounts, viewOf(key), 0, key.length);
  }
  return { source: keys.source, revision: keys.revision, ...tally.result() };
}
