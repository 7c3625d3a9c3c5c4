/** Takes keys out of a database on this machine. */
import { rename } from "node:fs/promises";
import { openBoltFile, type BoltOptions } from "../../adapters/etcd/database/bolt-file.ts";
import { patchBoltFile } from "../../adapters/etcd/database/bolt-patch.ts";
import { revisionKey } from "../../adapters/etcd/database/mvcc.ts";
import { writeDatabase } from "../../adapters/etcd/database/snapshot-writer.ts";
import { KeyValue } from "../../adapters/etcd/proto/kv.ts";
import { changesWithout } from "../coordination/old-data.ts";
import { parseKey } from "../keys/key-text.ts";
import { contentOf } from "./gather.ts";
import { encoded } from "./data-folder.ts";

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
