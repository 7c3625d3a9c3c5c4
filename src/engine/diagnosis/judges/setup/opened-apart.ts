/** What the logs alone show of members whose data differs: each says at its start how far its database goes. */
import { byHand, command, withBlank } from "../../../../base/errors/advice.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { Found } from "../../finding.ts";
import { eventsOfLastRun, linesIn } from "../log-events.ts";

interface Opening {
  readonly member: MemberEvidence;
  readonly index: string;
  readonly revision: string;
  readonly at: number;
}

/** Every restore begins at the same index, so a start long before may be from before another one. */
const togetherMs = 600_000;

/** Members that can be asked are compared as they are now. */
export function openedApart({ members }: ClusterEvidence): Found[] {
  const openings = members.filter(({ api }) => api?.state !== "serving").flatMap(openingOf);
  const peersOf = (one: Opening): Opening[] =>
    openings.filter(
      ({ member, index, at }) =>
        member.clusterId === one.member.clusterId && index === one.index && Math.abs(at - one.at) < togetherMs,
    );
  const group = openings.map(peersOf).find((some) => new Set(some.map(({ revision }) => revision)).size > 1);
  if (group === undefined) return [];
  const compare = withBlank(command("quorate", "doctor", "--endpoints", "URLS"));
  return [
    {
      members: group.map(({ member }) => member.name),
      symptom: "members give different answers",
      impact: "member",
      certainty: "likely",
      what: "the members have started with the same Raft entries, and different data",
      evidence: group.map(
        ({ member, index, revision }) => `log of ${member.name}: revision ${revision} at index ${index}`,
      ),
      remedies: [byHand`stop the clients that write, and compare all members with ${compare}`],
    },
  ];
}

function openingOf(member: MemberEvidence): Opening[] {
  const opened = eventsOfLastRun(member, "opened");
  const revision = opened[0]?.fields["revision"];
  const index = eventsOfLastRun(member, "opened-index")[0]?.fields["index"];
  const at = opened[0]?.last;
  // The line comes again when the leader's snapshot has replaced the data.
  if (linesIn(opened) !== 1 || member.clusterId === undefined || index === "0") return [];
  return revision === undefined || index === undefined || at === undefined ? [] : [{ member, index, revision, at }];
}
