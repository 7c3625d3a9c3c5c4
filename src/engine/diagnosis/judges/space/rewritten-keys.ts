import type { Judge } from "../../finding.ts";
import { platformOf } from "../../site-of.ts";
import { contentOf } from "./content.ts";
import { busiestKey, compactionOf, historySigns, retentionOf } from "./history.ts";
import { aboutQuota, liveSign, rewriteSigns, shrink, spaceExceeded } from "./wording.ts";

export const rewrittenKeys: Judge = {
  id: "rewritten-keys",
  texts: [spaceExceeded],
  cause: "live values are far below the size in use, although the history is compacted",
  remedy: "`quorate recover-space`; keep less history, or write these keys less often",
  judge(evidence) {
    const content = contentOf(evidence);
    if (content === undefined || !content.fillers.includes("history")) return [];
    const compaction = compactionOf(evidence, content);
    if (compaction === "never" || compaction === "stopped") return [];
    const common = aboutQuota(evidence, content);
    const isOpen = compaction === "unknown";
    const key = busiestKey(evidence, content);
    const retention = retentionOf(content.member);
    const keepLess = retention === undefined ? "compact more often" : `lower auto-compaction-retention (${retention})`;
    return [
      {
        ...common,
        // Which key has written the history is only estimated.
        certainty: isOpen || common.certainty === "possible" ? "possible" : "likely",
        test:
          common.test ?? (isOpen ? "see whether the log has `finished scheduled compaction` every hour" : undefined),
        what: `${key === undefined ? "keys are" : `${key.name} is`} rewritten faster than history is compacted`,
        evidence: [liveSign(evidence, content), ...rewriteSigns(content), ...historySigns(evidence, content)],
        remedies: shrink(evidence, content),
        prevent:
          platformOf(evidence).isCompactedByClients === true
            ? "write less often, or raise quota-backend-bytes"
            : `${keepLess}, write less often, or raise quota-backend-bytes`,
      },
    ];
  },
};
