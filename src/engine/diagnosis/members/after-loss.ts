/** Findings that only follow from lost data. They would send the operator to settings that the repair does not need. Pure. */
import { isSuccessorOf } from "../../../cluster-file/replaced-member.ts";
import { hasRepairs } from "../evidence/access.ts";
import type { ClusterEvidence } from "../evidence/cluster-evidence.ts";
import type { Finding } from "../finding.ts";
import { wreckIn } from "./wreck-in-evidence.ts";

/** etcd reads its bootstrap settings only when it has no data, so these end with the loss. */
export const ofEmptyStart: readonly string[] = [
  "member-count-unequal",
  "peer-url-mismatch",
  "join-failed",
  "discovery-failed",
  "name-unresolved",
  "member-removed",
  "listed-url-differs",
  "waits-for-quorum",
  "start-timeout",
  "process-exited",
];

/** What members log of a peer that has other IDs than they know. */
export const ofPeers: readonly string[] = [
  "cluster-id-mismatch",
  "shared-member-id",
  "member-lists-differ",
  "removed-member-calls",
  "peer-hangs-up",
  "peer-backlog",
  "quorum-lost",
  "login-needs-quorum",
  "waits-for-quorum",
];

export const ofLoss: readonly string[] = ["data-missing", "founded-anew", "lost-entries", "all-data-lost"];

export function withoutEffectsOfLoss(findings: readonly Finding[], evidence: ClusterEvidence): readonly Finding[] {
  if (!hasRepairs(evidence.access)) return findings;
  const { members: states } = wreckIn(evidence);
  const emptied = findings
    .filter(({ id, isPast, certainty }) => ofLoss.includes(id) && isPast !== true && certainty !== "possible")
    .flatMap(({ members }) => members)
    .filter((name) => states.some((one) => one.name === name && ["empty", "unreached"].includes(one.state)));
  if (emptied.length === 0) return findings;
  const isEmptied = (name: string): boolean => emptied.some((one) => one === name || isSuccessorOf(one, name));
  const hasOtherHistory = states.some(({ state }) => state === "other-history");
  return findings.filter(({ id, members }) => {
    if (ofPeers.includes(id) && !hasOtherHistory) return false;
    return !(ofEmptyStart.includes(id) && members.every(isEmptied));
  });
}
