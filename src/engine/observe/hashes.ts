/**
 * Checks whether all members have the same data, by the hash of all keys up to one revision. Hashes are comparable only
 * at the same revision and with the same history compacted, so they are requested again until both match. A hash says
 * nothing about later revisions, so the members' own revisions are compared too.
 */
import {
  asEtcdError,
  EtcdError,
  hashAt,
  type Cluster,
  type KvHash,
  type MemberStatus,
} from "../../adapters/etcd/cluster.ts";
import { quorateText } from "../../base/errors/instructions.ts";
import type { Clock } from "../../base/time/clock.ts";
import type { Endpoints } from "./health.ts";
import { quorumOf } from "./quorum.ts";
import { compareRevisions, type MemberRevision } from "./revisions.ts";
import type { Invocation } from "../../base/errors/advised-command.ts";

export interface MemberHash {
  readonly name: string;
  readonly url: string;
  readonly memberId: string | undefined;
  readonly version: string | undefined;
  readonly hash: number | undefined;
  readonly compactRevision: bigint | undefined;
  /** Why there is no hash, or why the hash is not comparable. */
  readonly why: string | undefined;
  /** Its own revision, beside those of the others; absent when they were not compared. */
  readonly own?: Omit<MemberRevision, "name"> | undefined;
}

export interface HashComparison {
  /** Revision up to which the keys were hashed; undefined when no voter returned its status. */
  readonly revision: bigint | undefined;
  readonly members: readonly MemberHash[];
  /** equal: all members have the same data. open: some members could not be compared, and no difference was found. */
  readonly verdict: "equal" | "differ" | "open";
  /** Members whose data is proven to differ from that of a majority of all members; empty without such a majority. */
  readonly odd: readonly string[];
  /** Members of the majority with the same data; empty when there is no such majority. */
  readonly agreeing: readonly string[];
  /** More than half of all members have the same data. */
  readonly majority: boolean;
}

/** Milliseconds between two attempts: members apply a compaction at slightly different times. */
const pause = 300;
const attempts = 10;
const statusDeadline = 3_000;
/** Milliseconds for one member to hash its database: about a second per gigabyte. */
export const hashDeadline = 300_000;

/** Never rejects because of a member: its error is part of the result. @param invocation for advised commands */
export async function compareHashes(
  { members }: Endpoints,
  cluster: Cluster,
  clock: Pick<Clock, "sleep">,
  invocation: Invocation = {},
): Promise<HashComparison> {
  for (let attempt = 1; ; attempt += 1) {
    const asked = await Promise.all(members.map((member) => askStatus(member, cluster)));
    const revision = lowest(asked);
    const hashes = await Promise.all(asked.map((one) => askHash(one, revision, cluster)));
    if (areComparable(hashes) || attempt === attempts) {
      const answering = members.filter((_, index) => !(asked[index]?.status instanceof EtcdError));
      const revisions = await compareRevisions(answering, cluster, () => clock.sleep(pause));
      const compared = hashes.map((one) => ({ ...plain(one), own: revisions.find(({ name }) => name === one.name) }));
      return judgeHashes(revision, compared, invocation);
    }
    await clock.sleep(pause);
  }
}

interface Asked {
  readonly name: string;
  readonly url: string;
  readonly status: MemberStatus | EtcdError;
}

async function askStatus({ name, client: { url } }: Endpoints["members"][number], cluster: Cluster): Promise<Asked> {
  return { name, url, status: await cluster.member(url).status(statusDeadline).catch(asEtcdError) };
}

/** The lowest revision of the voters, which every voter has. */
function lowest(asked: readonly Asked[]): bigint | undefined {
  const revisions = asked.flatMap(({ status }) =>
    status instanceof EtcdError || status.isLearner ? [] : [status.revision],
  );
  return revisions.reduce<bigint | undefined>(
    (least, one) => (least === undefined || one < least ? one : least),
    undefined,
  );
}

type Answer = Omit<MemberHash, "hash" | "compactRevision"> & { readonly answer: KvHash | EtcdError | undefined };

async function askHash({ name, url, status }: Asked, revision: bigint | undefined, cluster: Cluster): Promise<Answer> {
  const base = { name, url, memberId: undefined, version: undefined };
  if (status instanceof EtcdError) return { ...base, why: status.message, answer: undefined };
  const known = { ...base, memberId: status.memberId, version: status.version };
  if (status.isLearner) return { ...known, why: "learners are not compared", answer: undefined };
  const answer = await hashAt(cluster.member(url), revision ?? 0n, hashDeadline).catch(asEtcdError);
  return { ...known, why: answer instanceof EtcdError ? answer.message : undefined, answer };
}

/** False when a member has compacted the requested revision, or more history than another member. */
function areComparable(answers: readonly Answer[]): boolean {
  const hashes = answers.flatMap(({ answer }) => (answer === undefined || answer instanceof EtcdError ? [] : [answer]));
  const compacted = answers.some(({ why }) => why?.includes("has been compacted") === true);
  return !compacted && new Set(hashes.map(({ compactRevision }) => compactRevision)).size <= 1;
}

function plain({ answer, ...rest }: Answer): MemberHash {
  if (answer === undefined || answer instanceof EtcdError)
    return { ...rest, hash: undefined, compactRevision: undefined };
  return { ...rest, hash: answer.hash, compactRevision: answer.compactRevision };
}

/**
 * Pure. Members with the same hash have the same data. Different hashes prove different data only when both members
 * have compacted the same history and run the same version of etcd: what remains after a compaction differs between
 * versions, even between patch releases (etcd-io/etcd#18474).
 */
export function judgeHashes(
  revision: bigint | undefined,
  members: readonly MemberHash[],
  invocation: Invocation = {},
): HashComparison {
  const hashed = members.filter(({ hash }) => hash !== undefined);
  const alike = (one: MemberHash): readonly MemberHash[] =>
    hashed.filter((other) => other.hash === one.hash && !differInRevision(one, other));
  const right = hashed.map(alike).find((group) => group.length >= quorumOf(members.length)) ?? [];
  const odd = hashed.filter((one) => right.some((other) => areProvenDifferent(one, other)));
  const different = hashed.some((one) => hashed.some((other) => areProvenDifferent(one, other)));
  const isAsFirst = ({ hash, own }: MemberHash): boolean =>
    hash !== undefined && hash === members[0]?.hash && own?.isBehind !== true;
  const equal = members.length > 0 && members.every(isAsFirst);
  return {
    revision,
    members: members.map((one) => withReason(one, right.length > 0 ? right : hashed, invocation)),
    verdict: different ? "differ" : equal ? "equal" : "open",
    odd: odd.map(({ name }) => name),
    agreeing: right.map(({ name }) => name),
    majority: right.length > 0,
  };
}

const areProvenDifferent = (a: MemberHash, b: MemberHash): boolean =>
  differInRevision(a, b) || (a.hash !== b.hash && a.compactRevision === b.compactRevision && a.version === b.version);

const differInRevision = (a: MemberHash, b: MemberHash): boolean =>
  a.own?.lacks.includes(b.name) === true || b.own?.lacks.includes(a.name) === true;

/** @param others members of the majority; all members with a hash when there is no majority */
function withReason(member: MemberHash, others: readonly MemberHash[], invocation: Invocation): MemberHash {
  const other = others.find(({ hash }) => hash !== member.hash);
  if (other === undefined && member.hash !== undefined && member.own?.isBehind === true)
    return { ...member, why: `not compared in full: it has only reached revision ${member.own.revision}` };
  if (member.hash === undefined || other === undefined || others.some((one) => areProvenDifferent(member, one)))
    return member;
  const why =
    member.version === other.version
      ? `compacted at revision ${member.compactRevision}, ${other.name} at ${other.compactRevision}; write a key, run ${quorateText(invocation, "compact", "--keep", "0")}, and check again`
      : `it runs etcd ${member.version}, ${other.name} ${other.version}, and versions may hash the same data differently; check again when all run one version`;
  return { ...member, why: `not comparable: ${why}` };
}
