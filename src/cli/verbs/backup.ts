/** `quorate backup`: take, prove, prune and schedule backups, and look into them. */
import type { Command } from "commander";
import { declareJob } from "../install-job.js";
import { declareMoment } from "../moment-options.js";
import { declareBackupKeys, declareVault, declareVaultUrl } from "../vault-options.js";
import { examples, loading, notes, type Subcommand, type VerbGroup } from "../verb.js";

function declareSource(command: Command): void {
  command.option("--from <backup>", "a name, a number, proven, living, or latest (default)");
  declareVault(declareMoment(command));
}

const take: Subcommand = {
  summary: "store in every vault, prove, and prune",
  declare(command) {
    command
      .option("--if-due", "do only what `backup.every` and `backup.verify-every` ask for now")
      .option("--no-verify", "do not prove the new backup")
      .option("--allow-stale", "without a quorum or a sound member: save a marked copy anyway");
    declareBackupKeys(declareVaultUrl(command));
    examples(command, [
      ["quorate backup", "take is the default"],
      ["quorate backup --if-due", "for cron, CI and timers"],
      ["quorate backup --allow-stale", "save what is left, before a repair"],
    ]);
    notes(command, "Exit codes: 0 done, 3 not in every vault or without its v2 keys, 1 not stored or not proven.");
  },
  run: loading(() => import("../backup/take.js")),
};

const verify: Subcommand = {
  summary: "prove a backup in a throw-away etcd",
  declare(command) {
    declareVault(command.argument("[backup]", "a name, a number, proven, or latest (default)"));
    examples(command, [["quorate backup verify 12", "prove backup number 12 again"]]);
  },
  run: loading(() => import("../backup/verify.js")),
};

const schedule: Subcommand = {
  summary: "let a systemd timer take the backups that are due",
  declare(command) {
    declareBackupKeys(declareJob(command));
    examples(command, [
      ["quorate backup schedule", "install and start the timer"],
      ["quorate backup schedule --show", "its state and its last run"],
    ]);
  },
  run: loading(() => import("../backup/schedule.js")),
};

const prune: Subcommand = {
  summary: "remove the backups that `backup.keep` does not keep",
  declare(command) {
    declareBackupKeys(command.option("--dry-run", "only show what would be removed"));
    examples(command, [["quorate backup prune --dry-run", "what `backup.keep` would remove"]]);
  },
  run: loading(() => import("../backup/prune.js")),
};

const ls: Subcommand = {
  summary: "list the keys of a backup",
  declare(command) {
    declareSource(command.argument("[prefix]", "only the keys that begin with this"));
    examples(command, [
      ["quorate backup ls /registry", "keys of the latest backup"],
      ["quorate backup ls --revision 500", "from the archive"],
    ]);
  },
  run: loading(() => import("../keys/ls.js")),
};

const cat: Subcommand = {
  summary: "print the value of one key in a backup",
  declare(command) {
    declareSource(command.argument("<key>", "as `backup ls` prints it"));
    examples(command, [["quorate backup cat /a --from 12", "from backup number 12"]]);
  },
  run: loading(() => import("../keys/cat.js")),
};

const diff: Subcommand = {
  summary: "compare two backups, or one with the cluster",
  declare(command) {
    command
      .argument("[from]", "BACKUP, @REVISION or @TIME; default: latest")
      .argument("[to]", "the same, or living (default)")
      .option("--prefix <prefix>", "only the keys that begin with this");
    declareVault(command);
    examples(command, [
      ["quorate backup diff 12 living", "what has changed since backup 12"],
      ["quorate backup diff @500 @600", "between two revisions, or times"],
    ]);
    notes(command, "Exit codes: 0 no key differs, 2 keys differ.");
  },
  run: loading(() => import("../keys/diff.js")),
};

export const verb: VerbGroup = {
  declare(command) {
    examples(command, [
      ["quorate backup", "take one now"],
      ["quorate backup ls /registry", "keys of the latest backup"],
      ["quorate backup take --help", "the options of a subcommand"],
    ]);
  },
  subcommands: { take, verify, schedule, prune, ls, cat, diff },
  byDefault: "take",
};
