/** The options that name a file in place of a backup, and what is reported about that file. */
import { Option, type Command } from "commander";
import type { JobEvent } from "../../jobs/events.ts";
import { wrap } from "../../render/wrap.ts";
import type { Session } from "../session.ts";

export interface HashOptions {
  readonly skipHashCheck?: boolean | undefined;
  readonly checkHash?: boolean | undefined;
}

export interface SnapshotOptions extends HashOptions {
  readonly snapshot?: string | undefined;
}

const snapshotOption = (): Option =>
  new Option(
    "--snapshot <file>",
    "read this snapshot, db or data directory, also in a gz, zip, tar or age file, or at s3://",
  );

/** @param onlyLooks the verb is quick by default, since it passes no data on to a cluster */
export function declareHashCheck(command: Command, { onlyLooks = false } = {}): Command {
  command.option("--skip-hash-check", "accept a file without etcd's digest, or with a wrong one");
  if (!onlyLooks) return command;
  const option = new Option("--check-hash", "demand that digest, and check it also in a file above 128 MiB");
  return command.addOption(option.conflicts("skipHashCheck"));
}

export const declareSnapshot = (command: Command, how?: { readonly onlyLooks: boolean }): Command =>
  declareHashCheck(command.addOption(snapshotOption().conflicts(["from", "vault", "time"])), how);

export function printSnapshotNotes(session: Session, event: JobEvent): void {
  if (event.type !== "snapshot-notes") return;
  for (const note of event.notes)
    session.warn(...wrap(note, session.layout.width - 2).map((line, at) => `${at === 0 ? "!" : " "} ${line}`));
}
