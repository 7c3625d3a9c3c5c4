import { size } from "../../../../base/files/size-text.ts";
import { byHand } from "../../../../base/errors/advice.ts";
import type { Judge } from "../../finding.ts";
import { eventsOf, eventsOfLastRun, isFollowedBy, spanOf } from "../log-events.ts";

const defaultQuotaBytes = 2 * 1024 ** 3;
/** The file grows in steps, so it stops a little below or above the quota. */
const nearShare = 0.02;

/** An excerpt of a start has the size of the database, and often not the alarm. */
export const openedFull: Judge = {
  id: "opened-full",
  texts: ["recovered v3 backend from snapshot"],
  cause: "the log of a start has a database that is as large as the quota",
  remedy: "run doctor with `--endpoints`, and then `quorate recover-space`",
  judge: ({ members, verdict }) =>
    members.flatMap((member) => {
      const opened = eventsOfLastRun(member, "database-size").at(-1);
      if (opened === undefined || verdict !== undefined || eventsOf(member, "space-alarm").length > 0) return [];
      const bytes = Number(opened.fields["bytes"]);
      const quotaBytes = Number(member.settings?.["quota-backend-bytes"]) || defaultQuotaBytes;
      const hasWorked = isFollowedBy(member, opened, "compaction", "space-disarmed");
      if (hasWorked || Math.abs(bytes / quotaBytes - 1) > nearShare) return [];
      return {
        ...spanOf([opened]),
        members: [],
        symptom: `${member.name} has started with a full database`,
        impact: "member",
        certainty: "possible",
        what: "the database has reached its quota, so etcd refuses writes",
        test: "etcdctl alarm list shows NOSPACE",
        evidence: [`log of ${member.name}: a database of ${size(bytes)}, at a quota of ${size(quotaBytes)}`],
        remedies: [
          byHand`run doctor with the cluster's --endpoints, which shows what fills the database`,
          { kind: "recover-space" },
        ],
        restoreIsUseless: true,
      };
    }),
};
