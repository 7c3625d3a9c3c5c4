/** `quorate archive status`. */
import { count } from "../../base/errors/count.ts";
import { archiveStatus } from "../../jobs/archive/status.ts";
import { chainLines } from "../../render/archive-text.ts";
import { vaultProblemLines } from "../../render/backup-text.ts";
import { exit, type Session } from "../session.ts";
import type { VaultOptions } from "../vault-options.ts";
import { contextOf } from "../world.ts";
import { invocationOf } from "../connection/access.ts";

export async function run(session: Session, _args: readonly string[], options: VaultOptions): Promise<number> {
  const { chains, problems, lag } = await archiveStatus(contextOf(session, options));
  session.answer({ chains, problems, lagRevisions: typeof lag === "number" ? lag : null });
  session.print(...chainLines(chains, session.layout, invocationOf(session)));
  if (typeof lag === "number") session.print("", `The archive is ${count(lag, "revision")} behind the cluster.`);
  else if (lag !== undefined && chains.length > 0) session.note(`! The lag is unknown: ${lag.message}`);
  session.note(...vaultProblemLines(problems, session.layout));
  return problems.length > 0 || typeof lag === "object" ? exit.degraded : exit.done;
}
