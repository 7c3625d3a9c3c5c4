/** Writing the session's cluster file. */
import { createFile, demandNoFile } from "../cluster-file/write-file.ts";
import type { Session } from "./session.ts";

/** @throws QuorateError E_FILE_EXISTS */
export const demandNoClusterFile = ({ terminal, file }: Session): void => demandNoFile(terminal.cwd, file);

/** @throws QuorateError E_FILE_EXISTS, or the system's own error, for example that the folder is not writable */
export const createClusterFile = ({ terminal, file }: Session, text: string): void =>
  createFile(terminal.cwd, file, text);
