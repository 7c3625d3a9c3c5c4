/** Backups for people. */
import type { Backup } from "../data/backup/backup.js";
import type { VaultProblem } from "../data/backup/failure.js";
import type { BackupRow } from "../data/backup/rows.js";
import type { PassedOver } from "../data/backup/source.js";
import type { BackupState } from "../data/backup/state.js";
import { adviceWord } from "../base/errors/advice.js";
import { elapsed } from "./duration.js";
import type { TextLayout } from "./error-text.js";
import { size } from "./size.js";
import { titledTable } from "./table.js";
import { fitted, hanging } from "./wrap.js";

/** 40s, 12m, 5h or 3d; "?" for a time that is unknown or in the future. */
export function shortSpan(milliseconds = NaN): string {
  const seconds = Math.round(milliseconds / 1000);
  if (!(seconds >= 0)) return "?";
  if (seconds < 100) return `${seconds}s`;
  if (seconds < 6_000) return `${Math.round(seconds / 60)}m`;
  return seconds < 172_800 ? `${Math.round(seconds / 3_600)}h` : `${Math.round(seconds / 86_400)}d`;
}

/** A sentence behind a sign of one character. */
export const signedLines = (sign: string, text: string, { width }: TextLayout): string[] =>
  hanging(`${sign} `, text, width);

export const vaultProblemLines = (problems: readonly VaultProblem[], layout: TextLayout): string[] =>
  problems.flatMap(({ vault, code, message }) =>
    signedLines(layout.style.red("✗"), `${vault}: ${message} (${code})`, layout),
  );

/** What an operator must know about a new backup, one paragraph each. */
export function backupWarnings({ name, manifest }: Backup, passedOver: readonly PassedOver[]): string[] {
  const { stale, v2Missing } = manifest;
  const warnings = passedOver.map(({ member, reason, message }) => {
    const next =
      reason === "differs" ? ` See \`quorate hash-check\`, then \`quorate rebuild ${adviceWord(member)}\`.` : "";
    return `${member} was not used: it ${message}.${next}`;
  });
  if (v2Missing !== undefined) warnings.push(`The keys of the v2 API are not in this backup: ${v2Missing}.`);
  if (stale !== undefined)
    warnings.push(
      `This copy may lack writes or have wrong data: ${stale}. It does not count as a backup, and is restored only ` +
        `by its name: \`quorate restore ${name}\`.`,
    );
  return warnings;
}

/** What is overdue or wrong; nothing when all is well. */
export const troubleLines = (
  { overdue, problems }: Pick<BackupState, "overdue" | "problems">,
  layout: TextLayout,
): string[] => [
  ...overdue.flatMap((what) => signedLines(layout.style.yellow("!"), `Backup overdue: ${what}`, layout)),
  ...vaultProblemLines(problems, layout),
];

/** One line for `status`. */
export function latestLine({ latest, problems }: Pick<BackupState, "latest" | "problems">): string {
  if (latest === undefined) return `Last backup: ${problems.length === 0 ? "none" : "unknown"}`;
  const proof = latest.provenAt === undefined ? "not proven" : "proven";
  return `Last backup: ${shortSpan(latest.ageMs)} ago, revision ${latest.revision}, ${proof}`;
}

/** One row per backup. Vaults are numbered below the table, since their names are long. */
export function backupsTable(
  rows: readonly BackupRow[],
  vaults: readonly string[],
  now: number,
  layout: TextLayout,
): string[] {
  const { style, width } = layout;
  const proof = ({ signed, stale, provenAt, copies }: BackupRow): string => {
    if (!signed) return style.red("unsigned");
    if (provenAt !== undefined) return style.green(`${shortSpan(now - Date.parse(provenAt))} ago`);
    if (copies.every(({ damage }) => damage !== undefined)) return style.red("damaged");
    return style.yellow(stale === undefined ? "no" : "stale");
  };
  const mixed = new Set(rows.map(({ cluster }) => cluster)).size > 1;
  const cells = rows.map((row) => ({
    NAME: row.name,
    ...(mixed && { CLUSTER: row.cluster }),
    AGE: shortSpan(row.ageMs),
    SIZE: size(row.bytes),
    REVISION: row.revision,
    PROVEN: proof(row),
    RTO: row.rtoMs === undefined ? (row.copies[0]?.offlineIn ?? "-") : elapsed(row.rtoMs),
    RPO: shortSpan(row.rpoMs),
    WHERE: row.copies.map(({ vault, damage }) => `${vaults.indexOf(vault) + 1}${damage ? "✗" : ""}`).join(","),
  }));
  const body = rows.length === 0 ? ["No backup was found."] : titledTable(cells, layout);
  const legend = rows.some(({ stale }) => stale !== undefined)
    ? ["stale: may lack writes or have wrong data; restored only when it is named"]
    : [];
  const places = vaults.map((url, index) => `Vault ${index + 1}: ${url}`);
  return [...body, "", ...fitted([...legend, ...places], width)];
}
