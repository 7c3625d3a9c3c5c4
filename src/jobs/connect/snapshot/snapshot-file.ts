/** Opens the file that a job's options name. */
import { QuorateError } from "../../../base/errors/errors.js";
import type { Mend } from "../../../data/backup/unpack/choose-database.js";
import { inputAt } from "../../../data/backup/unpack/input.js";
import { readInPlace } from "../../../data/backup/unpack/read-in-place.js";
import type { OpenDatabase } from "../../../data/keys/open-database.js";
import { inFileWork, type JobOptions } from "../../run/job.js";
import type { SourceChoice } from "../../restore/source.js";
import { inputAccessOf, type Reader } from "./reader.js";

export interface ReadingChoice extends SourceChoice, Pick<JobOptions, "onEvent"> {
  /** Read the running cluster, at `revision` or as it is now. */
  readonly living?: boolean | undefined;
  /**
   * With `snapshot`: accept a database that never had a digest, and do not compute that of a file above 128 MiB.
   * The event "snapshot-notes" reports both.
   */
  readonly quick?: boolean | undefined;
}

/** About half a second of SHA-256 on a processor that has no instructions for it. */
const quickBytes = 128 * 2 ** 20;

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

const mend: Mend = async (...files) => (await import("../../../data/salvage/mend-files.js")).mendFiles(...files);

/** @param path absolute, or relative to `cwd` @throws QuorateError E_SNAPSHOT_FILE; the errors of `work` */
export async function withSnapshotFile<T>(
  reader: Reader,
  path: string,
  options: ReadingChoice,
  work: (database: OpenDatabase) => Promise<T>,
): Promise<T> {
  demandOneSource({ ...options, snapshot: path });
  const { skipHashCheck = false, quick = false, onEvent } = options;
  const accepts = skipHashCheck ? "any" : quick ? "copy" : "digest";
  const hashedBytes = { any: 0, copy: quickBytes, digest: undefined }[accepts];
  return inFileWork(options, (progress) =>
    readInPlace(
      inputAt(reader.cwd, path),
      { accepts, hashedBytes, progress, mend, ...inputAccessOf(reader) },
      (database, notes) => {
        onEvent?.({ type: "snapshot-notes", notes });
        return work(database);
      },
    ),
  );
}
