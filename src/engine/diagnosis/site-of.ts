/** What the evidence tells a platform. Pure. */
import { wordsOfFlags } from "../../base/errors/advice.ts";
import { platformAt } from "../../platforms/every-platform.ts";
import type { Platform } from "../../platforms/platform.ts";
import type { Origin, Site, SiteMember } from "../../platforms/site.ts";
import type { ClusterEvidence, MemberEvidence } from "./evidence/cluster-evidence.ts";
import { isAbsent, lastingEnd } from "./judges/ending/runs.ts";
import { rosterOf, type Peer } from "./judges/peers/roster.ts";

export function siteOf(evidence: ClusterEvidence): Site {
  const { access, at } = evidence;
  const roster = rosterOf(evidence);
  const unlisted = evidence.members.filter((member) => !roster.some(({ seen }) => seen === member));
  const members = [
    ...roster.map((peer) => siteMember(evidence, withProcessAt(peer, unlisted), peer)),
    ...unlisted.map((member) => siteMember(evidence, member)),
  ];
  return {
    platform: access.platform,
    owner: access.owner,
    access: access.kind,
    canRepair: access.canRepair,
    quorateWords: wordsOfFlags(access.flags),
    vaultWords: wordsOfFlags(access.vaultFlags ?? ""),
    etcdctlWords: access.etcdctlFlags === undefined ? undefined : wordsOfFlags(access.etcdctlFlags),
    kubectlWords: access.kubectlFlags === undefined ? undefined : wordsOfFlags(access.kubectlFlags),
    sudo: access.sudo,
    at,
    issuer: access.issuer,
    isRestoring: evidence.unfinished?.restore !== undefined,
    members: evidence.listed === undefined ? withStoredVoters(members, evidence) : members,
  };
}

export const platformOf = (evidence: ClusterEvidence): Platform => platformAt(siteOf(evidence));

export const dataDirOf = ({ service, data, settings }: MemberEvidence): string | undefined =>
  service?.folders[0] ?? data?.path ?? settings?.["data-dir"];

/** A process with a listed member's name or peer URL has another ID once it has lost its data, and is still the one to repair. */
function withProcessAt({ seen, url }: Peer, unlisted: readonly MemberEvidence[]): MemberEvidence {
  const process = unlisted.find(
    ({ settings = {} }) =>
      settings["name"] === seen.name || (url !== undefined && settings["initial-advertise-peer-urls"] === url),
  );
  if (dataDirOf(seen) !== undefined || process === undefined) return seen;
  const { settings, configFile, log, data, host } = process;
  return { ...seen, settings, configFile, log, data, host };
}

function siteMember({ listed }: ClusterEvidence, member: MemberEvidence, peer?: Peer): SiteMember {
  const { name, api, settings, version } = member;
  const id = peer?.id ?? member.id;
  const entry = listed?.find((one) => one.id === id);
  const stored = member.data?.files?.voters.find((one) => one.id === member.id);
  const loggedFile = settings?.["config-file"] || undefined;
  const isOfCluster = listed === undefined || listed.some((one) => one.id === member.id);
  return {
    name,
    etcdName: entry?.name || settings?.["name"] || stored?.name || undefined,
    id,
    version,
    isListed: listed === undefined ? undefined : entry !== undefined,
    isLearner: peer?.isLearner,
    hasEnded: isAbsent(member) || lastingEnd(member) !== undefined,
    peerUrls: entry?.peerUrls ?? settings?.["initial-advertise-peer-urls"]?.split(",") ?? stored?.peerUrls,
    clientUrl: api?.url || undefined,
    isSilent: api?.state === "silent",
    servingUrl: api?.state === "serving" && api.leaderId !== undefined && isOfCluster ? api.url : undefined,
    dataDir: dataDirOf(member),
    unsafeData: member.unsafeData,
    settings,
    configFile: loggedFile === undefined ? member.configFile : { path: loggedFile },
    origin: originOf(member),
  };
}

function originOf({ log, host, service, origin }: MemberEvidence): Origin {
  const reached = host?.state === "reached" ? host : undefined;
  const { unit, kind, user } = reached?.supervisor ?? {};
  return {
    ...log?.origin,
    ...origin,
    user: origin?.user ?? user,
    wrappers: [...(log?.origin?.wrappers ?? []), ...(origin?.wrappers ?? []), ...(kind === undefined ? [] : [kind])],
    unit: unit ?? origin?.unit ?? log?.origin?.unit,
    controlGroup: reached?.limits?.controlGroup,
    showCommand: service?.showCommand,
  };
}

/** Where no member answers, a data directory has the member list. */
function withStoredVoters(members: readonly SiteMember[], evidence: ClusterEvidence): readonly SiteMember[] {
  const voters = evidence.members.map(({ data }) => data?.files?.voters ?? []).find(({ length }) => length > 0) ?? [];
  const listed = voters.map(({ id, name, peerUrls }): SiteMember => {
    const known = members.find((member) => member.id === id);
    return { name: name || id, ...known, id, etcdName: name || undefined, peerUrls, isListed: true };
  });
  return [...listed, ...members.filter((member) => !listed.some(({ id }) => id === member.id))];
}
