/** The choice of what is restored. */
import { QuorateError } from "../../base/errors/errors.js";
import type { Reached } from "../../data/archive/events.js";
import type { Moment } from "../../data/archive/moment.js";
import { inputAt } from "../../data/backup/unpack/input.js";
import { defaultSource } from "./default-source.js";
import { backupSource, momentSource, snapshotSource, type RestoreSource } from "./restore-source.js";
import type { BackupWorld } from "../../world/world.js";
import { inputAccessOf, type Reader } from "../connect/snapshot/reader.js";
import type { JobOptions } from "../run/job.js";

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

/** @throws QuorateError E_USAGE for choices that exclude each other */
export function sourceOf(world: BackupWorld, reader: Reader, options: SourceChoice & JobOptions): RestoreSource {
  const { backup, revision, time, snapshot, skipHashCheck, onEvent } = options;
  const onNotes = (notes: readonly string[]): void => void onEvent?.({ type: "snapshot-notes", notes });
  const isMoment = (revision ?? time) !== undefined;
  if (revision !== undefined && time !== undefined)
    throw new QuorateError("E_USAGE", "--revision and --time exclude each other");
  if (snapshot !== undefined) {
    if (backup !== undefined || isMoment)
      throw new QuorateError("E_USAGE", "name either a backup or a file with --snapshot");
    const path = inputAt(reader.cwd, snapshot);
    return snapshotSource(path, { skipHashCheck, ...inputAccessOf(reader) }, onNotes);
  }
  if (skipHashCheck === true) throw new QuorateError("E_USAGE", "--skip-hash-check is only for --snapshot");
  const onReached = (reached: Reached): void => void onEvent?.({ type: "moment-reached", reached });
  if (isMoment) return momentSource(world, { name: backup, revision, time }, onReached);
  return backup === undefined ? defaultSource(world, { onNotes, onReached }) : backupSource(world, backup, onNotes);
}
