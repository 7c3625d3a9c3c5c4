import { byHand, namesText, onlyIf } from "../../../../base/errors/advice.ts";
import { quorumOf } from "../../../observe/quorum.ts";
import type { Judge } from "../../finding.ts";
import { lastingEnd } from "../ending/runs.ts";
import { lackOfQuorum } from "../peers/outage.ts";
import { namesOf, rosterOf } from "../peers/roster.ts";
import { absentVoters, hasFiles, isExamined, lastResort } from "./absent.ts";
import { lostOutsideFile } from "./outside-file.ts";
import { isQuorumLost } from "./votes.ts";

/** A refused connection does not tell a stopped member from a firewall, so this is never certain. */
export const quorumLost: Judge = {
  id: "quorum-lost",
  texts: ["etcdserver: no leader", "etcdserver: request timed out", "is starting a new election"],
  cause: "too few voters of the member list run: one of two, or one of three, is no quorum",
  remedy: "start the others with their data; force a new cluster only when that is impossible",
  judge(evidence) {
    const absent = absentVoters(evidence);
    const stopped = absent.filter(({ hasNeverStarted }) => !hasNeverStarted);
    if (!isQuorumLost(evidence, absent) || stopped.every(({ peer }) => isExamined(evidence, peer))) return [];
    const voters = rosterOf(evidence).filter(({ isLearner }) => !isLearner).length;
    const members = namesOf(stopped.map(({ peer }) => peer));
    const left = voters - absent.length;
    const hasEnded = evidence.verdict === undefined && evidence.members.some((one) => lastingEnd(one) !== undefined);
    const outside = lostOutsideFile(evidence);
    return [
      {
        members,
        symptom: `there is no leader: ${left} of ${voters} voters ${left === 1 ? "is" : "are"} left, and ${quorumOf(voters)} are needed`,
        // Why they have ended comes first, where their own files may tell.
        impact: stopped.every(({ peer }) => hasFiles(peer.seen)) || hasEnded ? "member" : "down",
        certainty: "likely",
        what: `${namesText(members)} ${members.length === 1 ? "does" : "do"} not run, or cannot be reached`,
        evidence: stopped.slice(0, 2).map(({ sign }) => sign),
        remedies: outside?.remedies ?? [
          { kind: "start", members },
          onlyIf("they run", byHand`check that they have the listed peer URLs, and that no firewall is in between`),
          lastResort(evidence),
        ],
        prevent: voters % 2 === 0 ? "have an odd number of voters" : undefined,
        explains: outside ? [...lackOfQuorum, { id: "not-running", members: outside.successors }] : lackOfQuorum,
      },
    ];
  },
};
