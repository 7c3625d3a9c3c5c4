/** Decides from the command line what doctor reads. */
import { once } from "node:events";
import { existsSync, fstatSync } from "node:fs";
import { resolve } from "node:path";
import type { Readable } from "node:stream";
import { setTimeout as delay } from "node:timers/promises";
import { fitted } from "../../render/wrap.ts";
import type { LogInput } from "../../jobs/doctor/read-logs.ts";
import { flagTarget } from "../connection/target.ts";
import { variablesNameCluster } from "../connection/variables.ts";
import type { Session } from "../session.ts";
import { hasWriterBeside, isInputOfShell } from "./input-owner.ts";

/** Beside files, a cluster is asked only when the command line names it: the default one may be another. */
export const namesCluster = (session: Session): boolean =>
  session.fileFrom === "flag" || flagTarget(session.access) !== undefined;

/** @param logs true: the flag has no value */
export function logInputs({ terminal }: Session, logs: readonly string[] | true | undefined): LogInput[] {
  const paths = logs === true ? ["-"] : [...new Set(logs)];
  return paths.map((path) =>
    path === "-" ? { name: "standard input", bytes: terminal.in as AsyncIterable<Buffer> } : path,
  );
}

/** A pipe or a file is at standard input, and nothing else could be meant. */
export async function isOnlyInputGiven(session: Session): Promise<boolean> {
  const { cwd, env } = session.terminal;
  const hasCluster = session.fileFrom !== "default" || existsSync(resolve(cwd, session.file));
  if (hasCluster || Object.keys(session.access).length > 0 || variablesNameCluster(env)) return false;
  const { fd } = session.terminal.in as { readonly fd?: number };
  if (fd === undefined || (fd === 0 && isInputOfShell())) return false;
  const input = fstatSync(fd);
  if (input.isFIFO() && session.terminal.findsHere === true) return hasBytes(session);
  return input.isFIFO() || input.isFile();
}

const hintAfterMs = 2_000;
const longestWaitMs = 5_000;

/** Scripts and ssh give a program a pipe, also when they have nothing to send. Takes nothing out of it. */
async function hasBytes(session: Session): Promise<boolean> {
  const input: NodeJS.ReadableStream & Partial<Pick<Readable, "readableLength" | "destroy">> = session.terminal.in;
  const note = (text: string): void => session.note(...fitted([text], session.layout.width));
  const news = Promise.race([once(input, "readable"), once(input, "end")]);
  const arrives = async (milliseconds: number): Promise<boolean> => {
    const timeout = delay(milliseconds, false, { ref: false });
    return Promise.race([news.then(() => true), timeout]);
  };
  if (!(await arrives(hintAfterMs))) {
    note("Waiting for a log at standard input. To examine this machine instead, add </dev/null, or ssh's -n.");
    // A program in a pipeline may take long, as sudo does for a password.
    if (hasWriterBeside()) await news;
    else if (!(await arrives(longestWaitMs - hintAfterMs))) {
      note("No log has come, so this machine is examined. To wait for one, add --logs -.");
      input.destroy?.();
      return false;
    }
  }
  return (input.readableLength ?? 0) > 0;
}
