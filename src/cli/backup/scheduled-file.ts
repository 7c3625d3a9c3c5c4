/** A unit runs without this shell's flags and variables, so its cluster must be in a file. */
import { QuorateError } from "../../base/errors/errors.ts";
import { joined, repeating } from "../../base/errors/advice.ts";
import { specBehind, type Connection } from "../../cluster-file/connection.ts";
import type { Session } from "../session.ts";
import type { VaultOptions } from "../vault-options.ts";
import { contextOf } from "../world.ts";
import { howToWriteFile } from "../../cluster-file/file-advice.ts";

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
