import { inWorkFolder } from "../../../base/files/work-folder.ts";
import { explainedDamage } from "../../../data/backup/unpack/explained.ts";
import { inputAt } from "../../../data/backup/unpack/input.ts";
import { withoutHostAdvice } from "../../../data/backup/unpack/log-beyond.ts";
import { unpackSnapshot, type UnpackedSnapshot } from "../../../data/backup/unpack/unpack-snapshot.ts";
import { inFileWork } from "../../run/job.ts";
import { inputAccessOf, type Reader } from "./reader.ts";
import type { ReadingChoice } from "./source-choice.ts";

/** Call `work` with a file that etcd's tools accept. @throws QuorateError E_SNAPSHOT_FILE; the errors of `work` */
export const withUnpacked = <T>(
  reader: Reader,
  path: string,
  { skipHashCheck, onEvent }: Pick<ReadingChoice, "skipHashCheck" | "onEvent">,
  work: (snapshot: UnpackedSnapshot) => Promise<T>,
): Promise<T> =>
  inWorkFolder(async (folder) => {
    const input = inputAt(reader.cwd, path);
    const snapshot = await inFileWork({ onEvent }, (progress) =>
      unpackSnapshot(input, folder, { skipHashCheck, progress, ...inputAccessOf(reader) }, "E_SNAPSHOT_FILE"),
    );
    onEvent?.({ type: "snapshot-notes", notes: withoutHostAdvice(snapshot.notes) });
    return work(snapshot).catch((error: unknown) => {
      throw explainedDamage(error, input, "E_SNAPSHOT_FILE");
    });
  });
