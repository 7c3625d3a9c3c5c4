/** Takes keys out of a survivor's database on this machine. */
import { rename } from "node:fs/promises";
import { openBoltFile } from "../../adapters/etcd/database/bolt-file.js";
import { patchBoltFile } from "../../adapters/etcd/database/bolt-patch.js";
import { revisionKey } from "../../adapters/etcd/database/mvcc.js";
import { writeDatabase } from "../../adapters/etcd/database/snapshot-writer.js";
import { KeyValue } from "../../adapters/etcd/proto/kv.js";
import { changesWithout } from "../coordination/old-data.js";
import { parseKey } from "../keys/key-text.js";
import { contentOf } from "./gather.js";

/** Each deletion adds a few pages. */
const mostDeletions = 200;

/**
 * etcd compacts up to the bumped revision at its start. A deletion below it then leaves no trace of a key, and only its
 * pages go back to the host. Otherwise the database is written anew.
 * @param names as `keyText` writes them @throws DamagedDatabase
 */
export async function leaveOut(database: string, names: ReadonlySet<string>, bumpTo: bigint): Promise<void> {
  if (names.size === 0) return;
  const revision = contentOf(database).revision + 1n;
  if (revision >= bumpTo || names.size > mostDeletions) return rewriteWithout(database, names);
  for (const [index, name] of [...names].entries()) {
    const value = Buffer.from(KeyValue.encode(KeyValue.create({ key: parseKey(name) })).finish());
    patchBoltFile(database, { replaced: {}, appended: { key: { key: revisionKey(revision, index, true), value } } });
  }
}

async function rewriteWithout(database: string, names: ReadonlySet<string>): Promise<void> {
  const edited = `${database}-edited`;
  const file = openBoltFile(database, { mayBeCut: true });
  await writeDatabase(edited, file, { key: changesWithout(file, names) }).finally(() => file.close());
  await rename(edited, database);
}
