/** `quorate backup`: take, test, pin, copy, prune and schedule backups. */
import { declareConnection } from "../connection/flags.ts";
import { declareJob } from "../install-job.ts";
import { declareSnapshot } from "../keys/snapshot-options.ts";
import { backupsOrKeys } from "../parser/hints.ts";
import { declareBackupKeys, declareVault, declareVaultUrl } from "../vault-options.ts";
import { examples, loading, notes, type Subcommand, type VerbGroup } from "../verb.ts";

const take: Subcommand = {
  summary: "store in every location, test the restore, and prune",
  declare(command) {
    command
      .option("--if-due", "do only what the schedule in the file asks for now")
      .option("--pin <label>", "keep this backup until it is unpinned; the label names it")
      .option("--no-verify", "skip the test restore of the new backup")
      .option("--allow-stale", "without a quorum or a sound member: save a marked copy anyway")
      .option("--accept-break", "let this backup count, although it does not continue the last one")
      .option("--accept-revert", "store it in clear after an encrypted one, or for a recipient who was taken out");
    declareBackupKeys(declareVaultUrl(command));
    declareConnection(command);
    examples(command, [
      ["quorate backup", "take is the default"],
      ["quorate backup --if-due", "for cron, CI and timers"],
      ["quorate backup --pin before-migration", "retention keeps it"],
      ["quorate backup --endpoints 10.0.0.1:2379", "needs no cluster file"],
      ["quorate backup --allow-stale", "save what is left, before a repair"],
    ]);
    notes(
      command,
      "Exit codes: 0 done. 1 not stored, or its test restore failed. " +
        "3 stored, but it is missing in a backup location, lacks its v2 keys or control-plane files, " +
        "is stale without --allow-stale, or does not continue the last backup; or `backup.ping` was not sent. " +
        "Without a cluster file, it is also 3 when there is no etcd for the test restore.",
    );
  },
  run: loading(() => import("../backup/take.ts")),
};

const verify: Subcommand = {
  summary: "test the restore of a backup in a throw-away etcd",
  declare(command) {
    declareSnapshot(command.argument("[backup]", "a name, number or label, proven, or latest (default)"));
    declareVault(command);
    declareConnection(command);
    examples(command, [
      ["quorate backup verify 12", "test backup number 12 again"],
      ["quorate backup verify --snapshot a.db", "test a file"],
    ]);
  },
  run: loading(() => import("../backup/verify.ts")),
};

const schedule: Subcommand = {
  summary: "let a systemd timer take the backups that are due",
  declare(command) {
    declareBackupKeys(declareJob(command));
    declareConnection(command, { user: false });
    examples(command, [
      ["quorate backup schedule", "install and start the timer"],
      ["quorate backup schedule --show", "its state and its last run"],
    ]);
  },
  run: loading(() => import("../backup/schedule.ts")),
};

const prune: Subcommand = {
  summary: "remove the backups that `backup.keep` does not keep",
  declare(command) {
    command
      .option("--dry-run", "only show what would be removed")
      .option("--old-history", "also remove the last backups from before a break in the history");
    declareBackupKeys(command);
    declareConnection(command);
    examples(command, [["quorate backup prune --dry-run", "what `backup.keep` would remove"]]);
  },
  run: loading(() => import("../backup/prune.ts")),
};

const anyBackup = "a name, number or label, proven, or latest";

const pin: Subcommand = {
  summary: "keep a backup whatever `backup.keep` says",
  declare(command) {
    declareVault(command.argument("<backup>", anyBackup).argument("[label]", "names the backup from now on"));
    declareConnection(command);
    examples(command, [["quorate backup pin 12 before-migration", "keep backup number 12"]]);
  },
  run: loading(async () => ({ run: (await import("../backup/pin.ts")).runPin })),
};

const unpin: Subcommand = {
  summary: "let `backup.keep` apply to a pinned backup again",
  declare(command) {
    declareVault(command.argument("<backup>", anyBackup));
    declareConnection(command);
    examples(command, [["quorate backup unpin before-migration", "removes nothing by itself"]]);
  },
  run: loading(async () => ({ run: (await import("../backup/pin.ts")).runUnpin })),
};

const copy: Subcommand = {
  summary: "copy the backups that another location lacks",
  declare(command) {
    command
      .argument("[backup]", `${anyBackup}; default: all`)
      .option("--to <url>", "a directory, ssh:// or s3:// URL; default: each location in the file");
    declareVault(command);
    declareConnection(command);
    examples(command, [
      ["quorate backup copy --to s3://offsite/etcd", "all that is missing there"],
      ["quorate backup copy latest --to /mnt/usb", "one backup, with its archive"],
    ]);
    notes(command, "Exit codes: 0 done. 1 no backup has arrived. 3 a source is damaged, or a location has failed.");
  },
  run: loading(() => import("../backup/copy.ts")),
};

const controlPlane: Subcommand = {
  summary: "write the CAs and other files of kubeadm's control plane",
  declare(command) {
    command
      .argument("[backup]", "a name, number or label, proven, or latest (default)")
      .requiredOption("--out <directory>", "where to write them, unencrypted; created with mode 0700");
    declareVault(command);
    examples(command, [["quorate backup control-plane --out saved", "to make nodes by hand"]]);
  },
  run: loading(() => import("../backup/control-plane.ts")),
};

export const verb: VerbGroup = {
  declare(command) {
    examples(command, [
      ["quorate backup", "take one now"],
      ["quorate backup --pin before-migration", "take one, and keep it"],
      ["quorate backup take --help", "the options of a subcommand"],
    ]);
    notes(command, `${backupsOrKeys}.`);
  },
  subcommands: {
    take,
    verify,
    schedule,
    prune,
    pin,
    unpin,
    copy,
    "control-plane": controlPlane,
  },
  byDefault: "take",
};
