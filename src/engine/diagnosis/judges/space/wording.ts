/** What the findings about a full database have in common. */
import { count } from "../../../../base/errors/count.ts";
import { quorateText } from "../../../../base/errors/instructions.ts";
import { withNewRevision } from "../../../../base/errors/new-revision.ts";
import type { Remedy } from "../../../../base/errors/remedy.ts";
import { size } from "../../../../base/files/size-text.ts";
import type { ClusterEvidence } from "../../evidence/cluster-evidence.ts";
import type { Finding } from "../../finding.ts";
import { keptRevisionsOf, keyCountOf, type Content } from "./content.ts";
import { databasesOf, fillText } from "./fullness.ts";
import { invocationIn } from "../../evidence/access.ts";
import { disksOf, freeSpaceOn } from "./sick-disks.ts";

export const spaceExceeded = "mvcc: database space exceeded";

type Common = Pick<Finding, "members" | "symptom" | "impact" | "certainty" | "test" | "restoreIsUseless">;

export function aboutQuota({ access }: ClusterEvidence, content: Content): Common {
  const { members, isAlarmed, certainty } = content;
  const du = quorateText(invocationIn(access), "du");
  return {
    members,
    symptom: isAlarmed
      ? `writes are refused: the database has reached its quota (${fillText(content)})`
      : riskText(content),
    impact: isAlarmed ? "down" : "risk",
    certainty,
    test:
      certainty === "possible" ? `compare the total of ${du} with the ${size(content.inUseBytes)} in use` : undefined,
    restoreIsUseless: isAlarmed || undefined,
  };
}

/** etcd compares the file with the quota only when a write arrives, so the file can be larger without an alarm. */
function riskText(content: Content): string {
  const isOver = content.status.databaseBytes >= (content.quotaBytes ?? Infinity);
  return isOver
    ? `the database has reached its quota (${fillText(content)}), so the next write will be refused`
    : `the database is near its quota (${fillText(content)}), at which writes are refused`;
}

export function liveSign({ usage }: ClusterEvidence, content: Content): string {
  const inUse = size(content.inUseBytes);
  if (usage !== undefined)
    return `live keys and values are ${usage.isWhole ? "" : "at least "}${size(usage.total.bytes)} of ${inUse} in use`;
  const keys = keyCountOf(content);
  return keys === undefined ? `${inUse} are in use` : `${inUse} are in use, with ${count(keys, "key")}`;
}

/** A compaction stops before the newest rewrites, which is of no use when they are most of the history. */
function needsNewRevision(content: Content): boolean {
  const { rewrites } = content.status;
  if (rewrites === undefined) return false;
  const areMost = 2 * rewrites.count > (keptRevisionsOf(content) ?? Infinity);
  return !rewrites.hasSafeRevision || (areMost && content.fillers.includes("history"));
}

export function rewriteSigns(content: Content): string[] {
  if (!needsNewRevision(content)) return [];
  return ["the newest revisions delete keys and write them again; a compaction at one of them can destroy the values"];
}

/** The step that drops history and frees pages. Before the alarm some history can stay, so that watchers go on. */
export function shrink(evidence: ClusterEvidence, content: Content): Remedy[] {
  if (needsNewRevision(content)) return [...makeRoom(evidence, content), ...withNewRevision({ kind: "recover-space" })];
  if (content.isAlarmed) return [...makeRoom(evidence, content), { kind: "recover-space" }];
  const keep = Math.min(1000, Math.floor((keptRevisionsOf(content) ?? 0) / 10));
  return [{ kind: "compact", keep }, ...defragment(evidence, content)];
}

/** With fewer than three voters, none can pause unnoticed. */
export function defragment(evidence: ClusterEvidence, content: Content): Remedy[] {
  const voters = evidence.listed?.filter(({ isLearner }) => !isLearner) ?? databasesOf(evidence);
  return [...makeRoom(evidence, content), { kind: "defragment", acceptsDowntime: voters.length < 3 }];
}

/** Defragmenting writes a second copy of what is in use, on every member. */
function makeRoom({ members }: ClusterEvidence, { inUseBytes }: Content): Remedy[] {
  const short = members.flatMap((member) =>
    disksOf(member)
      .filter(({ holds, freeBytes }) => holds === "data" && freeBytes <= inUseBytes)
      .map((disk) => ({ ...disk, member: member.name })),
  );
  return freeSpaceOn(short);
}
