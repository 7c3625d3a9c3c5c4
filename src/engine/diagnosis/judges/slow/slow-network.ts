import { byHand, namesText } from "../../../../base/errors/advice.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { Found, Judge } from "../../finding.ts";
import { someWaiting } from "./consequences.ts";
import { msText } from "./figures.ts";
import { lateLeader } from "./late-leader.ts";
import { readsOf } from "./reads.ts";
import { isLeader } from "./roles.ts";
import { roundTripMs } from "./round-trips.ts";
import { syncsOf } from "./syncs.ts";
import { waitsOf } from "./waits.ts";
import { pingPeer } from "../host-commands.ts";
import { rosterOf } from "../peers/roster.ts";

/** Where etcd's own rules alert on the round trip between peers. */
const slowMs = 150;

export const slowNetwork: Judge = {
  id: "slow-network",
  texts: ["waiting for ReadIndex response took too long", "sending buffer is full", "agreement among raft nodes"],
  cause: "every linearizable read waits for the peers, although disks and processes are quick",
  remedy: "repair the network between the members, or place them closer together",
  judge: (evidence) => measured(evidence) ?? suspected(evidence),
};

function measured(evidence: ClusterEvidence): Found[] | undefined {
  const leader = evidence.members.find(isLeader);
  if (leader === undefined || readsOf(leader) === undefined || leader.metrics === undefined) return undefined;
  const waiters = evidence.members.filter((member) => waitsForPeers(evidence, member));
  const [worst] = waiters.toSorted((a, b) => raftMsOf(b) - raftMsOf(a));
  if (worst === undefined) return undefined;
  const isGeneral = waiters.includes(leader);
  const names = waiters.map(({ name }) => name);
  const ends = `the leader ${leader.name} and ${isGeneral ? "its peers" : namesText(names)}`;
  const far = rosterOf(evidence).find(({ seen }) => (isGeneral ? seen !== leader : seen === worst));
  const probedMs = roundTripMs(worst) ?? 0;
  return [
    {
      members: isGeneral ? [leader.name] : names,
      symptom: isGeneral ? "all requests are slow" : `requests at ${namesText(names)} are slow`,
      what: `the network between ${ends} is slow`,
      impact: "slow",
      certainty: "likely",
      evidence: [
        `every linearizable read at ${worst.name} waited at least ${msText(raftMsOf(worst))} for Raft`,
        "the syncs and the processes of the members are too quick to explain that",
        ...(probedMs >= slowMs ? [`its probes of its peers take ${msText(probedMs)} on average`] : []),
      ],
      remedies: [
        byHand`measure delay and loss from ${leader.name} with ${pingPeer(far?.url)}; repair that path, or move the members closer`,
      ],
      restoreIsUseless: true,
      explains: someWaiting,
    },
  ];
}

const raftMsOf = (member: MemberEvidence): number => readsOf(member)?.raft?.leastMs ?? 0;

function waitsForPeers({ members }: ClusterEvidence, member: MemberEvidence): boolean {
  const ownMs = (one: MemberEvidence): number => Math.max(syncsOf(one)?.meanMs ?? 0, readsOf(one)?.delayMs ?? 0);
  const raftMs = raftMsOf(member);
  // A read waits for one round trip, and at most for that of the read before it.
  const isEven = (readsOf(member)?.raft?.medianMs ?? 0) <= 2.5 * raftMs;
  return raftMs >= slowMs && isEven && members.every((one) => 4 * ownMs(one) < raftMs);
}

/** From logs alone. A slow leader would have logged late heartbeats. */
function suspected(evidence: ClusterEvidence): Found[] {
  if (evidence.members.filter(({ log }) => log !== undefined).length < 2) return [];
  const waits = waitsOf(evidence);
  const isLeaderLate = evidence.members.some((member) => lateLeader(evidence, member) !== undefined);
  if (waits === undefined || isLeaderLate) return [];
  const remedies = [byHand`measure delay and loss between the members with ${pingPeer(undefined)}`];
  return [{ ...waits, what: "the network between the members may be slow", remedies }];
}
