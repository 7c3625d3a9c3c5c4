/** `quorate restore --prefix P --into-live`: put chosen keys back into the running cluster. */
import type { Deletion } from "../../data/undo/deletion-report.js";
import { restoreKeys } from "../../jobs/keys/restore.js";
import { printShortfall } from "../keys/deletion.js";
import { printSnapshotNotes } from "../keys/snapshot-options.js";
import { choiceOf } from "../keys/source.js";
import { followKeys } from "../keys/write.js";
import type { Session } from "../session.js";
import { demandNamedCluster } from "../typed-name.js";
import type { KeysJob } from "./job.js";

/** @returns the exit code */
export async function intoLive(session: Session, { access, consent, source, options }: KeysJob): Promise<number> {
  const { backup: name, ...others } = source;
  let deletions: readonly Deletion[] = [];
  const code = await followKeys(session, { ...access, ...consent, ...options }, async (context, chosen) => {
    await demandNamedCluster(session, context, consent);
    return restoreKeys(context, {
      ...chosen,
      ...choiceOf({ name, ...others }),
      onEvent(event) {
        printSnapshotNotes(session, event);
        if (event.type === "deletions-found") deletions = event.chosen;
        return chosen.onEvent?.(event);
      },
    });
  });
  return printShortfall(session, code, deletions);
}
