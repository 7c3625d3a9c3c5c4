/** Which members a cluster has besides those that were found. They have no place, and are asked through their API. */
import { ifEtcdFails, isProxyListing, type Cluster, type ListedMember } from "../../adapters/etcd/cluster.js";
import { addressIn } from "../../cluster-file/any-address.js";
import type { MemberAddresses } from "../../cluster-file/machines.js";
import { dialable, urlsIn, urlText } from "../adopt/urls.js";

export interface Known {
  /** Those that were found. */
  readonly placed: readonly [MemberAddresses, ...MemberAddresses[]];
  /** Lists of earlier days, the newest first: that of the last repair, and those of the members' first starts. */
  readonly earlier: readonly (readonly Entry[])[];
  /** The list in the data of a member that was found. Called only when none of them answers. */
  readonly readList?: (() => Promise<readonly Entry[] | undefined>) | undefined;
}

export type Entry = Pick<ListedMember, "name" | "peerUrls"> & Partial<Pick<ListedMember, "id" | "clientUrls">>;

const deadlineMs = 2_000;
/** More than any cluster has; the lists come from hosts. */
const mostMembers = 16;

/**
 * What members say now wins over the data on a disk, and that over earlier lists. A member that lists only itself may
 * have bootstrapped an empty cluster, so the earlier members are asked then too.
 */
export async function memberListOf(cluster: Cluster, { placed, earlier, readList }: Known): Promise<readonly Entry[]> {
  const own = (await Promise.all(placed.map(({ clientUrl }) => answerAt(cluster, clientUrl)))).filter(isAnswer);
  const together = own.filter(({ members }) => members.length > 1);
  if (together.length > 0) return together.flatMap(({ members }) => members);
  const onDisk = own.length === 0 ? await readList?.() : undefined;
  const lists = onDisk === undefined ? earlier : [onDisk, ...earlier];
  const asking = othersIn(lists.flat(), placed).map(async ({ clientUrl, peerUrl }) => {
    const answer = await answerAt(cluster, clientUrl);
    // Another etcd may have that address by now.
    return answer?.self?.peerUrls.includes(peerUrl) === true ? answer : undefined;
  });
  const answers = [...(await Promise.all(asking)).filter(isAnswer), ...own];
  return answers.length > 0
    ? answers.flatMap(({ members }) => members)
    : (lists.find(({ length }) => length > 0) ?? []);
}

interface Answer {
  readonly members: readonly ListedMember[];
  readonly self: ListedMember | undefined;
}

const isAnswer = (answer: Answer | undefined): answer is Answer => answer !== undefined;

async function answerAt(cluster: Cluster, clientUrl: string): Promise<Answer | undefined> {
  const member = cluster.member(clientUrl);
  const asking = Promise.all([member.status(deadlineMs), member.memberList(deadlineMs)]);
  const [status, listing] = (await asking.catch(ifEtcdFails(undefined))) ?? [];
  if (listing === undefined || isProxyListing(listing)) return undefined;
  return { members: listing.members, self: listing.members.find(({ id }) => id === status?.memberId) };
}

/** Each once. A list without client URLs has them guessed: members usually have the same scheme and port. */
export function othersIn(entries: readonly Entry[], placed: Known["placed"]): MemberAddresses[] {
  const model = placed[0].clientUrl;
  const others: MemberAddresses[] = [];
  for (const { id = "", name, peerUrls, clientUrls = [] } of entries) {
    const isKnown = (one: MemberAddresses): boolean => one.name === name || peerUrls.includes(one.peerUrl);
    const [peer] = dialable(urlsIn(peerUrls.join(",")));
    const safeName = /^\w[\w.-]*$/.test(name) ? name : id;
    if (peer === undefined || safeName === "" || placed.some(isKnown) || others.some(isKnown)) continue;
    const guessed = { scheme: new URL(model).protocol.slice(0, -1), host: peer.host, port: addressIn(model).port };
    const listed = dialable(urlsIn(clientUrls.join(",")));
    // A balancer's URL may be listed too.
    const client = listed.find(({ host }) => host === peer.host) ?? listed[0] ?? guessed;
    others.push({ name: safeName, clientUrl: urlText(client), peerUrl: urlText(peer) });
  }
  return others.slice(0, mostMembers);
}
