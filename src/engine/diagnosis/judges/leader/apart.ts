/** Members that run and are not connected, where no log and no host says why. */
import { namesText } from "../../../../base/errors/advice.ts";
import type { ClusterEvidence } from "../../evidence/cluster-evidence.ts";
import { errorsOf, type Reason } from "../../evidence/log/patterns/peer-failure.ts";
import type { Found } from "../../finding.ts";
import { isLinked, lastingLinks } from "../peers/failed-links.ts";
import { hasLeader } from "../peers/member-state.ts";
import { outageOf } from "../peers/outage.ts";
import { namesOf, rosterOf, type Peer } from "../peers/roster.ts";

const reportsLinks = ({ seen: { api } }: Peer): boolean => api?.state === "serving" && api.connectedTo !== undefined;

export function apart(evidence: ClusterEvidence): Omit<Found, "what" | "remedies"> | undefined {
  if (lastingLinks(evidence, ...(Object.keys(errorsOf) as Reason[])).length > 0) return undefined;
  const asked = rosterOf(evidence).filter(reportsLinks);
  const cut = asked.filter(
    (peer) => hasLeader(peer.seen) === false && asked.some((other) => other !== peer && !isLinked(peer, other)),
  );
  const members = namesOf(cut);
  if (members.length === 0 || new Set(asked.map(({ seen }) => seen.clusterId)).size > 1) return undefined;
  return {
    ...outageOf(evidence, members, []),
    members,
    certainty: "possible",
    evidence: [
      `${namesText(members)} can be asked, and ${members.length === 1 ? "hears" : "hear"} nothing from a peer that runs`,
    ],
    test: "give doctor the logs, with --logs FILE: they tell a timeout from a refusal, and from a certificate",
  };
}
