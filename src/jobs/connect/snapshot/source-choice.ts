/** Where a job takes its data from. */
import { QuorateError } from "../../../base/errors/errors.ts";
import type { Moment } from "../../../data/archive/moment.ts";
import type { JobOptions } from "../../run/job.ts";

/** A backup, or with `revision` or `time` a moment in its archive. */
export interface BackupChoice extends Pick<Moment, "revision" | "time"> {
  /** A backup's name, number or label, "latest" or "proven". */
  readonly backup?: string | undefined;
}

/**
 * By default the restore that is unfinished, or else the latest proven backup. Unless the cluster serves its own
 * history, the default also has all later writes that the backup locations can give.
 */
export interface SourceChoice extends BackupChoice {
  /** In place of a backup: the path of a snapshot, a database or a data folder, also in a gz, zip or tar. */
  readonly snapshot?: string | undefined;
  /** With `snapshot`: accept a database without etcd's digest. */
  readonly skipHashCheck?: boolean | undefined;
}

export interface ReadingChoice extends SourceChoice, Pick<JobOptions, "onEvent"> {
  /** Read the running cluster, at `revision` or as it is now. */
  readonly living?: boolean | undefined;
  /**
   * With `snapshot`: accept a database that never had a digest, and do not compute that of a file above 128 MiB.
   * The event "snapshot-notes" reports both.
   */
  readonly quick?: boolean | undefined;
}

/** @throws QuorateError E_USAGE for choices that exclude each other */
export function demandOneSource({ snapshot, skipHashCheck, backup, living, time }: ReadingChoice): void {
  if (snapshot === undefined) {
    if (skipHashCheck === true) throw new QuorateError("E_USAGE", "--skip-hash-check is only for --snapshot");
  } else if (backup !== undefined || living === true) {
    throw new QuorateError("E_USAGE", "name either a backup or a file with --snapshot");
  } else if (time !== undefined) {
    throw new QuorateError("E_USAGE", "a file has revisions, but no times", { next: "choose one with --revision" });
  }
}
