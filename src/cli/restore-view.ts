/** Prints what the restore of a whole cluster reports besides its plan and its run. */
import type { Spec } from "../cluster-file/spec.ts";
import { longestSilenceMs } from "../engine/apply/events.ts";
import type { RestoreRecord } from "../engine/observe/restore-record.ts";
import { hasEnded } from "../jobs/run/result.ts";
import { reachedLines } from "../render/archive-text.ts";
import { elapsed } from "../render/duration.ts";
import { keysAccessOf, restoredLines, restoreJson, restoreLines } from "../render/restore-text.ts";
import { fitted } from "../render/wrap.ts";
import type { OnEvent } from "./follow-job.ts";
import { printSnapshotNotes } from "./keys/snapshot-options.ts";
import type { Session } from "./session.ts";
import type { VaultOptions } from "./vault-options.ts";

interface ViewFlags extends VaultOptions {
  readonly dryRun?: boolean | undefined;
}

export function restoreView(session: Session, flags: ViewFlags): OnEvent {
  const { dryRun = false } = flags;
  let record: RestoreRecord | undefined;
  let waiting: NodeJS.Timeout | undefined;
  return (event) => {
    if (event.type === "file-inherited")
      session.note(
        `Wrote ${session.file} from backup ${event.backup}.`,
        "To restore onto other hosts, name them there and run the same command again.",
      );
    if (event.type === "ca-inherited") printCa(session, event.spec, event.folder);
    if (event.type === "phase-started" && event.phase === "prepare") waiting = reportWait(session);
    if (event.type === "phase-ended" && event.phase === "prepare") clearInterval(waiting);
    if (event.type === "moment-reached") session.note(...reachedLines(event.reached));
    printSnapshotNotes(session, event);
    if (event.type === "restore-chosen") {
      ({ record } = event.restore);
      const access = keysAccessOf(event.spec, event.restore, flags.allowUnsigned);
      session.event({ type: "restore", ...restoreJson(event.spec, event.restore, access) });
      session.print(...restoreLines(event.spec, event.restore, session.layout.width, access));
    }
    if (event.type === "result" && hasEnded(event.result) && record !== undefined && !dryRun)
      session.print(...fitted(restoredLines(record), session.layout.width));
  };
}

function printCa(session: Session, { tls }: Spec, folder: string | undefined): void {
  if (folder !== undefined) session.note(`Wrote the CA of the backup to ${folder}.`);
  if (folder !== undefined && tls?.ca.kind === "given")
    session.note("`tls.ca` can name supplied-ca.pem and supplied-ca-key.pem in that directory.");
  if (folder === undefined && tls?.ca.kind === "own")
    session.warn("! the backup has no key of the CA: clients will need certificates of a new one");
}

/** Reports that the work goes on, until the timer is cleared. */
function reportWait(session: Session): NodeJS.Timeout {
  const begun = Date.now();
  const what = "the snapshot is fetched, and tried in a throw-away etcd";
  return setInterval(() => session.note(`${what} (${elapsed(Date.now() - begun)})`), longestSilenceMs);
}
