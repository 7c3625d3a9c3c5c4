/** What can be saved of a member's own data, without a cluster file and without other members. */
import { adviceWord } from "../../../../base/errors/advice.js";
import type { MemberEvidence } from "../../evidence/cluster-evidence.js";
import type { FilesEvidence } from "../../evidence/data-evidence.js";

export const dataFolderOf = ({ service, data, settings }: MemberEvidence): string | undefined =>
  service?.folders[0] ?? data?.path ?? settings?.["data-dir"];

export function salvageStep(member: MemberEvidence): string {
  const folder = dataFolderOf(member)?.replace(/(?<=.)\/+$/, "");
  const files = member.data?.files;
  if (folder === undefined) return "copy its data folder, and give that to doctor with --data-dir, or restore a backup";
  if (files === undefined)
    return `on its host, \`quorate doctor --data-dir ${adviceWord(folder)}\` shows what can be saved`;
  if (files.hasEveryWrite && files.damage !== undefined && files.damage.part !== "log")
    return `move ${folder}/member/snap aside, and start etcd again: it makes the database anew from its log`;
  if (files.database === undefined || files.database.appliedIndex === 0) return "keep its data, and restore a backup";
  const keys = `\`quorate export keys --snapshot ${adviceWord(folder)} --skip-hash-check\` prints the keys`;
  const members = files.voters.flatMap(({ name, peerUrls }) => peerUrls.map((url) => `${name}=${url}`));
  if (members.length === 0 || files.voters.some(({ name }) => name === "")) return `restore a backup; ${keys}`;
  const target = `${folder}.new`;
  const restore =
    `\`quorate restore --snapshot ${adviceWord(folder)} --skip-hash-check --to-folder ${adviceWord(target)} ` +
    `--initial-cluster ${adviceWord(members.join(","))}\``;
  return `unless a backup is newer, run ${restore}, and start each member on its folder in ${target}; ${keys}`;
}

/** What its files still hold, as evidence. */
export function whatIsLeft({ data }: MemberEvidence): string[] {
  const files = data?.files;
  if (files === undefined) return [];
  return files.hasEveryWrite ? ["its log has every write since the cluster began"] : inDatabase(files);
}

function inDatabase({ database, commitIndex, damage }: FilesEvidence): string[] {
  if (database === undefined) return [];
  const later = commitIndex - database.appliedIndex;
  const unknown = damage?.part === "log" ? "; the log may have had later writes" : "";
  const lacking = later > 0 ? `, and lacks ${later} later ${later === 1 ? "entry" : "entries"} of the log` : unknown;
  return [`its database is readable at revision ${database.revision}${lacking}`];
}
