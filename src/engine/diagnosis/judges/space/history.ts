/** Whether the history is compacted, and which key has written most of it. */
import { count } from "../../../../base/errors/count.ts";
import { size } from "../../../../base/files/size-text.ts";
import type { NamedAmountEvidence } from "../../evidence/api-evidence.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import { latestValue } from "../metrics.ts";
import { keptRevisionsOf, type Content } from "./content.ts";

/** never, stopped: nothing compacts. running: something does, or is set to. */
export type Compaction = "never" | "stopped" | "running" | "unknown";

/** etcd compacts at least once an hour when it does so by itself, and Kubernetes every five minutes. */
const longestPauseMs = 2 * 3_600_000;

export function compactionOf(evidence: ClusterEvidence, { member, compactRevision }: Content): Compaction {
  if (retentionOf(member) !== undefined) return "running";
  if (compactRevision === 0) return "never";
  const startedAt = 1000 * (latestValue(member.metrics, "process_start_time_seconds") ?? Number.NaN);
  const lastAt = 1000 * (latestValue(member.metrics, "etcd_debugging_mvcc_db_compaction_last") ?? Number.NaN);
  const count = latestValue(member.metrics, "etcd_debugging_mvcc_db_compaction_total_duration_milliseconds_count");
  if (lastAt > 0) return evidence.at - lastAt > longestPauseMs ? "stopped" : "running";
  const isYoung = evidence.at - startedAt <= longestPauseMs;
  if (count === undefined || Number.isNaN(startedAt)) return "unknown";
  if (count > 0) return isYoung ? "running" : "unknown";
  return isYoung ? "unknown" : "stopped";
}

/** @returns undefined when it is off, or unknown */
export function retentionOf({ settings }: MemberEvidence): string | undefined {
  const retention = settings?.["auto-compaction-retention"];
  return retention === undefined || /^(0[a-z]*)?$/.test(retention) ? undefined : retention;
}

/** The key whose revisions can account for a third of what is in use. Earlier values may have had other sizes. */
export function busiestKey({ usage }: ClusterEvidence, content: Content): NamedAmountEvidence | undefined {
  const kept = keptRevisionsOf(content) ?? Infinity;
  const weight = (key: NamedAmountEvidence): number => key.storedBytes ?? Math.min(key.writes, kept) * key.bytes;
  const keys = [...(usage?.mostRewritten ?? []), ...(usage?.largest ?? [])].filter(({ writes }) => writes > 1);
  const [busiest] = keys.toSorted((a, b) => weight(b) - weight(a));
  return busiest !== undefined && weight(busiest) > content.inUseBytes / 3 ? busiest : undefined;
}

/** A key's version counts its writes. They are all stored only when nothing was ever compacted. */
export function historySigns(evidence: ClusterEvidence, content: Content): string[] {
  const key = busiestKey(evidence, content);
  const kept = keptRevisionsOf(content);
  if (key === undefined) return kept === undefined ? [] : [`${kept} revisions are kept`];
  if (key.revisions !== undefined && key.storedBytes !== undefined)
    return [`${key.name} has ${key.revisions} revisions, ${size(key.storedBytes)}`];
  if (content.compactRevision === 0)
    return [`${key.name} has ${key.writes} revisions, ${size(key.writes * key.bytes)} at its present size`];
  return [`${key.name} has ${size(key.bytes)}, and was written ${count(key.writes, "time")} since it was created`];
}
