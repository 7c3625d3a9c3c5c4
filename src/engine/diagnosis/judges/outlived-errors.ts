/** Errors without a judge of their own, after which a log shows the member at work for a long time. */
import { byHand, onlyIf } from "../../../base/errors/advice.ts";
import type { MemberEvidence } from "../evidence/cluster-evidence.ts";
import type { LogEvent } from "../evidence/log-evidence.ts";
import type { Judge } from "../finding.ts";
import { eventsOfLastRun, isFollowedBy, linesIn, spanOf } from "./log-events.ts";

const quietMs = 900_000;

/** A compaction needs a quorum and a disk that works. */
export function isOutlived(member: MemberEvidence, event: LogEvent): boolean {
  const ageMs = (member.log?.to ?? 0) - (event.last ?? Infinity);
  return event.kind === "error" && ageMs >= quietMs && isFollowedBy(member, event, "compaction");
}

export const outlivedErrors: Judge = {
  id: "outlived-errors",
  texts: [],
  cause: "a log has errors, and then 15 minutes or more without them, in which the member has compacted",
  remedy: "none is needed",
  judge: ({ members, verdict }) =>
    members.flatMap((member) => {
      const errors = eventsOfLastRun(member, "error");
      const last = errors.at(-1);
      // Members that can be asked show their state better themselves.
      if (last === undefined || verdict !== undefined || !isOutlived(member, last)) return [];
      const { name } = member;
      return {
        ...spanOf(errors),
        members: [name],
        symptom: `the log of ${name} has errors`,
        impact: "note",
        certainty: "likely",
        what: `${name} has gone on working since its last error: ${last.text}`,
        evidence: [`log of ${name}: errors in ${linesIn(errors)} of its lines`],
        remedies: [onlyIf("it comes back", byHand`run doctor then, with the cluster's --endpoints`)],
      };
    }),
};
