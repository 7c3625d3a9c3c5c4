/** `quorate archive`: store every change between backups. */
import type { Command } from "commander";
import { declareConnection } from "../connection/flags.ts";
import { declareJob } from "../install-job.ts";
import { declareMoment } from "../moment-options.ts";
import { declareBackupKeys, declareVault, declareVaultUrl } from "../vault-options.ts";
import { examples, loading, seconds, type Subcommand, type VerbGroup } from "../verb.ts";

const declareInterval = (command: Command): Command =>
  command.option("--interval <seconds>", "store each change within this time (default: 5)", seconds);

const follow: Subcommand = {
  summary: "store every change until Ctrl-C",
  declare(command) {
    command.option("--once", "catch up with the cluster, and end");
    declareBackupKeys(declareVaultUrl(declareInterval(command)));
    declareConnection(command);
    examples(command, [
      ["quorate archive", "follow is the default"],
      ["quorate archive --once", "for cron and timers"],
    ]);
  },
  run: loading(() => import("../archive/follow.ts")),
};

const status: Subcommand = {
  summary: "show the restorable revisions, and the lag",
  declare(command) {
    declareVault(command);
    declareConnection(command);
    examples(command, [["quorate archive status", ""]]);
  },
  run: loading(() => import("../archive/status.ts")),
};

const verify: Subcommand = {
  summary: "replay the archive, and check it in a throw-away etcd",
  declare(command) {
    declareVault(declareMoment(command));
    declareConnection(command);
    examples(command, [
      ["quorate archive verify", "up to its end"],
      ["quorate archive verify --revision 500", "up to one revision"],
    ]);
  },
  run: loading(() => import("../archive/verify.ts")),
};

const merge: Subcommand = {
  summary: "merge the small segments of every chain",
  declare(command) {
    declareBackupKeys(declareVaultUrl(command));
    declareConnection(command);
    examples(command, [["quorate archive merge", ""]]);
  },
  run: loading(() => import("../archive/merge.ts")),
};

const schedule: Subcommand = {
  summary: "let systemd keep the archive",
  declare(command) {
    command.option("--every <seconds>", "a timer for `archive --once`, instead of a service", seconds);
    declareBackupKeys(declareJob(declareInterval(command)));
    declareConnection(command, { user: false });
    examples(command, [
      ["quorate archive schedule", "install a systemd service"],
      ["quorate archive schedule --every 60", "or a timer"],
    ]);
  },
  run: loading(() => import("../archive/schedule.ts")),
};

export const verb: VerbGroup = {
  declare(command) {
    examples(command, [
      ["quorate archive", "follow the cluster until Ctrl-C"],
      ["quorate archive follow --help", "the options of a subcommand"],
    ]);
  },
  subcommands: { follow, status, verify, merge, schedule },
  byDefault: "follow",
};
