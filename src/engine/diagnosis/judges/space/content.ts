/** What fills a database: free pages, history, or the keys that exist. */
import type { UsageEvidence } from "../../evidence/api-evidence.ts";
import type { ClusterEvidence } from "../../evidence/cluster-evidence.ts";
import type { Finding } from "../../finding.ts";
import { latestValue } from "../metrics.ts";
import { fullnessOf, type Fullness } from "./fullness.ts";

export type Filler = "free pages" | "history" | "live data";

export interface Content extends Fullness {
  /** One, or those between which the evidence does not decide. */
  readonly fillers: readonly Filler[];
  readonly certainty: Finding["certainty"];
  readonly inUseBytes: number;
  /** 0 when the history was never compacted; absent when that is unknown. */
  readonly compactRevision: number | undefined;
}

/** What a record takes beside its key and value: its revision, its fields, and its place in a page. */
const recordBytes = 64;

/** @returns undefined when every file that was seen has room */
export function contentOf(evidence: ClusterEvidence): Content | undefined {
  const fullness = fullnessOf(evidence);
  if (fullness === undefined) return undefined;
  const { member, status } = fullness;
  const reported = latestValue(member.metrics, "etcd_debugging_mvcc_compact_revision") ?? status.hash?.compactRevision;
  const compactRevision = reported === undefined ? undefined : Math.max(0, reported);
  const inUseBytes = status.inUseBytes ?? status.databaseBytes;
  const sizes = { ...fullness, inUseBytes, compactRevision };
  // Large values leave half of a small file free by themselves, since each write copies its neighbours.
  const mostUsed = compactRevision === 0 ? 0.25 : 0.55;
  if (inUseBytes < mostUsed * status.databaseBytes) return { ...sizes, fillers: ["free pages"], certainty: "certain" };
  return { ...sizes, ...(byBytes(evidence.usage, inUseBytes) ?? byCounts(sizes)) };
}

type Decision = Pick<Content, "fillers" | "certainty">;

/** Pages are half full at the worst, so live data can be all there is although it has only half of the bytes. */
function byBytes(usage: UsageEvidence | undefined, inUseBytes: number): Decision | undefined {
  if (usage === undefined) return undefined;
  const live = (usage.total.bytes + recordBytes * usage.total.keys) / inUseBytes;
  if (live >= 0.45) return { fillers: ["live data"], certainty: live >= 0.7 ? "certain" : "likely" };
  return usage.isWhole ? { fillers: ["history"], certainty: live <= 0.3 ? "certain" : "likely" } : undefined;
}

/** Each revision has stored at least one record, and each key is one. Their sizes are unknown. */
function byCounts(sizes: Omit<Content, keyof Decision>): Decision {
  const keys = keyCountOf(sizes);
  const revisions = keptRevisionsOf(sizes);
  if (keys !== undefined && revisions !== undefined) {
    if (revisions > 4 * keys) return { fillers: ["history"], certainty: "likely" };
    if (revisions < keys / 10) return { fillers: ["live data"], certainty: "likely" };
  }
  return { fillers: ["history", "live data"], certainty: "possible" };
}

export const keyCountOf = ({ member }: Pick<Content, "member">): number | undefined =>
  latestValue(member.metrics, "etcd_debugging_mvcc_keys_total");

/** The revisions since the last compaction. The first write of a cluster has revision 2. */
export const keptRevisionsOf = (content: Pick<Content, "status" | "compactRevision">): number | undefined =>
  content.compactRevision === undefined ? undefined : content.status.revision - Math.max(1, content.compactRevision);
