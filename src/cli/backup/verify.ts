/** `quorate backup verify [NAME]`. */
import { isStale } from "../../data/backup/backup.js";
import { verify } from "../../library/backups/verify.js";
import { signedLines, vaultProblemLines } from "../../render/backup-text.js";
import { elapsed } from "../../render/duration.js";
import type { TextLayout } from "../../render/error-text.js";
import type { Verified } from "../../use-cases/backup/verify-backup.js";
import { followJob } from "../follow-job.js";
import { exit, type Session } from "../session.js";
import type { VaultOptions } from "../vault-options.js";
import { contextOf } from "../world.js";

export async function run(session: Session, [which]: readonly string[], options: VaultOptions): Promise<number> {
  const context = contextOf(session, options);
  const { backup, verified, problems } = await verify(context, { ...followJob(session), backup: which });
  const { revision, source } = backup.manifest;
  session.answer({ ...verified, problems });
  session.print(
    `${isStale(backup) ? "Stale copy" : "Backup"} ${backup.name}: revision ${revision}, ${source.keys} keys`,
    ...provenLines(verified, session.layout, isStale(backup)),
  );
  if (!backup.signed) session.warn("! Its manifest has no trusted signature, so the result is not recorded.");
  session.note(...vaultProblemLines(problems, session.layout));
  if (verified.proven.length === 0) return exit.trouble;
  return problems.length === 0 ? exit.done : exit.degraded;
}

/** @param stale such a copy is only shown to be equal to its source, which proves nothing about the cluster */
export function provenLines({ proven }: Verified, layout: TextLayout, stale = false): string[] {
  if (proven.length === 0) return [`${layout.style.red("✗")} not proven`];
  return proven.flatMap(({ vault, rtoMs }) => {
    const text = `a throw-away etcd served the same revision, HashKV and key count after ${elapsed(rtoMs)}`;
    return signedLines(layout.style.green("✓"), `${stale ? "restored" : "proven"} from ${vault}: ${text}`, layout);
  });
}
