/** What etcd logs about the data and the addresses with which it starts. */
import type { LogPattern } from "../pattern.ts";

export const setupPatterns: readonly LogPattern[] = [
  { kind: "forced", texts: ["forcing restart member", "forcing restart of member"], label: "forced a new cluster" },
  { kind: "upgrade-unfinished", texts: ["leader found higher-versioned member", "the local etcd version "] },
  { kind: "upgrade-unfinished", texts: [" has a higher version "], isGeneral: true },
  {
    kind: "cluster-version-updated",
    texts: ["updated the cluster version from", "updated cluster version"],
    isGeneral: true,
  },
  {
    kind: "database-size",
    texts: ["recovered v3 backend from snapshot"],
    read: ({ fields: { "backend-size-bytes": bytes } }) =>
      typeof bytes === "number" ? { fields: { bytes: String(bytes) } } : undefined,
  },
  {
    kind: "opened",
    texts: ["kvstore restored"],
    read: ({ fields: { "current-rev": revision } }) =>
      typeof revision === "number" ? { fields: { revision: String(revision) } } : undefined,
  },
  {
    kind: "opened-index",
    texts: ["restore consistentIndex"],
    read: ({ fields: { index } }) => (typeof index === "number" ? { fields: { index: String(index) } } : undefined),
  },
];
