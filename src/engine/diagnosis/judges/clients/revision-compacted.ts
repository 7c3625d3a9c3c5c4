import { byHand } from "../../../../base/errors/advice.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { Judge } from "../../finding.ts";
import { platformOf } from "../../site-of.ts";
import { linesIn, ongoingEvents } from "../log-events.ts";
import { increase, latestValue } from "../metrics.ts";

/** etcd neither logs nor counts a watch that it cancels. It counts the reads with which such a client tries again. */
export const revisionCompacted: Judge = {
  id: "revision-compacted",
  texts: ["required revision has been compacted"],
  cause: "a watcher or a paged read is behind the compaction, and asks for the same revision again",
  remedy: "let the client list again, and go on from there; keep more history",
  judge(evidence) {
    const signs = evidence.members.flatMap((member) => signOf(evidence, member) ?? []);
    if (signs.length === 0) return [];
    return [
      {
        members: [],
        symptom: "a client is told that its revision has been compacted",
        impact: "note",
        certainty: "likely",
        what: "a client keeps asking for a revision that is compacted",
        evidence: signs.slice(0, 1),
        remedies: [byHand`make it list the keys again and watch from that revision, or restart it`],
        prevent:
          platformOf(evidence).isCompactedByClients === true
            ? undefined
            : "keep more history, with auto-compaction-retention",
      },
    ];
  },
};

function signOf(evidence: ClusterEvidence, member: MemberEvidence): string | undefined {
  const { name, metrics } = member;
  const compacted = latestValue(metrics, "etcd_debugging_mvcc_compact_revision") ?? 0;
  // A revision in the future has the same code.
  const refused =
    increase(metrics, "grpc_server_handled_total", { grpc_code: "OutOfRange", grpc_method: "Range" }) ?? 0;
  if (compacted > 0 && refused > 1)
    return `${name} refused ${refused} reads for their revision while doctor ran; its history begins at ${compacted}`;
  const lines = linesIn(ongoingEvents(evidence, member, ["revision-compacted"]));
  return lines > 1 ? `the log of ${name} has that error ${lines} times` : undefined;
}
