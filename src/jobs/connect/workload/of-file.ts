/** A connection file that names pods or containers, in place of endpoints. */
import type { Connection } from "../../../cluster-file/connection.ts";
import type { SearchOptions } from "./find-workload.ts";

/**
 * Finds the members that the file means. Every other connection is returned as it is.
 * @throws as `findWorkload`
 */
export async function withMembersFound(ofFile: Connection, options: SearchOptions): Promise<Connection> {
  const { sought, login, ...written } = ofFile;
  if (sought === undefined) return ofFile;
  const { findWorkload } = await import("./find-workload.ts");
  const found = await findWorkload(sought, { ...options, login: login ?? {} });
  return {
    ...found,
    ...written,
    name: sought.name ?? found.name,
    members: found.members,
    // Those of the workload lead to its members, but not to the records and the vaults of the file.
    words: written.words ?? (written.file === undefined ? found.words : ["-f", written.file]),
  };
}
