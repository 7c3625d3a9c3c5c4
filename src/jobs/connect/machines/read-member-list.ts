/** Reads the sources of the member list for members that were found, and no more of them than the choice needs. */
import { ifEtcdFails, isProxyListing, type Cluster } from "../../../adapters/etcd/cluster.ts";
import type { MemberAddresses } from "../../../cluster-file/machines.ts";
import type { MemberEntry, MemberList } from "../../../cluster-file/member-list.ts";
import { chooseMemberList } from "../../../engine/members/choose-list.ts";
import { listInAnswer } from "../../../engine/members/of-answer.ts";
import { othersIn } from "./other-members.ts";

export interface ListSources {
  readonly placed: readonly [MemberAddresses, ...MemberAddresses[]];
  /** The lists that cost nothing to read: that of the last repair, and those in the members' settings. */
  readonly earlier: readonly MemberList[];
  /** Reads the list of the last backup, and those in the data of these members, which do not answer. */
  readonly readStored?: ((members: readonly string[]) => Promise<readonly MemberList[]>) | undefined;
  /** Whether this machine can ask a member that was not found. By default it can. */
  readonly canDial?: ((entry: MemberEntry) => boolean) | undefined;
}

const deadlineMs = 2_000;

export async function readMemberList(cluster: Cluster, sources: ListSources): Promise<MemberList | undefined> {
  const { placed, earlier, readStored, canDial = () => true } = sources;
  const own = (await Promise.all(placed.map((member) => answerOf(cluster, member)))).flat();
  const first = chooseMemberList(own);
  if (first !== undefined && isBeyondDoubt(first)) return first;
  const silent = placed.map(({ name }) => name).filter((name) => !own.some(({ of }) => of === name));
  const known = [...own, ...((await readStored?.(silent)) ?? []), ...earlier];
  const entries = [chooseMemberList(known) ?? [], known].flat().flatMap(({ members }) => members);
  const asking = othersIn(entries.filter(canDial), placed).map(async (other) =>
    (await answerOf(cluster, other)).filter((answer) => isFrom(answer, other)),
  );
  return chooseMemberList([...(await Promise.all(asking)).flat(), ...known]);
}

/** A member that is alone, or has no key, may have bootstrapped an empty cluster. */
const isBeyondDoubt = ({ members, revision }: MemberList): boolean => members.length > 1 && revision !== 1;

/** Another etcd may have the address of an earlier member by now. */
const isFrom = ({ members, memberId }: MemberList, { peerUrl }: MemberAddresses): boolean =>
  members.some(({ id, peerUrls }) => id === memberId && peerUrls.includes(peerUrl));

async function answerOf(cluster: Cluster, { name, clientUrl }: MemberAddresses): Promise<MemberList[]> {
  const member = cluster.member(clientUrl);
  const asking = Promise.all([member.status(deadlineMs), member.memberList(deadlineMs)]);
  const [status, listing] = (await asking.catch(ifEtcdFails(undefined))) ?? [];
  if (status === undefined || listing === undefined || isProxyListing(listing)) return [];
  return [listInAnswer(name, status, listing)];
}
