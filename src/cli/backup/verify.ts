/** `quorate backup verify [NAME]`. */
import { isStale } from "../../data/backup/backup.js";
import { readCatalogue } from "../../data/backup/catalogue.js";
import { chooseBackup } from "../../data/backup/choose.js";
import { signedLines, vaultProblemLines } from "../../render/backup-text.js";
import { elapsed } from "../../render/duration.js";
import type { TextLayout } from "../../render/error-text.js";
import { verifyBackup, type Verified } from "../../use-cases/backup/verify-backup.js";
import { exit, type Session } from "../session.js";
import type { VaultOptions } from "../vault-options.js";
import { inBackups } from "../world.js";
import { withProgress } from "./progress.js";

export const run = (session: Session, [which = "latest"]: readonly string[], options: VaultOptions): Promise<number> =>
  inBackups(session, options, async (world) => {
    const catalogue = await readCatalogue(await world.backups());
    const backup = chooseBackup(catalogue, which);
    const verified = await withProgress(session, (transfer) => verifyBackup(world, backup, transfer));
    const refused = catalogue.refused.flatMap(({ name, ...problem }) => (name === backup.name ? [problem] : []));
    const problems = [...catalogue.unreachable, ...refused, ...verified.problems];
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
  });

/** @param stale such a copy is only shown to be equal to its source, which proves nothing about the cluster */
export function provenLines({ proven }: Verified, layout: TextLayout, stale = false): string[] {
  if (proven.length === 0) return [`${layout.style.red("✗")} not proven`];
  return proven.flatMap(({ vault, rtoMs }) => {
    const text = `a throw-away etcd served the same revision, HashKV and key count after ${elapsed(rtoMs)}`;
    return signedLines(layout.style.green("✓"), `${stale ? "restored" : "proven"} from ${vault}: ${text}`, layout);
  });
}
