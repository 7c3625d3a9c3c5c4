/** Checks that the source of a backup has the same data as a majority of the cluster's voters. */
import { currentHash } from "../../data/backup/fingerprint.ts";
import type { Majority } from "../../data/backup/majority.ts";
import {
  deadline,
  NoSoundSource,
  patientDeadline,
  reaches,
  type PassedOver,
  type Source,
} from "../../data/backup/source.ts";
import { asEtcdError, EtcdError, type KvHash } from "../../adapters/etcd/cluster.ts";
import { judgeHashes, type HashComparison, type MemberHash } from "../../engine/observe/hashes.ts";
import type { Clock } from "../../base/time/clock.ts";
import { within } from "../../base/time/within.ts";

export interface Agreement {
  /** The members of the majority that has the same data. */
  readonly agreeing: readonly Source[];
  /** The other members that serve. */
  readonly passedOver: readonly PassedOver[];
}

/** Members apply a compaction at slightly different times, and their hashes are not comparable meanwhile. */
const attempts = 4;
const pauseMs = 300;
/** How long the others may take once a majority agrees. A member whose disk hangs must not hold back the backup. */
const graceMs = 30_000;

/**
 * @param known the source's hash at the majority's revision, which the backup needs anyway
 * @throws NoSoundSource E_HASH_SPLIT when no majority has the same data; EtcdError
 */
export async function compareSources(
  majority: Majority,
  known: { readonly source: Source; readonly hash: Promise<KvHash> },
  clock: Pick<Clock, "sleep">,
): Promise<Agreement> {
  const first = (one: Source): Promise<KvHash> =>
    one === known.source ? known.hash : currentHash(one.member, majority.revision);
  let compared = await compareAt(majority, majority.revision, first);
  for (let attempt = 1; attempt < attempts && isOpen(compared, known.source); attempt += 1) {
    await clock.sleep(pauseMs);
    const { revision } = await known.source.member.status(patientDeadline);
    compared = await compareAt(majority, revision, async (one) => {
      await one.member.proveQuorum(deadline);
      return currentHash(one.member, revision);
    });
  }
  const agreeing = majority.serving.filter(({ name }) => compared.agreeing.includes(name));
  const passedOver = compared.members
    .filter(({ name }) => name !== "" && !compared.agreeing.includes(name))
    .map((one) => explain(one, compared));
  if (compared.majority) return { agreeing, passedOver };
  const why = `no ${majority.quorum} of the ${majority.voters} voters are shown to have the same data`;
  throw new NoSoundSource("E_HASH_SPLIT", why, [...majority.passedOver, ...passedOver]);
}

/**
 * A snapshot can end after the revision that was compared. A member that has more than the others is found out here.
 * @returns whether a majority has reached this revision
 */
export async function hasMajorityReached(
  { quorum, revision: compared }: Majority,
  { agreeing }: Agreement,
  revision: bigint,
): Promise<boolean> {
  if (revision <= compared) return true;
  let answers = await Promise.all(agreeing.map((one) => reaches(one, revision).catch(asEtcdError)));
  // The snapshot is in the vault by now, and a missed answer is no reason to copy it again.
  if (answers.filter((answer) => answer === true).length < quorum)
    answers = await Promise.all(
      agreeing.map(async (one, index) =>
        answers[index] instanceof EtcdError
          ? reaches(one, revision, patientDeadline).catch(asEtcdError)
          : answers[index] === true,
      ),
    );
  if (answers.filter((answer) => answer !== false).length < quorum) return false;
  if (answers.filter((answer) => answer === true).length >= quorum) return true;
  throw answers.find((answer) => answer instanceof EtcdError);
}

/** Whether asking again could show more about the source. */
const isOpen = ({ agreeing, odd, members }: HashComparison, { name }: Source): boolean =>
  !agreeing.includes(name) && !odd.includes(name) && members.some(({ why }) => why !== undefined);

async function compareAt(
  { serving, voters, quorum }: Majority,
  revision: bigint,
  hash: (one: Source) => Promise<KvHash>,
): Promise<HashComparison> {
  const hashes = serving.map(async (one): Promise<MemberHash> => {
    const answer = await hash(one).catch(asEtcdError);
    const member = { ...unasked, name: one.name, version: one.status.version };
    return answer instanceof EtcdError ? { ...member, why: answer.message } : { ...member, ...answer };
  });
  await majorityOrAll(hashes, quorum);
  const inTime = hashes.map((answer, index) =>
    within(graceMs, answer, { ...unasked, name: serving[index]?.name ?? "", why: "its hash did not arrive in time" }),
  );
  // Voters that do not serve count for the size of a majority.
  const others = Array.from({ length: Math.max(0, voters - serving.length) }, () => unasked);
  return judgeHashes(revision, [...(await Promise.all(inTime)), ...others]);
}

/** Resolves once a majority has the same hash, or all have answered. */
function majorityOrAll(answers: readonly Promise<MemberHash>[], quorum: number): Promise<unknown> {
  const arrived: number[] = [];
  return new Promise((resolve, reject) => {
    const counted = answers.map(async (answer) => {
      const { hash } = await answer;
      if (hash !== undefined) arrived.push(hash);
      if (arrived.filter((other) => other === hash).length >= quorum) resolve(undefined);
    });
    Promise.all(counted).then(resolve, reject);
  });
}

const unasked: MemberHash = {
  name: "",
  url: "",
  memberId: undefined,
  version: undefined,
  hash: undefined,
  compactRevision: undefined,
  why: undefined,
};

function explain({ name: member, hash, why }: MemberHash, { revision, agreeing, odd }: HashComparison): PassedOver {
  if (odd.includes(member)) {
    const message = `has other data than ${agreeing.join(" and ")} at revision ${revision}`;
    return { member, reason: "differs", message };
  }
  const message = why === undefined ? `has the hash ${hash} at revision ${revision}` : `was not compared: ${why}`;
  return { member, reason: "not-compared", message };
}
