/** `quorate backup pin` and `quorate backup unpin`. */
import { pin, unpin } from "../../jobs/backup/pin.ts";
import { pinText } from "../../render/backup-policy-text.ts";
import { signedLines, vaultProblemLines } from "../../render/backup-text.ts";
import { wrap } from "../../render/wrap.ts";
import type { Pinned } from "../../jobs/backup/pin-backup.ts";
import { exit, type Session } from "../session.ts";
import type { VaultOptions } from "../vault-options.ts";
import { contextOf } from "../world.ts";

export async function runPin(
  session: Session,
  [backup = "", label]: readonly string[],
  options: VaultOptions,
): Promise<number> {
  return print(session, await pin(contextOf(session, { ...options, mayUseOwnKey: true }), { backup, label }));
}

export async function runUnpin(
  session: Session,
  [backup = ""]: readonly string[],
  options: VaultOptions,
): Promise<number> {
  return print(session, await unpin(contextOf(session, { ...options, mayUseOwnKey: true }), { backup }));
}

function print(session: Session, pinned: Pinned): number {
  const { layout } = session;
  session.answer(pinned);
  session.print(...wrap(sentenceOf(pinned), layout.width));
  for (const url of pinned.vaults) session.print(...signedLines(layout.style.green("✓"), `recorded in ${url}`, layout));
  if (pinned.problems.length === 0) return exit.done;
  const again = `When every location works again, repeat this command with the name ${pinned.name}.`;
  session.note(...vaultProblemLines(pinned.problems, layout), ...signedLines("!", again, layout));
  return exit.degraded;
}

function sentenceOf({ name, pin: now, before }: Pinned): string {
  if (now === undefined)
    return `Backup ${name} is ${before === undefined ? "not pinned" : "no longer pinned, so retention may remove it"}.`;
  const isRenamed = before?.label !== undefined && before.label !== now.label;
  return `Backup ${name} is ${pinText(now)}${isRenamed ? `, and no longer as "${before.label}"` : ""}.`;
}
