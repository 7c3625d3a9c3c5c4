/** Whether the members are still the same, and have the same data. */
import { hashAt, ifEtcdFails, type KvHash, type MemberStatus } from "../../adapters/etcd/cluster.ts";
import { compareHashes, hashDeadline } from "../../engine/observe/hashes.ts";
import { whyOtherMembers, type AskedMember, type SetObservation, type SetSite } from "./observe-set.ts";

export type DataVerdict =
  /** `text` says what was compared. */
  | { readonly verdict: "same"; readonly text: string }
  /** open: it may be possible to tell later. */
  | { readonly verdict: "differs" | "open"; readonly text: string };

/** A member, right before its pod is replaced. */
export interface Earlier {
  readonly pod: string;
  readonly status: MemberStatus;
  /** Only of a single member, which has no other to be compared with. */
  readonly hash: KvHash | undefined;
}

export async function readEarlier(site: SetSite, { name, url, status }: AskedMember): Promise<Earlier | undefined> {
  if (status === undefined) return undefined;
  const isAlone = site.connection.members.length === 1;
  return { pod: name, status, hash: isAlone ? await hashOf(site, url, status.revision) : undefined };
}

const hashOf = ({ world }: SetSite, url: string, revision: bigint): Promise<KvHash | undefined> =>
  hashAt(world.cluster.member(url), revision, hashDeadline).catch(ifEtcdFails(undefined));

/** @param seen in which every member serves */
export async function compareData(
  site: SetSite,
  seen: SetObservation,
  earlier: Earlier | undefined,
): Promise<DataVerdict> {
  const whyNot = await whyOtherMembers(site, seen);
  if (whyNot !== undefined) return { verdict: "open", text: whyNot };
  const now = seen.members.find(({ name }) => name === earlier?.pod);
  if (earlier !== undefined && now?.status !== undefined) {
    const { memberId, revision } = earlier.status;
    if (now.status.memberId !== memberId) return { verdict: "differs", text: `${now.name} has another member ID` };
    if (now.status.revision < revision)
      return { verdict: "open", text: `${now.name} has not reached its former revision ${revision}` };
    if (seen.members.length === 1) return compareWithItself(site, now, earlier);
  }
  if (seen.members.length === 1) return { verdict: "same", text: "the single member serves" };
  const { verdict, revision, members } = await compareHashes(site.connection, site.world.cluster, site.world.clock);
  if (verdict === "equal") return { verdict: "same", text: `all members have the same hash at revision ${revision}` };
  if (verdict === "differ") return { verdict: "differs", text: `the members' hashes differ at revision ${revision}` };
  const areHashed = members.every(({ hash, own }) => hash !== undefined && own?.isBehind !== true);
  const isCompacted = members.some(({ compactRevision = 0n }) => compactRevision > 0n);
  const areMixed = new Set(members.map(({ version }) => version)).size > 1;
  if (areHashed && areMixed && isCompacted)
    return { verdict: "same", text: "hashes not comparable yet: two versions may hash compacted data differently" };
  return { verdict: "open", text: members.flatMap(({ name, why }) => (why ? `${name}: ${why}` : [])).join("; ") };
}

async function compareWithItself(site: SetSite, now: AskedMember, { status, hash }: Earlier): Promise<DataVerdict> {
  const { revision, version } = status;
  const again = await hashOf(site, now.url, revision);
  if (hash !== undefined && hash.hash === again?.hash)
    return { verdict: "same", text: `${now.name} has the same hash as before at revision ${revision}` };
  const isAlike = hash !== undefined && hash.compactRevision === again?.compactRevision;
  if (isAlike && (version === now.status?.version || hash.compactRevision <= 0n))
    return { verdict: "differs", text: `${now.name} has another hash than before at revision ${revision}` };
  return { verdict: "same", text: `${now.name} has reached revision ${revision}; its hashes were not comparable` };
}
