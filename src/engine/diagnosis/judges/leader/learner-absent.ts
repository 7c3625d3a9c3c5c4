import { onlyIf } from "../../../../base/errors/advice.ts";
import type { ClusterEvidence } from "../../evidence/cluster-evidence.ts";
import type { Found, Judge } from "../../finding.ts";
import { eventsOf } from "../log-events.ts";
import { lastingLinks, linkLine } from "../peers/failed-links.ts";
import { rosterOf, type Peer } from "../peers/roster.ts";
import { hasFiles } from "./absent.ts";
import { ifItRuns } from "./not-joined.ts";

export const learnerAbsent: Judge = {
  id: "learner-absent",
  texts: ["prober detected unhealthy status", "too many learner members in cluster"],
  cause: "a learner does not run; it does not count for the quorum, but no second one can be added",
  remedy: "start it, or remove it",
  judge(evidence) {
    if (evidence.verdict !== undefined) return neverStarted(evidence);
    const links = lastingLinks(evidence, "refused", "undelivered");
    return rosterOf(evidence).flatMap((peer) => {
      const link = links.find(({ to }) => to.name === peer.name);
      if (!peer.isLearner || link === undefined || hasFiles(peer.seen)) return [];
      const { name, id } = peer;
      const has = (kind: string): boolean => eventsOf(link.from.seen, kind).some(({ fields }) => fields["peer"] === id);
      const hasNeverRun = has("peer-added") && !has("peer-active");
      return {
        members: [name],
        symptom: "a learner is missing, which does not count for the quorum",
        impact: "risk",
        certainty: "likely",
        what: `the learner ${name} ${hasNeverRun ? "was added, and has never connected" : "does not run, or cannot be reached"}`,
        evidence: [linkLine(link)],
        remedies: [
          { kind: "start", members: [name] },
          onlyIf("it is not wanted", { kind: "remove-member", member: name }),
        ],
        restoreIsUseless: true,
      };
    });
  },
};

/** With a cluster file, the plan says what becomes of it. */
function neverStarted(evidence: ClusterEvidence): Found[] {
  const isUnstarted = ({ id }: Peer): boolean => evidence.listed?.find((one) => one.id === id)?.clientUrls.length === 0;
  return rosterOf(evidence)
    .filter(
      (peer) => peer.isLearner && isUnstarted(peer) && !hasFiles(peer.seen) && evidence.access.kind !== "cluster-file",
    )
    .map(({ name, url, seen }) => ({
      members: [name],
      symptom: "a learner is missing, so no second one can be added",
      impact: "member",
      certainty: "certain",
      what: `the learner ${name} was added, at ${url ?? "an unknown URL"}, and has never joined`,
      evidence: [`the member list has no client URL of ${name}`],
      remedies: [
        { kind: "start", members: [name] },
        onlyIf("it is not wanted", { kind: "remove-member", member: name }),
      ],
      restoreIsUseless: true,
      ...ifItRuns({ name, url, seen }),
    }));
}
