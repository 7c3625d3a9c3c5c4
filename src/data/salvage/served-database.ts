/** The database of a member that serves. Its file keeps changing, so it is asked for a snapshot. */
import { stat, truncate } from "node:fs/promises";
import { EtcdError, type Member } from "../../adapters/etcd/cluster.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { digestBytes } from "../../base/files/snapshot-digest.ts";
import { writeStream } from "../../base/files/write-stream.ts";
import { watchedSnapshot } from "../backup/watched-snapshot.ts";

/** A snapshot without its digest. @throws QuorateError E_SNAPSHOT */
export async function saveDatabase(source: Member, to: string): Promise<void> {
  await saveSnapshot(source, to);
  await truncate(to, (await stat(to)).size - digestBytes);
}

/** @throws QuorateError E_SNAPSHOT */
export async function saveSnapshot(source: Member, to: string): Promise<void> {
  await writeStream(to, watchedSnapshot(source, {})).catch((error: Error) => {
    const next =
      error instanceof EtcdError ? "log in as a user with the role root" : "give TMPDIR room for the database";
    throw new QuorateError("E_SNAPSHOT", `no snapshot could be saved: ${error.message}`, { next });
  });
}
