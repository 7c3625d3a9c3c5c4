/** Consent by typing the cluster's name, for what must not happen to the wrong cluster. */
import type { Command } from "commander";
import type { Connection } from "../cluster-file/connection.ts";
import { adviceWord, repeating } from "../base/errors/advice.ts";
import { QuorateError } from "../base/errors/errors.ts";
import type { Context } from "../jobs/connect/context.ts";
import { ask } from "./ask.ts";
import type { Session } from "./session.ts";

export interface NameOptions {
  readonly yes?: boolean;
  readonly name?: string;
}

export const declareName = (command: Command): Command =>
  command
    .option("-y, --yes", "do not ask; needs --name")
    .option("--name <cluster>", "name of the cluster, as a safeguard");

/** For a job that does not need the name. @throws QuorateError E_NOT_CONFIRMED when that of another cluster is given */
export async function demandNamedCluster(session: Session, context: Context, { name }: NameOptions): Promise<void> {
  if (name !== undefined) demandSame(session, await context.readConnection(), name);
}

function demandSame(session: Session, { name: cluster, file }: Connection, name: string): void {
  if (name === cluster) return;
  if (!file)
    throw new QuorateError("E_NOT_CONFIRMED", `the cluster's name is ${cluster}, not ${name}; nothing was changed`, {
      next: `give --name ${adviceWord(cluster)}`,
    });
  throw new QuorateError("E_NOT_CONFIRMED", `${session.file} describes ${cluster}, not ${name}; nothing was changed`, {
    next: `give --name ${adviceWord(cluster)}, or another cluster file with --file`,
  });
}

/** Check the cluster's name before anything is observed. @throws QuorateError E_NOT_CONFIRMED */
export function demandName(session: Session, spec: Connection, { yes, name }: NameOptions): void {
  if (name !== undefined) demandSame(session, spec, name);
  if (yes === true ? name === undefined : !session.terminal.interactive || session.json)
    throw new QuorateError("E_NOT_CONFIRMED", "the cluster's name was not given; this change was not made", {
      next: `give --yes --name ${adviceWord(spec.name)}`,
    });
}

/** @param warning one sentence about what is going to happen @throws QuorateError E_NOT_CONFIRMED */
export async function demandTypedName(
  session: Session,
  spec: Connection,
  { yes }: NameOptions,
  warning: string,
): Promise<void> {
  if (yes === true) return;
  const typed = await ask(session, `${warning} Type its name to continue: `);
  if (typed.trim() !== spec.name)
    throw new QuorateError("E_NOT_CONFIRMED", "another name was typed; nothing was changed", {
      expected: spec.name,
      remedies: [
        repeating`run the same command again and type ${spec.name}, or give --yes --name ${adviceWord(spec.name)}`,
      ],
    });
}
