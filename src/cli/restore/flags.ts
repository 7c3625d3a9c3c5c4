/** The flags of `quorate restore`. job.ts decides which of them go together. */
import { Option, type Command } from "commander";
import type { ConnectionFlags } from "../connection/flags.ts";
import { declareEtcdPrefix } from "../keys/object-options.ts";
import { declareExact } from "../keys/write-options.ts";
import { declareMoment, type MomentOptions } from "../moment-options.ts";
import { declareTrials } from "../rehearse.ts";
import type { SecretOptions } from "../secrets.ts";
import type { VaultOptions } from "../vault-options.ts";
import { collect, declareChange, declareRevert, rarely, revision, underHeading, type ChangeOptions } from "../verb.ts";

/** What leads to the cluster and to its backups. */
export type AccessFlags = SecretOptions & VaultOptions & ConnectionFlags;

/** Those that only some of the jobs take. */
export interface JobFlags extends ChangeOptions, MomentOptions {
  readonly dryRun?: boolean;
  readonly rehearse?: boolean;
  /** Members with `toDir`, and else the cluster. */
  readonly name?: readonly string[];
  readonly snapshot?: string;
  readonly skipHashCheck?: boolean;
  readonly exact?: boolean;
  readonly dropV2?: boolean;
  readonly acceptNoAuth?: boolean;
  readonly authFromBackup?: boolean;
  readonly bumpRevision?: bigint;
  readonly fence?: boolean;
  readonly skipHostChecks?: boolean;
  readonly moveAside?: readonly string[];
  readonly gone?: readonly string[];
  readonly continue?: boolean;
  readonly anew?: boolean;
  readonly undo?: boolean;
  readonly namespace?: string;
  readonly keepUids?: boolean;
  readonly catchUp?: boolean;
  readonly acceptKey?: readonly string[];
  readonly etcdPrefix?: string;
  readonly beforeDeletion?: boolean;
  readonly deletion?: readonly string[];
  readonly toDir?: string;
  readonly initialCluster?: string;
  readonly initialClusterToken?: string;
}

export type RestoreFlags = JobFlags & AccessFlags;

export function declareJobs(command: Command): void {
  declareChange(command.option("--dry-run", "check the backup, and print the plan with its expected time"));
  declareExact(command);
  underHeading(command, "Restore a file, or a point in time", declareSource);
  underHeading(command, "Replace the whole cluster (the default)", declareWholeCluster);
  declareTrials(command);
  underHeading(command, "After a restore that has not finished", declareUnfinished);
  underHeading(command, "Bring a Kubernetes namespace back", declareNamespace);
  underHeading(command, "Write data directories, to start etcd yourself", declareDirectories);
  rarely(command, "--steal-lock", "--exact", "--skip-hash-check", "--skip-host-checks");
  rarely(
    command,
    "--accept-no-auth",
    "--auth-from-backup",
    "--accept-revert",
    "--drop-v2",
    "--bump-revision",
    "--fence",
    "--no-fence",
    "--move-aside",
    "--gone",
  );
  rarely(command, "--keep-uids", "--catch-up", "--accept-key", "--etcd-prefix", "--deletion");
  rarely(command, "--to-dir", "--initial-cluster", "--initial-cluster-token", "--name");
}

function declareSource(command: Command): void {
  const snapshot = new Option(
    "--snapshot <file>",
    "restore this snapshot, db or data directory, also in a gz, zip, tar or age file, or at s3://",
  );
  command
    .addOption(snapshot.conflicts(["vault", "time"]))
    .option("--skip-hash-check", "with --snapshot: accept a database without etcd's digest");
  declareMoment(command);
}

function declareWholeCluster(command: Command): void {
  declareRevert(command)
    .option("--accept-no-auth", "if the present users are unknown, let old data switch authentication off")
    .option("--auth-from-backup", "take the backup's users, roles and passwords, in place of the present ones")
    .option("--drop-v2", "leave out the backup's keys of the v2 API")
    .option(
      "--bump-revision <number>",
      "add this to the revision, not the computed amount; 0 keeps the history",
      revision,
    )
    .option("--fence", "keep clients out until the started members are checked; needs a second start")
    .option("--no-fence", "start the members once; the default, unless the restore was begun with the fence")
    .option("--gone <member>", "without a cluster file: leave out one that will not return; repeatable", collect)
    .option("--move-aside <member>", "rename another cluster's data that is in this member's way; repeatable", collect);
}

function declareUnfinished(command: Command): void {
  command
    .option("--continue", "only finish the last restore; never begin one")
    .option("--anew", "give up an unfinished restore, and begin again")
    .option("--undo", "give up an unfinished restore, and return to the old data and units");
}

function declareNamespace(command: Command): void {
  command
    .option("-n, --namespace <name>", "write the missing objects of this namespace of Kubernetes")
    .option("--keep-uids", "with --namespace: keep the UIDs of all objects")
    .option("--catch-up", "with --namespace: let CronJobs make up their last missed run, which may repeat it")
    .option("--accept-key <key>", "with --namespace: the API servers have this PROVIDER:NAME; repeatable", collect);
  declareDeletion(declareEtcdPrefix(command));
}

function declareDeletion(command: Command): void {
  command
    .option(
      "--before-deletion",
      "with --namespace: find the deletion, and take the values from just before it; needs no backup",
    )
    .option("--deletion <id>", "undo this one of several deletions; repeatable", collect);
}

function declareDirectories(command: Command): void {
  command
    .option("--to-dir <path>", "write a data directory for each member there; nothing is started")
    .option(
      "--initial-cluster <members>",
      "with --to-dir: NAME=PEER-URL,… of all members; default: those of the backup",
    )
    .option(
      "--initial-cluster-token <token>",
      "with --to-dir: the token from which the IDs are made; default: a new one",
    )
    .option(
      "--name <name>",
      "with --to-dir: only this member's directory, and repeatable; otherwise the cluster's name, as a safeguard",
      collect,
    );
}
