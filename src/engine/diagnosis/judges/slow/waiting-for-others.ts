import { byHand, namesText } from "../../../../base/errors/advice.ts";
import type { ClusterEvidence } from "../../evidence/cluster-evidence.ts";
import type { Judge } from "../../finding.ts";
import { msText } from "./figures.ts";
import type { Suspicion } from "./late-leader.ts";
import { readsOf } from "./reads.ts";
import { isLeader } from "./roles.ts";
import { waitsOf } from "./waits.ts";

export const waitingForOthers: Judge = {
  id: "waiting-for-others",
  texts: ["agreement among raft nodes before linearized reading", "process raft request"],
  cause: "the member's requests wait for Raft, and the evidence does not show who delays it",
  remedy: "examine the leader first, then the member's own disk",
  judge(evidence) {
    const waits = measured(evidence) ?? waitsOf(evidence);
    if (waits === undefined) return [];
    const remedy = evidence.members.some(isLeader)
      ? byHand`examine the leader first: its log, and the load of its host`
      : byHand`examine the leader first: give doctor the logs or the endpoints of all members`;
    return [{ ...waits, what: "requests wait for Raft: for the leader, the network or a disk", remedies: [remedy] }];
  },
};

function measured({ members }: ClusterEvidence): Suspicion | undefined {
  const waiters = members
    .map((member) => ({ name: member.name, ms: readsOf(member)?.raft?.medianMs ?? 0 }))
    .filter(({ ms }) => ms >= 300);
  if (waiters.length === 0) return undefined;
  return {
    members: [],
    symptom: `requests at ${namesText(waiters.map(({ name }) => name))} are slow`,
    impact: "slow",
    certainty: "possible",
    evidence: waiters.slice(0, 2).map(({ name, ms }) => `reads at ${name} wait ${msText(ms)} for Raft`),
    test: "run doctor with the endpoints and the hosts of all members while it is slow",
    restoreIsUseless: true,
  };
}
