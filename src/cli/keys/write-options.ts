/** The options of the commands that write keys. */
import type { Command } from "commander";

export const declareKeyChoice = (command: Command): Command =>
  declareWriting(
    command
      .option("--prefix <prefix>", "only the keys that begin with this")
      .option("--delete-extra", "delete keys with the prefix that only the cluster has"),
  );

export const declareToPrefix = (command: Command): Command =>
  command.option("--to-prefix <prefix>", "write copies below this prefix, without leases");

export const declareWriting = (command: Command): Command =>
  command
    .option("--missing-only", "write only the keys that the cluster lacks; overwrite nothing")
    .option("--drop-leases", "write keys without their leases, so that they do not expire");

export const declareOverwrite = (command: Command): Command =>
  command.option("--overwrite", "when a deletion is undone: also replace keys that were written since");

export const declareExact = (command: Command): Command =>
  command.option("--exact", "give the data as it was, even old leaders and locks; Patroni may promote a stale node");
