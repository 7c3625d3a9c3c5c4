/** The members of a cluster as their peers know them: from the member list, or else from the logs. */
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.js";
import { eventsOf, lastEvent } from "../log-events.js";
import { initialMembers } from "../../../../cluster-file/flags/initial-cluster.js";

export interface Peer {
  /** Its peer address, or else its ID, where no source has its name. */
  readonly name: string;
  readonly id: string | undefined;
  readonly url: string | undefined;
  readonly isLearner: boolean;
  /** What was collected about it; nothing but its name, when it is only listed. */
  readonly seen: MemberEvidence;
}

export function rosterOf(evidence: ClusterEvidence): Peer[] {
  const entries = evidence.listed ?? entriesInLogs(evidence);
  const listed = entries.map(({ id, name, isLearner, peerUrls: [url] }): Peer => {
    const known = name || nameInSettings(evidence, url) || url?.replace(/^\w+:\/\//, "") || id;
    const seen =
      evidence.members.find((member) => member.id === id) ??
      evidence.members.find((member) => member.id === undefined && member.name === known) ??
      evidence.members.find((member) => isAt(member, url) && !entries.some((entry) => entry.id === member.id));
    return { name: seen?.name ?? known, id, url, isLearner, seen: seen ?? { name: known } };
  });
  if (evidence.listed !== undefined) return listed;
  const others = evidence.members.filter((member) => !listed.some(({ seen }) => seen === member));
  // Without a cluster file, an endpoint that gives no answer may lead to any member, or to none.
  const isMember = ({ id, log, host }: MemberEvidence): boolean =>
    evidence.access.kind === "cluster-file" || (id ?? log ?? host) !== undefined;
  return [...listed, ...others.filter(isMember).map(peerOf)];
}

const urlOf = ({ settings }: MemberEvidence): string | undefined =>
  settings?.["initial-advertise-peer-urls"]?.split(",")[0];

const isAt = (member: MemberEvidence, url: string | undefined): boolean => url !== undefined && urlOf(member) === url;

const peerOf = (seen: MemberEvidence): Peer => ({
  name: seen.name,
  id: seen.id,
  url: urlOf(seen),
  isLearner: seen.api?.state === "serving" && seen.api.isLearner,
  seen,
});

interface Entry {
  readonly id: string;
  readonly name: string;
  readonly isLearner: boolean;
  readonly peerUrls: readonly string[];
}

/** A log that lacks the start of its process names a peer only when a dial fails. */
function entriesInLogs({ members }: ClusterEvidence): Entry[] {
  const urls = new Map<string, string>();
  const events = members.flatMap(({ log }) => log?.events ?? []);
  for (const { kind, fields } of events) {
    const { peer = "", url = "" } = fields;
    const isMention = kind === "dial-failed" || kind === "vote-request";
    if (kind === "peer-added" || (isMention && !urls.has(peer))) urls.set(peer, url);
  }
  for (const member of members) {
    // A member that receives a snapshot removes all its peers, and adds them again.
    const changes = new Map(
      eventsOf(member, "peer-added", "peer-removed").map((one) => [one.fields["peer"], one.kind]),
    );
    for (const [peer = "", kind] of changes) if (kind === "peer-removed") urls.delete(peer);
  }
  const learners = learnersInLogs(members);
  return [...urls].map(([id, url]) => ({ id, name: "", isLearner: learners.has(id), peerUrls: url ? [url] : [] }));
}

/** Raft logs each new configuration, with the IDs in decimal. */
function learnersInLogs(members: readonly MemberEvidence[]): Set<string> {
  const lists = members.flatMap((member) => lastEvent(member, "voters") ?? lastEvent(member, "learner-added") ?? []);
  const newest = lists.toSorted((a, b) => (a.last ?? 0) - (b.last ?? 0)).at(-1);
  const decimals = newest?.fields["learners"]?.match(/\d{1,20}/g) ?? [];
  const ids = decimals.map((id) => BigInt(id).toString(16));
  return new Set(newest?.kind === "learner-added" ? [newest.fields["peer"] ?? ""] : ids);
}

function nameInSettings({ members }: ClusterEvidence, url: string | undefined): string | undefined {
  const initial = members.flatMap(({ settings }) => initialMembers(settings?.["initial-cluster"]));
  return initial.find(({ peerUrls }) => url !== undefined && peerUrls.includes(url))?.name;
}

/** The host and port of a URL; an IPv6 address has no brackets. */
export function placeOf(url: string | undefined): { readonly host: string; readonly port: string } | undefined {
  const [, host, port] = /^\w+:\/\/\[?([^/]*?)\]?:(\d+)\/?$/.exec(url ?? "") ?? [];
  return host === undefined || port === undefined ? undefined : { host, port };
}

export const namesOf = (peers: readonly Peer[]): string[] => [...new Set(peers.map(({ name }) => name))].sort();
