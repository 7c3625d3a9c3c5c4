import type { MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { Found, Judge } from "../../finding.ts";
import { byHand, quorate } from "../../../../base/errors/advice.ts";
import { ratePerSecond, valueIn } from "../metrics.ts";
import { waiting } from "./consequences.ts";
import { slowDisks } from "./disks.ts";
import { countText } from "./figures.ts";

const longQueue = 500;

export const tooManyWrites: Judge = {
  id: "too-many-writes",
  texts: ["etcdserver: too many requests", "etcdserver: request timed out"],
  cause: "hundreds of writes queue although the disks are quick and many are applied",
  remedy: "find the prefix with the most writes, and slow its client down",
  judge(evidence) {
    if (slowDisks(evidence).some(({ when }) => when === "now")) return [];
    const [member] = evidence.members.toSorted((a, b) => queueOf(b) - queueOf(a));
    if (member === undefined || queueOf(member) < longQueue) return [];
    // Without a quorum writes queue too, but none is applied.
    const rate = ratePerSecond(member.metrics, "etcd_server_proposals_applied_total") ?? 0;
    if (rate < 100) return [];
    const [hottest] = evidence.usage?.mostRewritten ?? [];
    const finding: Found = {
      members: [],
      symptom: "writes queue, and all requests wait behind them",
      what: "clients write more than the cluster can apply",
      impact: "slow",
      certainty: "likely",
      evidence: [
        `${countText(queueOf(member))} writes wait at ${member.name}, which applies ${countText(rate)} a second`,
        ...(hottest === undefined ? [] : [`${hottest.name} was written ${countText(hottest.writes)} times`]),
      ],
      remedies: [byHand`find the prefix with the most writes with ${quorate("du")}, and slow its client down`],
      restoreIsUseless: true,
      explains: waiting,
    };
    return [finding];
  },
};

/** The shorter queue of the two readings, so that one burst does not count. */
function queueOf({ metrics }: MemberEvidence): number {
  const queues = [metrics?.first, metrics?.second].map((reading) => valueIn(reading, "etcd_server_proposals_pending"));
  return Math.min(...queues.map((queue) => queue ?? 0));
}
