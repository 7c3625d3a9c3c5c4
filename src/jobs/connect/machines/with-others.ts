/** Completes the members that were found in containers from the member list: their peer URLs, and the other members. */
import { addressIn } from "../../../cluster-file/any-address.ts";
import type { Connection } from "../../../cluster-file/connection.ts";
import { initialPeerUrl } from "../../../cluster-file/flags/listed-peer-url.ts";
import type { MemberAddresses } from "../../../cluster-file/machines.ts";
import type { MemberEntry, MemberList } from "../../../cluster-file/member-list.ts";
import { addressesOf } from "../../../cluster-file/workload-spec.ts";
import type { Workload, WorkloadMember } from "../../../cluster-file/workload.ts";
import { chooseMemberList } from "../../../engine/members/choose-list.ts";
import { listInLastBackup } from "./last-backup.ts";
import { othersIn } from "./other-members.ts";
import { peerUrlOf } from "./peer-url.ts";
import { readMemberList } from "./read-member-list.ts";
import { openBackups } from "../../../world/open-backups.ts";
import { openClusterApi } from "../../../world/open.ts";
import { earlierLists } from "./records.ts";

/** No member is asked where the definitions have every peer URL, and no earlier list names a member that is missing. */
export async function withOthers(connection: Connection): Promise<Connection> {
  const { workload, records } = connection;
  const [first, ...rest] = workload?.members ?? [];
  if (workload === undefined || first === undefined || records === undefined) return connection;
  const placed = [addressesOf(first), ...rest.map(addressesOf)] as const;
  const initialClusters = workload.members.map(({ settings }) => settings["initial-cluster"]);
  const earlier = [...(await savedLists(connection, workload)), ...(await earlierLists(records, initialClusters))];
  // The network of a Swarm spans its nodes, so any name may be that of a task elsewhere.
  const isElsewhere = (entry: MemberEntry): boolean =>
    first.place.kind === "engine" && (first.place.task !== undefined || isOutsideOfEngine(entry));
  const missingIn = ({ members }: MemberList): MemberAddresses[] => othersIn(members.filter(isElsewhere), placed);
  if (workload.members.every(hasWrittenPeerUrl) && earlier.flatMap(missingIn).length === 0)
    return { ...connection, memberList: chooseMemberList(earlier) };
  const api = await openClusterApi(connection);
  const reading = readMemberList(api.cluster, { placed, earlier, canDial: isElsewhere });
  const memberList = await reading.finally(() => api.close());
  if (memberList === undefined) return connection;
  const others = missingIn(memberList);
  const members = workload.members.map((member) => withListedPeerUrl(member, [memberList, ...earlier]));
  const endpoints = others.map(({ name, clientUrl: url }) => ({ name, client: { url } }));
  return {
    ...connection,
    workload: { ...workload, members },
    others,
    memberList,
    members: [...connection.members, ...endpoints],
  };
}

/** Earlier lists count too, since a repair that was interrupted may have taken members off the present one. */
export async function areListedTogether(connection: Connection & { readonly workload: Workload }): Promise<boolean> {
  const { workload, records } = connection;
  const hasAll = (list: MemberList | undefined): boolean =>
    workload.members.every(({ name }) => list?.members.some((entry) => entry.name === name));
  const recorded = records === undefined ? [] : await earlierLists(records, []);
  if ([...recorded, ...(await savedLists(connection, workload))].some(hasAll)) return true;
  return hasAll((await withOthers(connection)).memberList);
}

async function savedLists(connection: Connection, { env }: Workload): Promise<MemberList[]> {
  const backups = openBackups({ env: env() }, connection);
  return listInLastBackup(connection, backups).finally(() => backups.close());
}

/** A name without a dot is a container's, which means nothing on this machine. */
const isOutsideOfEngine = ({ peerUrls: [url = ""] }: MemberEntry): boolean =>
  URL.canParse(url) && /[.:]/.test(addressIn(url).host);

const hasWrittenPeerUrl = ({ settings }: WorkloadMember): boolean =>
  (settings["initial-advertise-peer-urls"] ?? initialPeerUrl(settings["name"], settings["initial-cluster"])) !==
  undefined;

/** Until here, such a member has a peer URL that is guessed from its container's name. */
function withListedPeerUrl(member: WorkloadMember, lists: readonly MemberList[]): WorkloadMember {
  if (hasWrittenPeerUrl(member)) return member;
  const { name, settings, peer } = member;
  const { peerUrl } = peerUrlOf({ name, id: undefined, written: undefined, settings, addresses: [] }, lists);
  const isAloneAtDefault = lists[0]?.members.every(({ peerUrls }) => peerUrls.includes(peer.urls[0])) === true;
  return peerUrl === undefined || isAloneAtDefault ? member : { ...member, peer: { ...peer, urls: [peerUrl] } };
}
