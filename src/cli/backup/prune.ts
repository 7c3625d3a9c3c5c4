/** `quorate backup prune`. */
import { prune } from "../../jobs/backup/prune.ts";
import { vaultProblemLines } from "../../render/backup-text.ts";
import { size } from "../../render/size.ts";
import { table } from "../../render/table.ts";
import { fitted } from "../../render/wrap.ts";
import { exit, type Session } from "../session.ts";
import type { VaultOptions } from "../vault-options.ts";
import { contextOf } from "../world.ts";

export async function run(
  session: Session,
  _args: readonly string[],
  options: VaultOptions & { readonly dryRun?: boolean; readonly oldHistory?: boolean },
): Promise<number> {
  const { dryRun = false, oldHistory } = options;
  const { decisions, problems } = await prune(contextOf(session, options), { dryRun, oldHistory });
  session.answer({ dryRun, decisions, problems });
  for (const url of new Set(decisions.map(({ vault }) => vault))) {
    const rows = decisions
      .filter(({ vault }) => vault === url)
      .map(({ kind, name, bytes, keptFor }) => [
        keptFor.length > 0 ? "  keep" : "- remove",
        kind,
        name,
        size(bytes),
        keptFor.join(", "),
      ]);
    session.print(url, ...fitted(table(rows), session.layout.width), "");
  }
  const gone = decisions.filter(({ keptFor }) => keptFor.length === 0);
  const amount = `${gone.length} of ${decisions.length}, ${size(gone.reduce((sum, { bytes }) => sum + bytes, 0))}`;
  session.print(dryRun ? `Would remove ${amount}. Nothing was changed.` : `Removed ${amount}.`);
  session.note(...vaultProblemLines(problems, session.layout));
  return problems.length === 0 ? exit.done : exit.degraded;
}
