/** `quorate backup verify --snapshot FILE`. */
import { count } from "../../base/errors/count.ts";
import { verifySnapshot } from "../../jobs/backup/verify-snapshot.ts";
import { signedLines } from "../../render/backup-text.ts";
import { elapsed } from "../../render/duration.ts";
import { wrap } from "../../render/wrap.ts";
import { exit, type Session } from "../session.ts";
import { contextOf } from "../world.ts";
import { printSnapshotNotes, type HashOptions } from "./snapshot-options.ts";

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
