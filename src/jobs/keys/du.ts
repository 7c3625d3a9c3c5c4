import { readCatalogue } from "../../data/backup/catalogue.ts";
import { chooseBackup } from "../../data/backup/choose.ts";
import { withBackupDatabase } from "../../data/keys/backup-database.ts";
import { usageOfDatabase, usageOfKeys } from "../../data/keys/usage/measure.ts";
import type { Usage, UsageChoice } from "../../data/keys/usage/usage.ts";
import type { Context } from "../connect/context.ts";
import { inTransfer, type JobOptions } from "../run/job.ts";
import { readKeys } from "./read-keys.ts";
import { duOfFile } from "./read-file.ts";
import { demandOneSource, type ReadingChoice } from "../connect/snapshot/source-choice.ts";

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
