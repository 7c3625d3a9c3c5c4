/** Opens the database in any form of input where it lies. Only an archive is unpacked first. */
import { openBoltFile, type BoltFile } from "../../../adapters/etcd/database/bolt-file.ts";
import { DamagedDatabase } from "../../../adapters/etcd/database/bolt-meta.ts";
import { inWorkFolder } from "../../../base/files/work-folder.ts";
import type { OpenDatabase } from "../../keys/open-database.ts";
import { demandEtcdBuckets, demandUnchanged } from "./database-file.ts";
import { explained } from "./explained.ts";
import { findDatabase, type Demands } from "./find-database.ts";
import { withoutHostAdvice } from "./log-beyond.ts";

/**
 * @param input absolute path, as for `unpackSnapshot`
 * @param work also gets what the operator has to know, one sentence each
 * @throws QuorateError E_SNAPSHOT_FILE; the errors of `work`
 */
export const readInPlace = <T>(
  input: string,
  demands: Demands,
  work: (database: OpenDatabase, notes: readonly string[]) => Promise<T>,
): Promise<T> =>
  inWorkFolder(async (folder) => {
    const refuse = (error: unknown): never => {
      throw explained(error, input, "E_SNAPSHOT_FILE");
    };
    const found = await findDatabase(input, folder, demands).catch(refuse);
    const confirm = async (): Promise<void> => {
      if (found.checked !== undefined) await demandUnchanged(found.file, found.checked.meta).catch(refuse);
    };
    let file: BoltFile | undefined;
    try {
      file = openBoltFile(found.file.path, {
        mayBeCut: found.checked?.isCut === true,
        progress: (done, total) => demands.progress?.(done, total, "reading the database"),
      });
      demandEtcdBuckets(file);
      return await work({ source: found.title, file, confirm }, withoutHostAdvice(found.notes));
    } catch (error) {
      if (!(error instanceof DamagedDatabase)) throw error;
      // A running etcd reuses pages, which looks like damage.
      await confirm();
      return refuse(error);
    } finally {
      file?.close();
    }
  });
