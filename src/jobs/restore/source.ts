/** The choice of what is restored. */
import { QuorateError } from "../../base/errors/errors.ts";
import type { Reached } from "../../data/archive/events.ts";
import { inputAt } from "../../data/backup/unpack/input.ts";
import type { BackupWorld } from "../../world/world.ts";
import { inputAccessOf, type Reader } from "../connect/snapshot/reader.ts";
import type { SourceChoice } from "../connect/snapshot/source-choice.ts";
import type { JobOptions } from "../run/job.ts";
import { defaultSource } from "./default-source.ts";
import { backupSource, momentSource, snapshotSource, type RestoreSource } from "./restore-source.ts";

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
