/** `quorate backup copy`. */
import { count } from "../../base/errors/count.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { size } from "../../base/files/size-text.ts";
import { copyBackups } from "../../jobs/backup/copy.ts";
import { copiedText } from "../../render/backup-policy-text.ts";
import { signedLines, vaultProblemLines } from "../../render/backup-text.ts";
import { followJob } from "../follow-job.ts";
import { exit, type Session } from "../session.ts";
import type { VaultOptions } from "../vault-options.ts";
import { contextOf } from "../world.ts";

const mostListed = 10;

export async function run(
  session: Session,
  [backup]: readonly string[],
  options: VaultOptions & { readonly to?: string },
): Promise<number> {
  if (backup?.includes("/") === true)
    throw new QuorateError("E_USAGE", `${backup} is a location, and the argument names a backup`, {
      next: "name the backup location to copy to with --to; to copy from another location than the usual one, name it with --vault",
    });
  const { layout } = session;
  const result = await copyBackups(contextOf(session, options), { ...followJob(session), backup, to: options.to });
  const { copied, present, missing, problems } = result;
  session.answer(result);
  for (const one of copied) session.print(...signedLines(layout.style.green("✓"), copiedText(one), layout));
  const bytes = copied.reduce((sum, one) => sum + one.bytes, 0);
  const summary =
    copied.length === 0 ? "Nothing was copied" : `Copied and checked ${count(copied.length, "backup")}, ${size(bytes)}`;
  session.print(present.length === 0 ? `${summary}.` : `${summary}. Already there: ${present.length}.`);
  for (const { name, vault } of missing.slice(0, mostListed))
    session.note(...signedLines(layout.style.red("✗"), `${name} was not copied to ${vault}`, layout));
  if (missing.length > mostListed) session.note(`  and ${missing.length - mostListed} more`);
  session.note(...vaultProblemLines(problems, layout));
  if (problems.length === 0) return exit.done;
  return copied.length + present.length === 0 ? exit.trouble : exit.degraded;
}
