/** Takes keys out of a database on this machine. */
import { rename } from "node:fs/promises";
import { openBoltFile, type BoltOptions } from "../../adapters/etcd/database/bolt-file.js";
import { patchBoltFile } from "../../adapters/etcd/database/bolt-patch.js";
import { revisionKey } from "../../adapters/etcd/database/mvcc.js";
import { writeDatabase } from "../../adapters/etcd/database/snapshot-writer.js";
import { KeyValue } from "../../adapters/etcd/proto/kv.js";
import { changesWithout } from "../coordination/old-data.js";
import { parseKey } from "../keys/key-text.js";
import { contentOf } from "./gather.js";
import { encoded } from "./data-folder.js";

/** They all go into the last leaf. */
const mostDeletions = 200;

/**
 * etcd compacts up to the bumped revision at its start. A deletion below it then leaves no trace of a key, and only its
 * pages go back to the host. Otherwise the database is written anew.
 * @param names as `keyText` writes them @throws DamagedDatabase
 */
export async function leaveOut(database: string, names: ReadonlySet<string>, bumpTo: bigint): Promise<void> {
  if (names.size === 0) return;
  const revision = contentOf(database).revision + 1n;
  if (revision >= bumpTo || names.size > mostDeletions) {
    await copyWithout(database, `${database}-edited`, names, { mayBeCut: true });
    return rename(`${database}-edited`, database);
  }
  const deletions = [...names].map((name, index) => ({
    key: revisionKey(revision, index, true),
    value: encoded(KeyValue.create({ key: parseKey(name) })),
  }));
  patchBoltFile(database, { replaced: {}, appended: { key: deletions } });
}

/** Writes a defragmented copy that has no change of these keys. @throws DamagedDatabase */
export async function copyWithout(
  from: string,
  to: string,
  names: ReadonlySet<string>,
  options: BoltOptions,
): Promise<void> {
  const file = openBoltFile(from, options);
  await writeDatabase(to, file, { key: changesWithout(file, names) }).finally(() => file.close());
}
