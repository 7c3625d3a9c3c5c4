/** `quorate backup verify [NAME]`. */
import { count } from "../../base/errors/count.ts";
import { isStale } from "../../data/backup/backup.ts";
import { verify } from "../../jobs/backup/verify.ts";
import { demandOneSource } from "../../jobs/connect/snapshot/source-choice.ts";
import { provenLines, vaultProblemLines } from "../../render/backup-text.ts";
import { followJob } from "../follow-job.ts";
import type { SourceOptions } from "../keys/source.ts";
import { verifyFile } from "../keys/verify-snapshot.ts";
import { exit, type Session } from "../session.ts";
import { contextOf } from "../world.ts";

export async function run(session: Session, [which]: readonly string[], options: SourceOptions): Promise<number> {
  demandOneSource({ snapshot: options.snapshot, skipHashCheck: options.skipHashCheck, backup: which });
  if (options.snapshot !== undefined) return verifyFile(session, options.snapshot, options);
  const context = contextOf(session, options);
  const { backup, verified, problems } = await verify(context, { ...followJob(session), backup: which });
  const { revision, source } = backup.manifest;
  session.answer({ ...verified, problems });
  session.print(
    `${isStale(backup) ? "Stale copy" : "Backup"} ${backup.name}: revision ${revision}, ${count(source.keys, "key")}`,
    ...provenLines(verified, session.layout, isStale(backup)),
  );
  if (!backup.signed) session.warn("! Its manifest has no trusted signature, so the result is not recorded.");
  session.note(...vaultProblemLines(problems, session.layout));
  if (verified.proven.length === 0) return exit.trouble;
  return problems.length === 0 ? exit.done : exit.degraded;
}
