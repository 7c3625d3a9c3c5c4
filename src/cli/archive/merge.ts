/** `quorate archive merge`. */
import { mergedLines } from "../../render/archive-text.js";
import { vaultProblemLines } from "../../render/backup-text.js";
import { mergeArchive } from "../../use-cases/archive/archive-merge.js";
import { withProgress } from "../backup/progress.js";
import { exit, type Session } from "../session.js";
import type { VaultOptions } from "../vault-options.js";
import { inBackups } from "../world.js";

export const run = (session: Session, _args: readonly string[], options: VaultOptions): Promise<number> =>
  inBackups(session, options, async (world) => {
    const { chains, problems } = await withProgress(session, (transfer) => mergeArchive(world, transfer));
    session.answer({ chains, problems });
    if (chains.length > 0 || problems.length === 0) session.print(...mergedLines(chains));
    session.note(...vaultProblemLines(problems, session.layout));
    return problems.length === 0 ? exit.done : exit.degraded;
  });
