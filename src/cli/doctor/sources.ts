/** Decides from the command line what doctor reads. */
import { existsSync, fstatSync } from "node:fs";
import { resolve } from "node:path";
import type { LogInput } from "../../use-cases/doctor/read-logs.js";
import { namingFlag } from "../connection/access.js";
import { variablesNameCluster } from "../connection/variables.js";
import type { Session } from "../session.js";

/** Beside files, a cluster is asked only when the command line names it: the default one may be another. */
export const namesCluster = (session: Session): boolean =>
  session.fileFrom === "flag" || namingFlag(session.access) !== undefined;

/** @param logs true: the flag has no value */
export function logInputs({ terminal }: Session, logs: readonly string[] | true | undefined): LogInput[] {
  const paths = logs === true ? ["-"] : [...new Set(logs)];
  return paths.map((path) =>
    path === "-" ? { name: "standard input", bytes: terminal.in as AsyncIterable<Buffer> } : path,
  );
}

/** A pipe or a file is at standard input, and nothing else could be meant. */
export function isOnlyInputGiven(session: Session): boolean {
  const { cwd, env } = session.terminal;
  const hasCluster = session.fileFrom !== "default" || existsSync(resolve(cwd, session.file));
  if (hasCluster || Object.keys(session.access).length > 0 || variablesNameCluster(env)) return false;
  const { fd } = session.terminal.in as { readonly fd?: number };
  const input = fd === undefined ? undefined : fstatSync(fd);
  return input !== undefined && (input.isFIFO() || input.isFile());
}
