/** `quorate archive merge`. */
import { mergeArchive } from "../../jobs/archive/merge.ts";
import { mergedLines } from "../../render/archive-text.ts";
import { vaultProblemLines } from "../../render/backup-text.ts";
import { fitted } from "../../render/wrap.ts";
import { followJob } from "../follow-job.ts";
import { exit, type Session } from "../session.ts";
import type { VaultOptions } from "../vault-options.ts";
import { contextOf } from "../world.ts";

export async function run(session: Session, _args: readonly string[], options: VaultOptions): Promise<number> {
  const { chains, problems } = await mergeArchive(contextOf(session, options), followJob(session));
  session.answer({ chains, problems });
  if (chains.length > 0 || problems.length === 0) session.print(...fitted(mergedLines(chains), session.layout.width));
  session.note(...vaultProblemLines(problems, session.layout));
  return problems.length === 0 ? exit.done : exit.degraded;
}
