/** Surveys all members that can be reached, and compares their data. */
import { join } from "node:path";
import { everyone } from "../../cluster-file/spec.ts";
import { inWorkFolder } from "../../base/files/work-folder.ts";
import { isOfOtherHistory, type Damage } from "../copies/copy.ts";
import { sidesAmong, type Fork } from "../copies/forks.ts";
import { walOf } from "../copies/history.ts";
import { judgeCopies } from "../copies/judge-copies.ts";
import { commitOf, lower } from "../copies/rank.ts";
import { judgeHashes, type MemberHash } from "../observe/hashes.ts";
import { endpointsIn, highest } from "../observe/observation.ts";
import { compareRevisions, doRevisionsDiffer, type MemberRevision } from "../observe/revisions.ts";
import type { World } from "../../world/world.ts";
import { givenUpDamage, sideGivenUp } from "./forks.ts";
import { withLiveLogs } from "./live-logs.ts";
import { readSurvivor } from "./read-survivor.ts";
import { versionOf, type Situation } from "./situation.ts";
import type { OpenSurvivor, Survivor } from "./survivor.ts";

export interface Surveyed {
  readonly survivors: readonly Survivor[];
  /** Their data differs, and no majority shows which is right. */
  readonly split: boolean;
  /** One has gone on alone, and the operator has yet to choose. */
  readonly fork?: Fork;
}

/**
 * @param replaced members whose data is to be replaced, even if they run
 * @throws QuorateError E_HOST_*, E_SNAPSHOT
 */
export const surveySurvivors = (
  situation: Situation,
  world: World,
  replaced: readonly string[] = [],
): Promise<Surveyed> =>
  inWorkFolder(async (folder) => {
    const { members } = situation.facts;
    const there = everyone(situation.spec).filter(
      ({ name }) => members[name]?.reachable === "yes" || members[name]?.serving === "yes",
    );
    const read = await Promise.all(
      there.map((member, index) => readSurvivor(situation, world, member, join(folder, String(index)))),
    );
    const found = await withSidesCompared(situation, await withHistory(situation, world, read, replaced));
    const { fork } = judgeCopies(found);
    const givenUp = fork === undefined ? [] : sideGivenUp(situation, fork)?.map(({ name }) => name);
    if (givenUp === undefined) return { survivors: found, split: false, fork };
    const chosen = found.map((one) => (givenUp.includes(one.name) ? { ...one, damage: givenUpDamage } : one));
    const { survivors, split, differ } = await compare(situation, chosen, await revisionsOf(situation, world, chosen));
    // The WALs show which members of the majority only have a copy of another's database.
    return { survivors: differ ? await withLiveLogs(situation, world, survivors, () => true) : survivors, split };
  });

/** Adds the WALs of the leaders, from where the copies end that may be replaced. */
async function withHistory(
  situation: Situation,
  world: World,
  read: readonly OpenSurvivor[],
  replaced: readonly string[],
): Promise<readonly OpenSurvivor[]> {
  const isDoubted = ({ name }: Survivor): boolean =>
    replaced.includes(name) || situation.facts.members[name]?.listed === "absent";
  // First, so that a leader's WAL reaches at least as far.
  const all = await withLiveLogs(situation, world, read, isDoubted);
  const apart = all.filter((one) => walOf(one) !== undefined || (isDoubted(one) && one.id !== undefined));
  if (apart.length === 0) return all;
  const hasLeader = all.some((one) => one.leads === true && situation.facts.members[one.name]?.reachable === "yes");
  const isWanted = ({ leads, store }: Survivor): boolean => (hasLeader ? leads === true : store?.source === "api");
  return withLiveLogs(situation, world, all, isWanted, apart.map(commitOf).reduce(lower));
}

/** One pair at a time: a database that lags would lower the revision to one from before the fork. */
async function withSidesCompared(situation: Situation, all: readonly OpenSurvivor[]): Promise<readonly OpenSurvivor[]> {
  const { alone: [alone] = [], others = [] } = sidesAmong(all) ?? {};
  if (alone === undefined) return all;
  const compared = await Promise.all(others.map((other) => compare(situation, [alone, other])));
  const differsFrom = others.filter((_, index) => compared[index]?.differ).map(({ name }) => name);
  return all.map((one) => (one === alone ? { ...one, differsFrom } : one));
}

/** A member may lack the last revision for good, which no hash shows. */
async function revisionsOf(
  { spec, observation }: Situation,
  world: World,
  all: readonly Survivor[],
): Promise<MemberRevision[]> {
  if (all.filter(({ store }) => store !== undefined).length < 2) return [];
  const serving = all.filter((one) => one.store?.source === "api" && !isOfOtherHistory(one)).map(({ name }) => name);
  const members = endpointsIn(spec, observation).members.filter(({ name }) => serving.includes(name));
  return compareRevisions(members, world.cluster);
}

async function compare(
  situation: Situation,
  found: readonly OpenSurvivor[],
  revisions: readonly MemberRevision[] = [],
): Promise<{ survivors: OpenSurvivor[]; split: boolean; differ: boolean }> {
  const current = found.filter((one) => one.store !== undefined && !isOfOtherHistory(one) && !one.mending);
  const earlier = current.filter((one) => current.some((other) => isOfEarlierCluster(one, other)));
  const compared = current.length > 1 ? current.filter((one) => !earlier.includes(one)) : [];
  const [revision = 0n] = compared.flatMap(({ store }) => store?.revision ?? []).sort((a, b) => Number(a - b));
  const hashes = await Promise.all(compared.map((one) => hashOf(situation, one, revision)));
  const withOwn = hashes.flat().map((one) => ({ ...one, own: revisions.find(({ name }) => name === one.name) }));
  const { odd, verdict } = judgeHashes(revision, withOwn);
  const detail = doRevisionsDiffer(revisions)
    ? "it has another revision after the same entries"
    : `its hash at revision ${revision} differs`;
  const damage: Damage = { kind: "differing-data", detail };
  const outdated: Damage = { kind: "differing-data", detail: "its database is not the one that its log has made" };
  const survivors = found.map((one) => {
    if (earlier.includes(one)) return { ...one, damage: outdated };
    return odd.includes(one.name) ? { ...one, damage } : one;
  });
  return { survivors, split: verdict === "differ" && odd.length === 0, differ: verdict === "differ" };
}

/** Within one cluster, a later entry never has an earlier revision. A database from before a restore can. */
const isOfEarlierCluster = ({ store, damage }: Survivor, { store: other }: Survivor): boolean =>
  damage !== undefined &&
  store !== undefined &&
  other !== undefined &&
  store.consistentIndex > other.consistentIndex &&
  store.revision < other.revision;

async function hashOf(
  situation: Situation,
  { name, id, store }: OpenSurvivor,
  revision: bigint,
): Promise<MemberHash[]> {
  const found = (store?.revision === revision ? store.hash : undefined) ?? (await store?.hashAt(revision));
  if (found === undefined) return [];
  const [version, compactRevision] = [versionOf(situation, name), highest([found.compactRevision])];
  return [{ name, url: "", memberId: id, version, hash: found.hash, compactRevision, why: undefined }];
}
