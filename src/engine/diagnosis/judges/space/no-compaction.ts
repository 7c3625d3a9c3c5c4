import type { ClusterEvidence } from "../../evidence/cluster-evidence.ts";
import type { Judge } from "../../finding.ts";
import { platformOf } from "../../site-of.ts";
import { contentOf, type Content } from "./content.ts";
import { compactionOf, historySigns } from "./history.ts";
import { aboutQuota, liveSign, rewriteSigns, shrink, spaceExceeded } from "./wording.ts";

export const noCompaction: Judge = {
  id: "no-compaction",
  texts: [spaceExceeded, "alarm:NOSPACE"],
  cause: "live values are far below the size in use, and nothing compacts the history",
  remedy: "`quorate recover-space`, and set `auto-compaction-retention`",
  judge(evidence) {
    const content = contentOf(evidence);
    if (content === undefined || !content.fillers.includes("history")) return [];
    const compaction = compactionOf(evidence, content);
    if (compaction === "running") return [];
    const common = aboutQuota(evidence, content);
    const isOpen = compaction === "unknown";
    return [
      {
        ...common,
        certainty: isOpen ? "possible" : common.certainty,
        test:
          common.test ?? (isOpen ? "see whether the log has `finished scheduled compaction` every hour" : undefined),
        what: compaction === "never" ? uncompacted(content) : "history is no longer compacted",
        evidence: [liveSign(evidence, content), ...rewriteSigns(content), ...historySigns(evidence, content)],
        remedies: shrink(evidence, content),
        prevent: prevention(evidence, content),
      },
    ];
  },
};

/** A retention that quorate cannot see may not have passed yet. */
const uncompacted = ({ member }: Content): string =>
  member.hasAllSettings === true ? "history is never compacted" : "history has not been compacted so far";

function prevention(evidence: ClusterEvidence, { member }: Content): string {
  if (platformOf(evidence).isCompactedByClients === true)
    return "the API servers compact every five minutes, unless their --etcd-compaction-interval is 0";
  return member.hasAllSettings === true
    ? "set auto-compaction-retention"
    : "set auto-compaction-retention, or shorten it";
}
