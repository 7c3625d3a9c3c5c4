import { byHand, onlyIf, quorate } from "../../../../base/errors/advice.ts";
import type { Remedy } from "../../../../base/errors/remedy.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { Found, Judge } from "../../finding.ts";
import { eventsOf, eventsOfLastRun, isFollowedBy, spanOf } from "../log-events.ts";
import { lackOfQuorum } from "../peers/outage.ts";
import { rosterOf, type Peer } from "../peers/roster.ts";
import { absentVoters, hasFiles, isExamined, lastResort } from "./absent.ts";
import { ifItRuns } from "./not-joined.ts";
import { isQuorumLost } from "./votes.ts";

/** A leader steps down after one or two election timeouts without a quorum. */
const stepDownMs = 15_000;

export const voterNeverStarted: Judge = {
  id: "voter-never-started",
  texts: ["unstarted", "etcdserver: no leader", "etcdserver: unhealthy cluster"],
  cause: "a member was added as a voter and never ran, and the quorum counts it all the same",
  remedy: "start it; while there is a quorum, it can also be removed",
  judge(evidence) {
    if (evidence.listed === undefined) return evidence.members.flatMap((member) => inLogOf(evidence, member));
    const absent = absentVoters(evidence);
    const isDown = isQuorumLost(evidence, absent);
    const roster = rosterOf(evidence);
    // They may be its own, from a start that failed.
    const hasStrayFiles = evidence.members.some((one) => hasFiles(one) && !roster.some(({ seen }) => seen === one));
    const voters = roster.filter(({ isLearner }) => !isLearner).length;
    const running = `at most ${voters - absent.length} of ${voters} voters can vote`;
    return absent
      .filter(({ hasNeverStarted, peer }) => hasNeverStarted && !isExamined(evidence, peer) && !hasFiles(peer.seen))
      .map(({ peer, sign }) => ({
        members: [peer.name],
        symptom: isDown ? `there is no leader: ${running}` : `a voter is missing: ${running}`,
        impact: isDown ? "down" : "member",
        certainty: hasStrayFiles ? "likely" : "certain",
        what: `${peer.name} was added as a voter, at ${peer.url ?? "an unknown URL"}, and has never joined`,
        evidence: [sign],
        remedies: isDown
          ? [startStep(evidence, peer), lastResort(evidence)]
          : (rebuilding(evidence, peer) ?? startOrRemove(evidence, peer)),
        prevent: "add members as learners, which do not count for the quorum",
        restoreIsUseless: true,
        explains: isDown ? lackOfQuorum : undefined,
        ...(rebuilding(evidence, peer) === undefined && ifItRuns(peer)),
      }));
  },
};

/** @returns undefined unless quorate has found the member with this peer URL, and can repair it */
function rebuilding({ access, members }: ClusterEvidence, { url }: Peer): Remedy[] | undefined {
  const isAtUrl = ({ host, settings }: MemberEvidence): boolean =>
    host?.state === "reached" && settings?.["initial-advertise-peer-urls"]?.split(",").includes(url ?? "") === true;
  const member = access.canRepair === true ? members.find(isAtUrl) : undefined;
  return member && [{ kind: "add-member", member: member.name }];
}

/** The leader has added a peer while it ran, never heard of it, and then lost its quorum for good. */
function inLogOf(evidence: ClusterEvidence, member: MemberEvidence): Found[] {
  const added = eventsOfLastRun(member, "peer-added").at(-1);
  const lost = eventsOfLastRun(member, "stepped-down").at(-1);
  if (added === undefined || lost === undefined || !isFollowedBy(member, added, "stepped-down")) return [];
  const { peer: id = "" } = added.fields;
  const isOfStart = eventsOfLastRun(member, "start").length > 0 && isFollowedBy(member, added, "ready", "election");
  const wasActive = eventsOf(member, "peer-active").some(({ fields }) => fields["peer"] === id);
  const isAtOnce = (lost.last ?? Infinity) - (added.last ?? 0) < stepDownMs;
  if (isOfStart || wasActive || !isAtOnce || isFollowedBy(member, lost, "election")) return [];
  const peer = rosterOf(evidence).find((one) => one.id === id);
  if (peer === undefined || isExamined(evidence, peer)) return [];
  return [
    {
      ...spanOf([added, lost]),
      members: [peer.name],
      symptom: "there is no leader since a member was added",
      impact: "down",
      certainty: "likely",
      what: `${peer.name} was added as a voter, and has not joined`,
      evidence: [`log of ${member.name}: ${added.text}`, `then: ${lost.text}`],
      remedies: [
        byHand`start etcd at ${peer.url ?? "its peer URL"}, with initial-cluster-state existing and all members in initial-cluster`,
        lastResort(evidence),
      ],
      prevent: "add members as learners, which do not count for the quorum",
      restoreIsUseless: true,
      explains: [...lackOfQuorum, { id: "quorum-lost" }, { id: "peer-down" }],
    },
  ];
}

/** Only a member of the first start is listed with a name before it has run. */
function startStep({ listed }: ClusterEvidence, { id, url }: Peer): Remedy {
  const state = listed?.find((entry) => entry.id === id)?.name === "" ? "existing" : "new";
  return byHand`start etcd at ${url ?? "its peer URL"}, with initial-cluster-state ${state} and all members in initial-cluster`;
}

function startOrRemove(evidence: ClusterEvidence, peer: Peer): Remedy[] {
  if (evidence.access.kind === "cluster-file")
    return [byHand`see ${quorate("plan")}, which shows how to start the member or how to remove it`];
  return [startStep(evidence, peer), onlyIf("it is not wanted", { kind: "remove-member", member: peer.name })];
}
