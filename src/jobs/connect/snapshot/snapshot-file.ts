/** Opens the file that a job's options name. */
import type { Mend } from "../../../data/backup/unpack/choose-database.ts";
import { inputAt } from "../../../data/backup/unpack/input.ts";
import { readInPlace } from "../../../data/backup/unpack/read-in-place.ts";
import type { OpenDatabase } from "../../../data/keys/open-database.ts";
import { inFileWork } from "../../run/job.ts";
import { inputAccessOf, type Reader } from "./reader.ts";
import { demandOneSource, type ReadingChoice } from "./source-choice.ts";

/** About half a second of SHA-256 on a processor that has no instructions for it. */
const quickBytes = 128 * 2 ** 20;

const mend: Mend = async (...files) => (await import("../../../data/salvage/mend-files.ts")).mendFiles(...files);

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
