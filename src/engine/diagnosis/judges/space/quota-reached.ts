import { byHand, namesText, onlyIf, otherwise } from "../../../../base/errors/advice.ts";
import { size } from "../../../../base/files/size-text.ts";
import type { MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { LogEvent } from "../../evidence/log-evidence.ts";
import type { Found, Judge } from "../../finding.ts";
import { eventsOf, isFollowedBy, spanOf } from "../log-events.ts";
import { databasesOf, raisersOf } from "./fullness.ts";
import { spaceExceeded } from "./wording.ts";

/** A log has no sizes. While a member can be asked, other judges say what fills the database. */
export const quotaReached: Judge = {
  id: "quota-reached",
  texts: [spaceExceeded, "alarm raised", "message exceeded backend quota"],
  cause: "a log has the alarm NOSPACE; what fills the database, only a running member or its files tell",
  remedy: "run doctor with `--endpoints`, and then `quorate recover-space`",
  judge(evidence) {
    const member = evidence.members.find((one) => eventsOf(one, "space-alarm").length > 0);
    const events = member === undefined ? [] : eventsOf(member, "space-alarm");
    const last = events.at(-1);
    if (member === undefined || last === undefined || raisersOf(evidence, "NOSPACE").length > 0) return [];
    const isPast =
      isFollowedBy(member, last, "space-disarmed") ||
      databasesOf(evidence).some(({ status }) => status.alarms !== undefined);
    return [
      {
        members: [],
        symptom: isPast ? "writes were refused under the alarm NOSPACE" : "writes are refused under the alarm NOSPACE",
        impact: "down",
        // Not every version logs that it was disarmed.
        certainty: "likely",
        what: `the database ${isPast ? "had" : "has"} reached its quota`,
        evidence: [`log of ${member.name}: ${last.text}`],
        remedies: [
          byHand`run doctor with the cluster's --endpoints, which shows what fills the database`,
          ...(isPast ? [] : [{ kind: "recover-space" } as const]),
        ],
        restoreIsUseless: true,
        isPast: isPast || undefined,
        ...spanOf(events),
        ...(!isPast && raisedByOthers(member, last)),
      },
    ];
  },
};

/** A file below this is far from every quota that people set. */
const smallBytes = 256 * 2 ** 20;

/** Members have the same keys. So where this one's file is small, there is little for a compaction to free. */
function raisedByOthers({ id, name }: MemberEvidence, { fields }: LogEvent): Partial<Found> | undefined {
  const raisers: readonly string[] = fields["raisers"]?.match(/\w+/g) ?? [];
  const bytes = Number(fields["bytes"]);
  if (id === undefined || raisers.length === 0 || raisers.includes(id) || !(bytes < smallBytes)) return undefined;
  const raiser = `the member ${namesText(raisers)}`;
  return {
    what: `the alarm is that of ${raiser}, and stays armed also while that is down or gone; the database of ${name} has only ${size(bytes)}`,
    test: `see whether ${raiser} runs, and how large its database is`,
    remedies: [
      onlyIf(`${raiser} runs, and its database is full`, { kind: "recover-space" }),
      otherwise({ kind: "disarm-alarms" }),
    ],
  };
}
