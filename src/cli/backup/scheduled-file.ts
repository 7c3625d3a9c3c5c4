/** A unit runs without this shell's flags and variables, so its cluster must be in a file. */
import { QuorateError } from "../../base/errors/errors.js";
import { joined, repeating } from "../../base/errors/advice.js";
import { specBehind, type Connection } from "../../cluster-file/connection.js";
import type { Session } from "../session.js";
import type { VaultOptions } from "../vault-options.js";
import { contextOf } from "../world.js";
import { howToWriteFile } from "../../cluster-file/file-advice.js";

export interface ScheduledFile {
  readonly connection: Connection;
  /** Absolute paths. */
  readonly file: string;
  readonly records: string;
}

/** A cluster file, or a connection file. @throws QuorateError E_USAGE for endpoints; like `readConnection` */
export async function scheduledFile(session: Session, options: VaultOptions): Promise<ScheduledFile> {
  const connection = await contextOf(session, options).readConnection();
  const { file } = connection;
  const records = specBehind(connection)?.stateDir ?? connection.records;
  if (file !== undefined && records !== undefined) return { connection, file, records };
  throw new QuorateError("E_USAGE", "a schedule needs a file that names the cluster", {
    remedies: [howToWriteFile(connection), joined(", and ", repeating`run this command without these flags`)],
  });
}
