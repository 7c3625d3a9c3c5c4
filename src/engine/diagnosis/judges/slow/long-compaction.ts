import { byHand } from "../../../../base/errors/advice.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { Found, Judge } from "../../finding.ts";
import { platformOf } from "../../site-of.ts";
import { eventsOf } from "../log-events.ts";
import { msText } from "./figures.ts";

const leastStallMs = 300;

export const longCompaction: Judge = {
  id: "long-compaction",
  texts: ["finished scheduled compaction", "apply request took too long"],
  cause: "requests stall exactly while a compaction runs",
  remedy: "compact more often, and in smaller batches",
  judge: (evidence) => evidence.members.flatMap((member) => latestStall(evidence, member) ?? []),
};

/** A compaction is logged at its end, so this is always past. */
function latestStall(evidence: ClusterEvidence, member: MemberEvidence): Found | undefined {
  const { name } = member;
  for (const { longestMs: tookMs = 0, fields } of eventsOf(member, "long-compaction").toReversed()) {
    const until = Number(fields["endedAt"]);
    const since = until - tookMs;
    const stall = eventsOf(member, "slow-request").find(({ longestMs = 0, fields: { endedAt } }) => {
      const isWithin = Number(endedAt) - longestMs >= since - 100 && Number(endedAt) <= until + 500;
      return isWithin && longestMs >= Math.max(leastStallMs, tookMs / 10);
    });
    if (stall === undefined) continue;
    return {
      members: [name],
      symptom: `requests at ${name} stalled`,
      what: `a compaction on ${name} held up its requests`,
      impact: "slow",
      certainty: "likely",
      evidence: [`it took ${msText(tookMs)}, and a request within it ${msText(stall.longestMs ?? 0)}`],
      remedies: [
        byHand`${platformOf(evidence).isCompactedByClients === true ? "shorten --etcd-compaction-interval of the API servers" : "compact more often (auto-compaction-retention)"}, and keep compaction-batch-limit at its default`,
      ],
      isPast: true,
      since: Math.round(since),
      until,
    };
  }
  return undefined;
}
