/** Commands that apply no cluster file still notice which applied changes it has. */
import { openLedger } from "../../../adapters/records/folder-ledger.ts";
import { quorateText } from "../../../base/errors/instructions.ts";
import type { Spec } from "../../../cluster-file/spec.ts";
import type { Context } from "../../connect/context.ts";
import { latestApplied, noteSeen, takenBackBy, type FileSite } from "./compare-file.ts";
import { olderText } from "./older-file.ts";

/** For a command that has read the shared records. */
export async function warnOfOlderFile(context: Context, { spec, world }: Omit<FileSite, "env">): Promise<void> {
  const text = await context.readText();
  const applied = text === undefined ? undefined : await latestApplied(world);
  if (text === undefined || applied === undefined) return;
  const site = { spec, world, env: context.options.env };
  // Such a command also works with records that it cannot write.
  await noteSeen(text, applied, site).catch(() => undefined);
  const older = await takenBackBy(text, applied, site);
  if (older.length > 0) context.options.warn?.(`${olderText(older)}; ${quorateText(spec, "state", "file")} prints it`);
}

/** For records that have just arrived beside this text. */
export async function noteImportedFile(text: string, spec: Spec, env: FileSite["env"]): Promise<void> {
  const ledger = openLedger(spec.stateDir);
  const applied = await ledger.appliedFile();
  if (applied !== undefined) await noteSeen(text, applied, { spec, world: { ledger }, env });
}
