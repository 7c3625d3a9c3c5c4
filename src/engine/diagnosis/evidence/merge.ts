/** Joins what several sources show of the same members. Pure. */
import { isSuccessorOf } from "../../../cluster-file/replaced-member.ts";
import type { ServedEvidence } from "./api-evidence.ts";
import type { ClusterEvidence, MemberEvidence, SourceReport } from "./cluster-evidence.ts";

/** What one kind of source has given. */
export interface Collected {
  readonly members: readonly MemberEvidence[];
  readonly sources: readonly SourceReport[];
}

/**
 * A member is recognised by its ID, its name or its client URL, in this order. What the evidence has already wins,
 * except for a log, a data directory and a host.
 */
export function withCollected(evidence: ClusterEvidence, collected: Collected): ClusterEvidence {
  let joined: ClusterEvidence = { ...evidence, sources: [...evidence.sources, ...collected.sources] };
  const onlyOne = evidence.members.length === 1 && collected.members.length === 1 ? evidence.members[0] : undefined;
  for (const added of collected.members) {
    const isOnlyOne = onlyOne !== undefined && (onlyOne.id === undefined || added.id === undefined);
    // Members that their source has told apart, such as one before and after a rebuild, stay apart.
    const untouched = joined.members.filter((member) => evidence.members.includes(member));
    const known = sameAs(added, untouched, evidence.listed) ?? (isOnlyOne ? onlyOne : undefined);
    joined = known === undefined ? withNew(joined, added) : withMerged(joined, known, added);
  }
  return joined.members.reduce(withNameFromFlags, joined);
}

/** The member list has no name for one that has never joined. The process at its peer URL has. */
function withNameFromFlags(evidence: ClusterEvidence, member: MemberEvidence): ClusterEvidence {
  const urls = evidence.listed?.find(({ id, name }) => id === member.name && name === "")?.peerUrls ?? [];
  const process = evidence.members.find(({ settings }) =>
    urls.includes(settings?.["initial-advertise-peer-urls"] ?? ""),
  );
  const name = process?.settings?.["name"];
  if (name === undefined || evidence.members.some((one) => one.name === name)) return evidence;
  return withMerged(evidence, member, { name, id: member.id });
}

function sameAs(
  added: MemberEvidence,
  members: readonly MemberEvidence[],
  listed: ClusterEvidence["listed"] = [],
): MemberEvidence | undefined {
  // The listed member of this name is on another host.
  const isSuccessor = added.host !== undefined && members.some(({ name }) => isSuccessorOf(added.name, name));
  if (isSuccessor) return members.find(({ name }) => name === added.name);
  const ownUrls = added.settings?.["initial-advertise-peer-urls"]?.split(",") ?? [];
  // A member that was added has no name in the list until it has started.
  const unstarted = listed.find(({ name, peerUrls }) => name === "" && peerUrls.some((url) => ownUrls.includes(url)));
  const id = added.id ?? (listed.find(({ name }) => name === added.name) ?? unstarted)?.id;
  const byId = members.filter((member) => id !== undefined && member.id === id);
  const hasName = ({ name }: MemberEvidence): boolean => name === added.name;
  // Of a host that does not answer, only its address is known.
  const onHost = members.filter((member) => added.host !== undefined && hostOf(member) === added.name);
  return (
    byId.find(hasName) ??
    byId[0] ??
    members.find(hasName) ??
    endpointOf(added, members) ??
    ownerOf(added, members) ??
    (onHost.length === 1 ? onHost[0] : undefined)
  );
}

/** A directory without a log has no ID. Members on other hosts may have the same path, but those that run are not meant. */
function ownerOf({ data }: MemberEvidence, members: readonly MemberEvidence[]): MemberEvidence | undefined {
  const bare = (path: string | undefined): string | undefined => path?.replace(/\/+$/, "");
  const owners = members.filter(
    ({ settings, api }) =>
      data !== undefined && api?.state !== "serving" && bare(settings?.["data-dir"]) === bare(data.path),
  );
  return owners.length === 1 ? owners[0] : undefined;
}

const hostOf = ({ api }: MemberEvidence): string | undefined =>
  api?.url !== undefined && URL.canParse(api.url) ? new URL(api.url).hostname : undefined;

function endpointOf({ settings = {} }: MemberEvidence, members: readonly MemberEvidence[]): MemberEvidence | undefined {
  const urls = ["advertise-client-urls", "listen-client-urls"].flatMap((flag) => settings[flag]?.split(",") ?? []);
  return members.find((member) => isEndpoint(member) && urls.includes(member.api?.url ?? ""));
}

/** An endpoint that has not answered has no other name than its address. */
const isEndpoint = ({ name, id, api }: MemberEvidence): boolean =>
  id === undefined && api !== undefined && name.includes(":");

const withNew = (evidence: ClusterEvidence, added: MemberEvidence): ClusterEvidence => ({
  ...evidence,
  members: [...evidence.members, { ...added, name: unusedName(added.name, evidence.members) }],
});

function unusedName(name: string, members: readonly MemberEvidence[], count = 1): string {
  const candidate = count === 1 ? name : `${name}-${count}`;
  return members.some((member) => member.name === candidate) ? unusedName(name, members, count + 1) : candidate;
}

function withMerged(evidence: ClusterEvidence, known: MemberEvidence, added: MemberEvidence): ClusterEvidence {
  const isUnnamed = known.name === known.id || (known.api === undefined ? known.id === undefined : isEndpoint(known));
  const isNamed = added.id !== undefined || added.settings !== undefined;
  const others = evidence.members.filter((member) => member !== known);
  const name = isUnnamed && isNamed ? unusedName(added.name, others) : known.name;
  // A member that has never published its client URL is in the member list and among the endpoints.
  const twin = known.api?.state === "serving" ? undefined : endpointOf(added, others);
  const member = { ...merged(known, added), name, ...(twin && { api: twin.api, served: twin.served ?? known.served }) };
  const renamed = (old: string): string => (old === known.name || old === twin?.name ? name : old);
  const { verdict } = evidence;
  return {
    ...evidence,
    members: evidence.members.filter((one) => one !== twin).map((one) => (one === known ? member : one)),
    sources: evidence.sources.map((source) =>
      source.kind === "api" ? { ...source, of: source.of && renamed(source.of) } : source,
    ),
    verdict: verdict && {
      ...verdict,
      members: verdict.members
        .filter((one) => one.name !== twin?.name)
        .map((one) => ({ ...one, name: renamed(one.name) })),
      causes: verdict.causes.map((cause) => ({ ...cause, members: [...new Set(cause.members.map(renamed))] })),
    },
  };
}

function merged(known: MemberEvidence, added: MemberEvidence): MemberEvidence {
  const data = added.data && known.data ? { ...known.data, ...definedIn(added.data) } : (added.data ?? known.data);
  const served = added.served && known.served ? servedOf(known.served, added.served) : (known.served ?? added.served);
  const member: MemberEvidence = {
    ...added,
    ...definedIn(known),
    log: added.log ?? known.log,
    host: added.host ?? known.host,
    data,
    served,
  };
  if (known.hasAllSettings === true || added.settings === undefined) return member;
  const settings = added.hasAllSettings === true ? added.settings : { ...added.settings, ...known.settings };
  return { ...member, settings, hasAllSettings: added.hasAllSettings };
}

/** The files of a host complete what the listeners present, and only they tell which CAs the member trusts. */
const servedOf = (presented: ServedEvidence, installed: ServedEvidence): ServedEvidence => ({
  client: presented.client ?? installed.client,
  peer: presented.peer ?? installed.peer,
  authorities: installed.authorities?.length ? installed.authorities : presented.authorities,
});

const definedIn = (fields: object): object =>
  Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined));
