/** Pins, copies and the next backup, for people. */
import { count } from "../base/errors/count.ts";
import { size } from "../base/files/size-text.ts";
import { timeInZone } from "../cluster-file/time-zone.ts";
import type { Pin } from "../data/backup/backup.ts";
import type { Decision } from "../data/backup/retention.ts";
import type { BackupRow } from "../data/backup/rows.ts";
import type { BackupState } from "../data/backup/state.ts";
import type { CopiedBackup } from "../data/backup/copied.ts";
import { shortSpan, signedLines } from "./backup-text.ts";
import type { TextLayout } from "./error-text.ts";
import { hanging } from "./wrap.ts";

export const pinText = ({ label }: Pin): string => (label === undefined ? "pinned" : `pinned as "${label}"`);

export const pinLines = (rows: readonly BackupRow[], { width }: TextLayout): string[] =>
  rows.flatMap(({ name, pin }) => (pin === undefined ? [] : hanging(`${name} `, `is ${pinText(pin)}`, width)));

export function scheduleLines(
  { nextAt, lacking = [], zone }: Pick<BackupState, "nextAt" | "lacking"> & { readonly zone?: string | undefined },
  now: number,
  layout: TextLayout,
): string[] {
  if (nextAt === undefined) return [];
  const at = Date.parse(nextAt);
  return [
    ...hanging(
      "Next backup: ",
      `due ${at <= now ? "now; `serve`, `backup schedule` or `backup --if-due` takes it" : `at ${timeInZone(at, zone)}, in ${shortSpan(at - now)}`}`,
      layout.width,
    ),
    ...lacking.flatMap((url) =>
      signedLines("!", `${url} lacks backups. The schedule or \`backup copy\` copies them there.`, layout),
    ),
  ];
}

export function copiedText({ name, vault, bytes, hasData, hasProof, hasPin, segments }: CopiedBackup): string {
  const parts = [
    ...(hasData ? ["data"] : []),
    ...(hasProof ? ["test result"] : []),
    ...(hasPin ? ["the state of its pin"] : []),
    ...(segments > 0 ? [count(segments, "archive segment")] : []),
  ];
  return `copied ${name} to ${vault}: ${parts.join(", ")}${bytes > 0 ? ` (${size(bytes)})` : ""}`;
}

/** What a round has copied and removed. */
export const tidiedTexts = (copied: readonly CopiedBackup[] = [], decisions: readonly Decision[] = []): string[] => [
  ...copied.map(copiedText),
  ...decisions.flatMap(({ kind, name, vault, keptFor }) =>
    keptFor.length > 0 ? [] : `removed ${kind} ${name} from ${vault}`,
  ),
];
