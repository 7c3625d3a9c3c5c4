/** What can be saved of a member's own data, without a cluster file and without other members. */
import { byHand, command, onlyIf, otherwise } from "../../../../base/errors/advice.ts";
import type { Remedy } from "../../../../base/errors/remedy.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { FilesEvidence } from "../../evidence/data-evidence.ts";
import { dataDirOf, platformOf } from "../../site-of.ts";
import { isRebuiltFromWal } from "../copies.ts";
import { lastingEnd } from "./runs.ts";

export function salvage(evidence: ClusterEvidence, member: MemberEvidence): Remedy[] {
  const folder = dataDirOf(member)?.replace(/(?<=.)\/+$/, "");
  const files = member.data?.files;
  if (folder === undefined)
    return [byHand`copy its data directory, and give that to doctor with --data-dir, or restore a backup`];
  if (files === undefined)
    return [byHand`on its host, ${command("quorate", "doctor", "--data-dir", folder)} shows what can be saved`];
  if (isRebuiltFromWal(files)) {
    const fromWal: Remedy[] = [
      { kind: "stop", members: [member.name] },
      byHand`so that etcd rebuilds the database from its log, run ${command("mv", `${folder}/member/snap`, `${folder}/snap.damaged`)} on its host`,
      { kind: "start", members: [member.name] },
    ];
    return files.hasEveryWrite ? fromWal : fromWal.map((remedy) => onlyIf("no backup is newer", remedy));
  }
  if (files.database === undefined || files.database.appliedIndex === 0)
    return [byHand`keep its data`, { kind: "restore" }];
  const keys = command("quorate", "export", "keys", "--snapshot", folder, "--skip-hash-check");
  const ofDatabase: Remedy = { kind: "restore", snapshot: folder, member: member.name };
  const platform = platformOf(evidence);
  const ofSnapshot = onlyIf<Remedy>(`a snapshot of ${platform.name} is recent enough`, {
    kind: "restore",
    member: member.name,
  });
  return [
    ...(platform.takesSnapshots === true
      ? [ofSnapshot, otherwise(ofDatabase)]
      : [onlyIf("no backup is newer", ofDatabase)]),
    onlyIf("only the keys are needed", byHand`${keys} prints them`),
  ];
}

/** Its database has no valid meta page, so none can be mended, and its WAL cannot be read from the cluster's start. */
export function hasNothingLeft(member: MemberEvidence): boolean {
  if (lastingEnd(member)?.text.includes("invalid database") !== true) return false;
  const { content, files } = member.data ?? {};
  if (files === undefined) return content === "foreign";
  return files.database === undefined && files.wal?.beginsWithCluster === false;
}

/** What its files still hold, as evidence. */
export function whatIsLeft({ data }: MemberEvidence): string[] {
  const files = data?.files;
  if (files === undefined) return [];
  if (files.hasEveryWrite) return ["its write-ahead log has every write since the cluster began"];
  return isRebuiltFromWal(files) ? [`its WAL has the entries up to ${files.lastIndex}`] : inDatabase(files);
}

function inDatabase({ database, commitIndex, damage }: FilesEvidence): string[] {
  if (database === undefined) return [];
  const later = commitIndex - database.appliedIndex;
  const unknown = damage?.part === "log" ? "; the log may have had later writes" : "";
  const lacking = later > 0 ? `, and lacks ${later} later ${later === 1 ? "entry" : "entries"} of the log` : unknown;
  return [`its database is readable at revision ${database.revision}${lacking}`];
}

/** They keep their own conditions, without which alternatives would read as steps of one repair. */
export const alsoIf = (condition: string, remedies: readonly Remedy[]): Remedy[] =>
  remedies.map((remedy) => onlyIf(remedy.if === undefined ? condition : `${condition}, and ${remedy.if}`, remedy));
