/** The entries of the member list, each with what was collected about its member. */
import { defaultPeerUrl } from "../../../members/bootstrapped.ts";
import { hasRepairs } from "../../evidence/access.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import { initialMembers } from "../../../../cluster-file/flags/initial-cluster.ts";
import { memberListIn } from "../../members/list-in-evidence.ts";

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
  const { source, members: entries = [] } = memberListIn(evidence) ?? {};
  const listed = entries.map(({ id, name, isLearner = false, peerUrls: [url] }): Peer => {
    const known = name || nameInSettings(evidence, url) || url?.replace(/^\w+:\/\//, "") || (id ?? "");
    const unclaimed = evidence.members.filter((member) => !entries.some((entry) => entry.id === (member.id ?? "")));
    // Members that were found have the names of their entries, also when they have lost their data.
    const mayHaveName = (member: MemberEvidence): boolean => member.id === undefined || hasRepairs(evidence.access);
    const seen =
      evidence.members.find((member) => id !== undefined && member.id === id) ??
      unclaimed.find((member) => member.name === `${known}@${placeOf(url)?.host}`) ??
      unclaimed.find((member) => member.name === known && mayHaveName(member)) ??
      unclaimed.find((member) => isAt(member, url));
    return {
      name: seen?.name ?? known,
      id: id ?? seen?.id,
      url: url ?? (seen && urlOf(seen)),
      isLearner,
      seen: seen ?? { name: known },
    };
  });
  if (source === "answer" || (source === "data" && evidence.access.canRepair === true)) return listed;
  const others = evidence.members.filter((member) => !listed.some(({ seen }) => seen === member));
  // Without a cluster file, an endpoint that gives no answer may lead to any member, or to none.
  const isMember = ({ id, log, host }: MemberEvidence): boolean =>
    evidence.access.kind === "cluster-file" || (id ?? log ?? host) !== undefined;
  return [...listed, ...others.filter((member) => isMember(member) && !isOnlyInSettings(evidence, member)).map(peerOf)];
}

/** An empty bootstrap lists everyone in the settings, also members that the real cluster had removed before its backup. */
export function isOnlyInSettings(evidence: ClusterEvidence, { name, id, log, host }: MemberEvidence): boolean {
  const list = memberListIn(evidence);
  if (list?.source !== "backup" || list.members.some((entry) => entry.name === name)) return false;
  return (log ?? host) === undefined && evidence.listed?.find((entry) => entry.id === id)?.clientUrls.length === 0;
}

const urlOf = ({ settings }: MemberEvidence): string | undefined =>
  settings?.["initial-advertise-peer-urls"]?.split(",")[0];

/** A member whose settings have no peer URL is on the host that it tells its clients. */
function isAt(member: MemberEvidence, url: string | undefined): boolean {
  if (url === undefined || urlOf(member) === url) return url !== undefined;
  const host = placeOf(member.settings?.["advertise-client-urls"]?.split(",")[0])?.host;
  const isWritten = (urlOf(member) ?? defaultPeerUrl) !== defaultPeerUrl;
  return !isWritten && host !== undefined && !/^(127\.|localhost$|::1$)/.test(host) && host === placeOf(url)?.host;
}

const peerOf = (seen: MemberEvidence): Peer => ({
  name: seen.name,
  id: seen.id,
  url: urlOf(seen),
  isLearner: seen.api?.state === "serving" && seen.api.isLearner,
  seen,
});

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
