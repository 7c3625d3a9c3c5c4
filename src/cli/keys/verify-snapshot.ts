/** `quorate backup verify --snapshot FILE`. */
import { count } from "../../base/errors/count.js";
import { verifySnapshot } from "../../jobs/backup/verify-snapshot.js";
import { signedLines } from "../../render/backup-text.js";
import { elapsed } from "../../render/duration.js";
import { wrap } from "../../render/wrap.js";
import { exit, type Session } from "../session.js";
import { contextOf } from "../world.js";
import { printSnapshotNotes, type HashOptions } from "./snapshot-options.js";

export async function verifyFile(session: Session, snapshot: string, { skipHashCheck }: HashOptions): Promise<number> {
  const { layout } = session;
  const verified = await verifySnapshot(contextOf(session), {
    snapshot,
    skipHashCheck,
    onEvent: (event) => printSnapshotNotes(session, event),
  });
  const { source, revision, keys, version, rtoMs } = verified;
  const proof = `a throw-away etcd ${version} served the file's revision, HashKV and key count after ${elapsed(rtoMs)}`;
  session.answer({ type: "snapshot-verified", ...verified, revision: String(revision) });
  session.print(
    ...wrap(`Revision ${revision} of ${source}: ${count(keys, "key")}`, layout.width),
    ...signedLines(layout.style.green("✓"), `restore-tested: ${proof}`, layout),
  );
  return exit.done;
}
