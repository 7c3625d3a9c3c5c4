/** Backups for people. */
import { laterElsewhereNotes } from "../data/backup/taken-elsewhere.ts";
import { quorateText } from "../base/errors/instructions.ts";
import type { Backup, UnknownKey } from "../data/backup/backup.ts";
import type { VaultProblem } from "../data/backup/failure.ts";
import type { Manifest, Proof } from "../data/backup/manifest.ts";
import { isOfConnection } from "../data/backup/owner.ts";
import type { BackupRow } from "../data/backup/rows.ts";
import type { PassedOver } from "../data/backup/source.ts";
import type { BackupState } from "../data/backup/state.ts";
import { elapsed } from "./duration.ts";
import type { TextLayout } from "./error-text.ts";
import { size } from "./size.ts";
import { titledTable } from "./table.ts";
import { fitted, hanging } from "./wrap.ts";
import type { Invocation } from "../base/errors/advised-command.ts";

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

interface ProvenCopies {
  readonly proven: readonly (Proof & { readonly vault: string })[];
}

/** A stale copy is only shown to be equal to its source, which proves nothing about the cluster. */
export function provenLines({ proven }: ProvenCopies, layout: TextLayout, isStale = false): string[] {
  if (proven.length === 0) return [`${layout.style.red("✗")} not restore-tested`];
  return proven.flatMap(({ vault, rtoMs, servedBy, unhashed }) => {
    const same = unhashed === true ? "revision and key count" : "revision, HashKV and key count";
    const etcd = servedBy === undefined ? "etcd" : `etcd ${servedBy}`;
    const text = `a throw-away ${etcd} served the same ${same} after ${elapsed(rtoMs)}`;
    const result = isStale ? "restored" : "restore-tested";
    return signedLines(layout.style.green("✓"), `${result} from ${vault}: ${text}`, layout);
  });
}

/** What a backup without a cluster file was not compared with; nothing when all voters have agreed. */
function comparisonGaps({ compared, member, version, source }: Manifest, unseen: readonly string[]): string[] {
  if (source.unhashed === true)
    return [
      `etcd ${version} has no HashKV, so the values were compared neither with other members nor in the test restore.`,
    ];
  if (compared === undefined || (compared.voters !== undefined && unseen.length === 0)) return [];
  const hidden =
    compared.voters === undefined
      ? "The endpoint hides the member list, as a proxy does"
      : `No endpoint leads to ${unseen.join(", ")}`;
  const among = compared.members === 1 ? "with no other member" : `among ${compared.members} members only`;
  return [`${hidden}, so the data was compared ${among}. ${member} has answered a read that needs the quorum.`];
}

/**
 * What an operator must know about a new backup, one paragraph each.
 * @param unseen voters that no endpoint has led to
 */
export function backupWarnings(
  { name, manifest }: Backup,
  passedOver: readonly PassedOver[],
  unseen: readonly string[] = [],
  invocation: Invocation = {},
): string[] {
  const { stale, lineage, v2Missing, controlPlaneMissing, neededToken } = manifest;
  const hasHosts = !isOfConnection(manifest);
  const warnings = passedOver.map(({ member, reason, message }) => {
    const rebuild = hasHosts ? `, then ${quorateText(invocation, "rebuild", member)}` : "";
    const next = reason === "differs" ? ` See ${quorateText(invocation, "hash-check")}${rebuild}.` : "";
    return `${member} was not used: it ${message}.${next}`;
  });
  warnings.push(...comparisonGaps(manifest, unseen));
  if (v2Missing !== undefined) warnings.push(`The keys of the v2 API are not in this backup: ${v2Missing}.`);
  if (controlPlaneMissing !== undefined)
    warnings.push(`The files of the control plane are not in this backup: ${controlPlaneMissing}.`);
  if (neededToken !== undefined) warnings.push(tokenWarning(neededToken));
  if (lineage?.breaksFrom !== undefined) {
    const back = hasHosts ? `${quorateText(invocation, "restore")} brings that backup back` : "restore that backup";
    const accept = quorateText(invocation, "backup", "--accept-break");
    warnings.push(
      `This copy does not continue backup ${lineage.breaksFrom}, so it is restored only by its name, and nothing was ` +
        `pruned. If the cluster has lost its data, ${back}. If its data is right, run ${accept}.`,
    );
  } else if (stale !== undefined)
    warnings.push(
      `This copy may lack writes or have wrong data: ${stale}. It does not count as a backup, and is restored only ` +
        (hasHosts ? `by its name: ${quorateText(invocation, "restore", name)}.` : `by its name, ${name}.`),
    );
  return warnings;
}

const tokenWarning = (file: string): string =>
  "The server token of k3s or RKE2 is in no backup, and a new host cannot use the data without it. " +
  `Keep a copy of ${file} on another machine.`;

/** @param hasFile a cluster file or a connection file can list the keys to trust */
export function unknownKeyWarning({ vault, backup, key }: UnknownKey, hasFile: boolean): string {
  const trust = hasFile ? "List its key.pub under backup.trust, or give" : "Give";
  return (
    `Backup ${backup} of this cluster in ${vault} is signed with a key that this machine does not trust (${key}), ` +
    `so this machine neither restores nor prunes the backups of that key. ${trust} every machine the same ` +
    "signing/key.pem with --signing-key."
  );
}

/** What is overdue or wrong; nothing when all is well. */
export const troubleLines = (
  { overdue, problems }: Pick<BackupState, "overdue" | "problems">,
  layout: TextLayout,
): string[] => [
  ...overdue.flatMap((what) => signedLines(layout.style.yellow("!"), `Backup overdue: ${what}`, layout)),
  ...vaultProblemLines(problems, layout),
];

/** What the table of backups does not explain. @param cluster the one at the endpoints, without a cluster file */
export function listingHints(
  state: Pick<BackupState, "backups" | "problems" | "unlisted" | "elsewhere" | "takenElsewhere">,
  cluster: string | undefined,
  layout: TextLayout,
): string[] {
  const { backups, problems, unlisted, elsewhere, takenElsewhere } = state;
  const newest = backups.find((row) => row.cluster === (cluster ?? row.cluster));
  const hints = laterElsewhereNotes(takenElsewhere, newest?.takenAt);
  if (problems.some(({ code }) => code === "E_BACKUP_SIGNATURE"))
    hints.push(
      backups.length === 0
        ? "Name the key of these backups with --signing-key; its key.pub is enough."
        : "To trust the keys of other machines, list each key.pub under backup.trust in a file; --signing-key takes one.",
    );
  const others = new Set(backups.map((row) => row.cluster).filter((name) => name !== cluster));
  if (cluster !== undefined && others.size > 0)
    hints.push(`This cluster is ${cluster}. Backups of ${[...others].join(", ")} are not counted or pruned for it.`);
  if (backups.length === 0 && unlisted !== undefined)
    hints.push(`These locations have backups of ${unlisted.join(", ")}. To list them, name a location with --vault.`);
  if (backups.length === 0 && elsewhere !== undefined)
    hints.push(
      `Members with this name on another host, or in another directory, have backups in ${elsewhere.join(", ")}.`,
    );
  if (backups[0]?.neededToken !== undefined) hints.push(tokenWarning(backups[0].neededToken));
  return hints.flatMap((text) => signedLines("!", text, layout));
}

/** One line for `status`. */
export function latestLine({ latest, problems }: Pick<BackupState, "latest" | "problems">): string {
  if (latest === undefined) return `Last backup: ${problems.length === 0 ? "none" : "unknown"}`;
  const proof = latest.provenAt === undefined ? "not restore-tested" : "restore-tested";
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
  const proof = ({ signed, stale, breaksFrom, provenAt, copies }: BackupRow): string => {
    if (!signed) return style.red("unsigned");
    if (provenAt !== undefined) return style.green(`${shortSpan(now - Date.parse(provenAt))} ago`);
    if (copies.every(({ damage }) => damage !== undefined)) return style.red("damaged");
    if (breaksFrom !== undefined) return style.red("break");
    return style.yellow(stale === undefined ? "no" : "stale");
  };
  const mixed = new Set(rows.map(({ cluster }) => cluster)).size > 1;
  const cells = rows.map((row) => ({
    NAME: row.name,
    ...(mixed && { CLUSTER: row.cluster }),
    AGE: shortSpan(row.ageMs),
    SIZE: size(row.bytes),
    REVISION: row.revision,
    TESTED: proof(row),
    RTO: row.rtoMs === undefined ? (row.copies[0]?.offlineIn ?? "-") : elapsed(row.rtoMs),
    RPO: shortSpan(row.rpoMs),
    WHERE: row.copies.map(({ vault, damage }) => `${vaults.indexOf(vault) + 1}${damage ? "✗" : ""}`).join(","),
  }));
  const body =
    rows.length === 0
      ? ["No backup of this cluster was found. Name any other location with --vault."]
      : titledTable(cells, layout);
  const legend: string[] = [];
  if (rows.some(({ stale, breaksFrom }) => stale !== undefined && breaksFrom === undefined))
    legend.push("stale: may lack writes or have wrong data; restored only when it is named");
  if (rows.some(({ breaksFrom }) => breaksFrom !== undefined))
    legend.push("break: does not continue the backups before it; restored only when named");
  const places = vaults.map((url, index) => `Backup location ${index + 1}: ${url}`);
  return [...body, "", ...fitted([...legend, ...places], width)];
}
