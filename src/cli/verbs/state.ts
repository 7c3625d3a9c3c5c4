/** `quorate state`: export this machine's records of a cluster as one encrypted file, import or rebuild them, or print the applied file. */
import type { Command } from "commander";
import { declareSecrets } from "../secrets.ts";
import { collect, examples, loading, notes, type Subcommand, type VerbGroup } from "../verb.ts";

const declarePassphrase = (command: Command): Command =>
  command.option(
    "--passphrase-file <path>",
    "file with the passphrase (QUORATE_PASSPHRASE_FILE); else it is asked for",
  );

const exportState: Subcommand = {
  summary: "write the records to one encrypted file",
  declare(command) {
    declarePassphrase(command)
      .argument("[file]", "default: NAME-state.age, or with --for NAME-PERSON.age; - is standard output")
      .option("--recipient <recipient>", "encrypt for this age recipient (age1…); repeatable", collect)
      .option("--for <name>", "give this person or runner a certificate of their own, and no other key to etcd")
      .option("--with-ca-key", "with --for: include the CA's private key")
      .option(
        "--ca-passphrase-file <path>",
        "with --for: file with the passphrase of the CA's key; else it is asked for",
      )
      .option("--without-ca-key", "without --for: leave out the CA's private key");
    examples(command, [
      ["quorate state export", "ask for a passphrase, write NAME-state.age"],
      ["quorate state export --for ci --recipient age1… -", "for a colleague or a CI secret"],
      ["age --decrypt etcd-state.age", "read it without quorate"],
    ]);
    notes(
      command,
      "The file holds the cluster file, the CA and certificates with their keys, the journals and the other records; " +
        "also the key that signs backups; not data of members, snapshots, backups, or files that are named elsewhere. " +
        "With --for, its only keys are that person's and the one that signs backups.",
    );
  },
  run: loading(() => import("../state/export.ts")),
};

const importState: Subcommand = {
  summary: "take the records from such a file",
  declare(command) {
    declarePassphrase(command)
      .argument("<file>", "of `quorate state export`")
      .option("--identity <path>", "age identity file; repeatable", collect)
      .option("--replace", "move existing records aside; nothing is deleted");
    examples(command, [["quorate state import etcd-state.age", "on another machine, in an empty directory"]]);
  },
  run: loading(() => import("../state/import.ts")),
};

const rebuild: Subcommand = {
  summary: "rebuild lost records from the hosts",
  declare(command) {
    declareSecrets(command.option("-y, --yes", "do not ask").allowExcessArguments(), { ca: "use" });
    examples(command, [["quorate state rebuild", "in the directory of the cluster file"]]);
  },
  run: loading(() => import("../state/rebuild.ts")),
};

const file: Subcommand = {
  summary: "print the cluster file that was applied last",
  declare(command) {
    declareSecrets(command);
    examples(command, [
      ["quorate state file | diff - cluster.yaml", "what differs in this machine's file"],
      ["quorate state file > applied.yaml", "not to cluster.yaml, which it reads"],
    ]);
    notes(command, "Exit codes: 0 printed, 1 failure, 3 printed from a copy that no operator has signed.");
  },
  run: loading(() => import("../state/file.ts")),
};

export const verb: VerbGroup = {
  declare(command) {
    examples(command, [["quorate state export --help", "the options of a subcommand"]]);
  },
  subcommands: { export: exportState, import: importState, rebuild, file },
};
