import { byHand, command, namesText, onlyIf, quorate, withBlank } from "../../../../base/errors/advice.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { LogEvent } from "../../evidence/log-evidence.ts";
import type { Found, Judge } from "../../finding.ts";
import { lossOfMember, notNeeded, saveKeys } from "../../loss.ts";
import { isEmpty } from "../copies.ts";
import { ongoingEvents, spanOf } from "../log-events.ts";
import { replaceData } from "./replace-data.ts";
import { newBeginning } from "./beginnings.ts";
import { hasRepairs } from "../../evidence/access.ts";

const absence = ["peer-down", "voter-never-started", "peer-port-refused"];

export const clusterIdMismatch: Judge = {
  id: "cluster-id-mismatch",
  texts: ["request cluster ID mismatch", "request sent was ignored due to cluster ID mismatch"],
  cause: "members have the data of different clusters, often because one has bootstrapped on an empty directory",
  remedy: "choose the cluster to keep, and rebuild the other members",
  judge(evidence) {
    const events = evidence.members.flatMap((member) => ongoingEvents(evidence, member, ["cluster-id-mismatch"]));
    // Files of two clusters that do not call each other are no fault.
    if (events.length === 0 && evidence.verdict === undefined) return inCutLines(evidence);
    const clusters = clustersOf(evidence, events);
    const isHealthy = evidence.verdict?.state === "healthy";
    if (clusters.size < 2 || (events.length === 0 && isHealthy)) return [];
    const founder = isHealthy ? loneFounderIn(evidence) : undefined;
    const ofClusters = [...clusters].map(([id, all]) => `cluster ${id}: ${[...all].join(", ") || "a peer"}`);
    if (founder !== undefined) return [{ ...spanOf(events), ...leftBehind(founder), evidence: ofClusters }];
    const [largest, second] = [...clusters].sort(([, a], [, b]) => b.size - a.size);
    const kept = largest !== undefined && largest[1].size > (second?.[1].size ?? 0) ? largest[0] : undefined;
    const isOdd = ({ clusterId }: MemberEvidence): boolean => kept !== undefined && (clusterId ?? kept) !== kept;
    const odd = isHealthy ? [] : evidence.members.filter(isOdd);
    const members = odd.map((member) => asListed(evidence, member).name);
    return [
      {
        ...spanOf(events),
        members,
        symptom: "members refuse each other: cluster ID mismatch",
        impact: isHealthy ? "note" : "member",
        certainty: "certain",
        what: whatOf(members, isHealthy),
        evidence: ofClusters,
        ...(isHealthy ? { remedies: [byHand`stop that member, or correct its peer URLs`] } : mending(evidence, odd)),
        explains: [{ id: "waits-for-quorum" }, { id: "started-empty" }, ...absence.map((id) => ({ id, members }))],
      },
    ];
  },
};

/** The IDs are at the end of the line, which a pager cuts off. */
function inCutLines(evidence: ClusterEvidence): Found[] {
  const signs = evidence.members.flatMap((member) =>
    ongoingEvents(evidence, member, ["cluster-ids-cut"]).map(({ text }) => `log of ${member.name}: ${text}`),
  );
  if (signs.length === 0) return [];
  return [
    {
      members: [],
      symptom: "members refuse each other: cluster ID mismatch",
      impact: "member",
      certainty: "likely",
      what: whatOf([], false),
      evidence: signs.slice(-1),
      ...mending(evidence, []),
      explains: [{ id: "waits-for-quorum" }],
    },
  ];
}

/** A peer calls only the addresses in its own member list. So a cluster of one that is new here has taken such a place. */
function loneFounderIn({ members, listed }: ClusterEvidence): MemberEvidence | undefined {
  const [member] = members;
  if (member === undefined || members.length > 1 || listed?.length !== 1) return undefined;
  return isEmpty(member) || newBeginning(member) !== undefined ? member : undefined;
}

function leftBehind({ name }: MemberEvidence): Omit<Found, "evidence"> {
  const everyHost = withBlank(command("quorate", "doctor", "--fix", "--ssh", "HOST"));
  return {
    members: [name],
    symptom: "members refuse each other: cluster ID mismatch",
    impact: "member",
    certainty: "likely",
    what: `${name} has bootstrapped an empty cluster, and another cluster still lists its address`,
    remedies: [
      byHand`keep clients away from ${name}`,
      byHand`run ${everyHost}, with --ssh for this host and for each host of the other cluster`,
    ],
    explains: [{ id: "started-empty" }],
  };
}

/** The listed member at whose client URL this one answers, or whose peer URL it has. */
function asListed({ listed, members }: ClusterEvidence, member: MemberEvidence): MemberEvidence {
  const peerUrl = member.settings?.["initial-advertise-peer-urls"] ?? "";
  const entry = listed?.find(
    ({ clientUrls, peerUrls }) => clientUrls.includes(member.api?.url ?? "") || peerUrls.includes(peerUrl),
  );
  return members.find(({ id }) => entry !== undefined && id === entry.id) ?? member;
}

function whatOf(members: readonly string[], isHealthy: boolean): string {
  if (isHealthy) return "a member of another cluster calls this one";
  if (members.length === 0) return "the members have the data of different clusters";
  return `the data of ${namesText(members)} is of another cluster than that of the others`;
}

/** @returns by cluster ID: its members as text, with their revisions where these are known */
function clustersOf({ members }: ClusterEvidence, events: readonly LogEvent[]): Map<string, Set<string>> {
  const clusters = new Map<string, Set<string>>();
  const add = (clusterId: string | undefined, member: string | undefined): void => {
    if (!clusterId) return;
    clusters.set(clusterId, new Set([...(clusters.get(clusterId) ?? []), ...(member ? [member] : [])]));
  };
  for (const member of members) add(member.clusterId, describe(member));
  for (const { fields } of events) {
    const { ours, theirs, peer } = fields;
    add(ours, undefined);
    // A line has the ID under which the peer is listed, which need not be its own.
    const isSeen = members.some(({ clusterId }) => clusterId === theirs);
    if (!isSeen) add(theirs, members.find(({ id }) => id !== undefined && id === peer)?.name ?? peer);
  }
  return clusters;
}

function describe({ name, api, data }: MemberEvidence): string {
  const revision = api?.state === "serving" ? api.revision : data?.files?.database?.revision;
  return revision === undefined ? name : `${name} (revision ${revision})`;
}

function mending(evidence: ClusterEvidence, odd: readonly MemberEvidence[]): Pick<Found, "remedies" | "loses"> {
  const [member] = odd;
  if (member === undefined || odd.length > 1 || evidence.access.kind === "files")
    return {
      remedies: [
        byHand`compare the keys of both clusters: ${withBlank(command("quorate", "export", "keys", "--endpoints", "URL"))} prints those of one`,
        byHand`choose one, and add the other's members to it, with their data moved aside`,
        onlyIf("both are wanted", byHand`remove this member from the other cluster, which still lists its peer URL`),
      ],
      loses: "the writes to the cluster that is not chosen",
    };
  const listed = asListed(evidence, member);
  const { name } = listed;
  const replace =
    evidence.access.kind === "cluster-file"
      ? [byHand`stop it if it runs, and run ${quorate("up", "--move-aside", name)}`]
      : replaceData(evidence, listed);
  const { text: loses, richer } = lossOfMember(member, evidence, name);
  // The files of a running member were not read, and may have no key. The repair reads them, asks, and sets them aside.
  const isLeftToRepair = evidence.access.canRepair === true && richer === undefined;
  if (isEmpty(member) || isLeftToRepair) return { remedies: replace, loses };
  const waiting = hasRepairs(evidence.access) ? replace : replace.map((one) => onlyIf(notNeeded(name), one));
  return { remedies: [saveKeys({ ...member, name }), ...waiting], loses };
}
