import { readCatalogue } from "../../data/backup/catalogue.js";
import { chooseBackup } from "../../data/backup/choose.js";
import { withBackupDatabase } from "../../data/keys/backup-database.js";
import { usageOfDatabase, usageOfKeys } from "../../data/keys/usage/measure.js";
import type { Usage, UsageChoice } from "../../data/keys/usage/usage.js";
import type { Context } from "../connect/context.js";
import { inTransfer, type JobOptions } from "../run/job.js";
import { readKeys } from "./read-keys.js";
import { duOfFile } from "./read-file.js";
import { demandOneSource, type ReadingChoice } from "../connect/snapshot/source-choice.js";

/** By default the running cluster. */
export interface DuOptions extends UsageChoice, Omit<ReadingChoice, "revision" | "time" | "living">, JobOptions {}

/** Bytes, keys and revisions by prefix, and the largest and the most rewritten keys. */
export async function du(context: Context, options: DuOptions = {}): Promise<Usage> {
  const { snapshot, backup, signal } = options;
  if (snapshot !== undefined) return duOfFile(context, snapshot, options);
  demandOneSource(options);
  if (backup === undefined)
    return readKeys(context, { ...options, living: true }, (keys) => usageOfKeys(keys, options, signal));
  return context.inVaults(async (world) => {
    const store = await world.backups();
    const chosen = chooseBackup(await readCatalogue(store), backup);
    return inTransfer(options, (transfer) =>
      withBackupDatabase(store, chosen, transfer, (database) => usageOfDatabase(database, options)),
    );
  });
}
