/** The voters that take no part in the cluster. */
import { failureCodes } from "../../../../adapters/etcd/cluster.ts";
import { byHand, onlyIf, quorate } from "../../../../base/errors/advice.ts";
import type { Remedy } from "../../../../base/errors/remedy.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import { survivorIn } from "../ending/others.ts";
import { isSshFailure } from "../of-access.ts";
import { lastingEnd } from "../ending/runs.ts";
import { isLinked, lastingLinks, linkLine } from "../peers/failed-links.ts";
import { hasLeader, runs } from "../peers/member-state.ts";
import { namesOf, rosterOf, type Peer } from "../peers/roster.ts";

export interface Absent {
  readonly peer: Peer;
  readonly sign: string;
  /** It is listed, and has never told the others its client URLs. */
  readonly hasNeverStarted: boolean;
}

/** Those whose ports refuse connections or do not answer, and of which nothing shows that they run. */
export function absentVoters(evidence: ClusterEvidence): Absent[] {
  const roster = rosterOf(evidence);
  const links = lastingLinks(evidence, "refused", "undelivered");
  return roster.flatMap((peer): Absent[] => {
    const link = links.find(({ to }) => to.name === peer.name);
    const isConnected = roster.some((other) => runs(other.seen) === true && isLinked(other, peer));
    if (peer.isLearner || isConnected || runs(peer.seen, link?.event) === true) return [];
    const hasNeverStarted = evidence.listed?.find(({ id }) => id === peer.id)?.clientUrls.length === 0;
    const sign = link === undefined ? ownSign(peer) : linkLine(link);
    if (hasNeverStarted) return [{ peer, sign: `the member list has no client URL of ${peer.name}`, hasNeverStarted }];
    return sign === undefined ? [] : [{ peer, sign, hasNeverStarted }];
  });
}

function ownSign({ name, seen }: Peer): string | undefined {
  if (runs(seen) === false) return `${name} does not run`;
  return seen.api?.state === "silent" && seen.api.kind === "refused" ? `${name}: ${seen.api.why}` : undefined;
}

export const hasFiles = ({ log, data }: MemberEvidence): boolean => log !== undefined || data !== undefined;

/** Other judges say why such a member is absent, or why quorate cannot ask it. */
export function isExamined({ access }: ClusterEvidence, { seen: { host, api } }: Peer): boolean {
  if (host?.state === "reached" || (host !== undefined && access.kind === "cluster-file")) return true;
  return api?.state === "silent" && (api.kind === "tls" || api.code === failureCodes.loginStalled || isSshFailure(api));
}

/** Forcing a new cluster can lose writes, so it comes last. */
export function lastResort(evidence: ClusterEvidence): Remedy {
  const running = rosterOf(evidence).filter(
    ({ seen, isLearner }) => !isLearner && runs(seen) !== false && hasLeader(seen) === false && !lastingEnd(seen),
  );
  const gone = namesOf(absentVoters(evidence).flatMap(({ peer }) => (peer.seen.host?.state === "reached" ? [] : peer)));
  const remedy: Remedy =
    evidence.access.kind === "cluster-file"
      ? byHand`see ${quorate("recover", "--dry-run")}`
      : {
          kind: "recover",
          survivor: survivorIn(evidence) ?? (running.length === 1 ? running[0]?.name : undefined),
          gone,
        };
  return onlyIf("that is impossible", remedy);
}
