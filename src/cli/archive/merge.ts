/** `quorate archive merge`. */
import { mergeArchive } from "../../jobs/archive/merge.js";
import { mergedLines } from "../../render/archive-text.js";
import { vaultProblemLines } from "../../render/backup-text.js";
import { fitted } from "../../render/wrap.js";
import { followJob } from "../follow-job.js";
import { exit, type Session } from "../session.js";
import type { VaultOptions } from "../vault-options.js";
import { contextOf } from "../world.js";

export async function run(session: Session, _args: readonly string[], options: VaultOptions): Promise<number> {
  const { chains, problems } = await mergeArchive(contextOf(session, options), followJob(session));
  session.answer({ chains, problems });
  if (chains.length > 0 || problems.length === 0) session.print(...fitted(mergedLines(chains), session.layout.width));
  session.note(...vaultProblemLines(problems, session.layout));
  return problems.length === 0 ? exit.done : exit.degraded;
}
