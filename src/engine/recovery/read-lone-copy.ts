/**
 * Reads the only copy that is left of a cluster without a quorum. No other log is compared with its WAL, and a recovery
 * begins a new one. So the older segments, which can be as large as the database, are read only where they decide
 * something.
 */
import { snapshotName, snapshotsAmong } from "../../adapters/etcd/wal/raft-snapshot.ts";
import { signsOfV2Writes } from "../../adapters/etcd/wal/requests.ts";
import { compareVersions } from "../../base/versions/versions.ts";
import { everyone, type Spec } from "../../cluster-file/spec.ts";
import type { MemberFiles } from "../../data/salvage/member-files.ts";
import { reachableHost } from "../observe/observation.ts";
import { readFiles, type FilesRead, type Reading } from "./read-files.ts";
import type { Situation } from "./situation.ts";
import { storeInOutline } from "./read-store.ts";
import type { OpenStore, Survivor } from "./survivor.ts";
import type { ListedMember } from "../../adapters/etcd/cluster.ts";
import { beginsWithCluster } from "../copies/copy.ts";

/** Every other member has an empty directory, or is out of reach and does not answer. */
export function isLoneCopy({ spec, facts, observation, options }: Situation, name: string): boolean {
  const mayHaveData = (other: string): boolean => {
    if (facts.members[other]?.serving === "yes") return true;
    const kind = reachableHost(observation, other)?.data.kind ?? "absent";
    return kind !== "absent" && kind !== "empty" && options.replaceData?.includes(other) !== true;
  };
  return everyone(spec).every((member) => member.name === name || !mayHaveData(member.name));
}

type MemberReading = Reading & { readonly files: MemberFiles };

/**
 * Any damage is judged by all of the files.
 * @param leavesDatabase read only the outline of the database
 * @throws QuorateError E_HOST_*, E_SNAPSHOT
 */
export async function readLoneCopy(
  { spec }: Pick<Situation, "spec">,
  whole: MemberReading,
  leavesDatabase: boolean,
): Promise<FilesRead> {
  const { files } = whole;
  const listing = files.list();
  const [sizes, outlined, logEnd] = await Promise.all([
    listing,
    leavesDatabase ? outlinedStore(whole, listing) : undefined,
    files.readLogEnd(),
  ]);
  const reading = { ...whole, outlined };
  const orWhole = (found: FilesRead): FilesRead | Promise<FilesRead> =>
    isReadInPart(found) && !isPlain(found, sizes) ? readFiles(whole) : found;
  const newest = await orWhole(await readFiles(reading, logEnd, sizes));
  if (newest.log.hasUnreadStart !== true || beginsBeforeSnapshot(newest)) return newest;
  const [mayLackSnapshot, isEnough] = await Promise.all([
    newest.snapshot === undefined && mayHaveLostSnapshot(whole),
    hasNothingEarlier(spec, whole, newest),
  ]);
  if (mayLackSnapshot) return readFiles(whole);
  if (isEnough) return newest;
  return orWhole(await readFiles(reading, await files.readLog(newest.snapshot?.index)));
}

export const isReadInPart = ({ log, isUnchecked }: Pick<Survivor, "log" | "isUnchecked">): boolean =>
  log?.hasUnreadStart === true || isUnchecked === true;

/** @returns undefined when the file is cut, or when its outline is damaged */
async function outlinedStore(
  { files, copy }: MemberReading,
  listing: Promise<ReadonlyMap<string, number>>,
): Promise<OpenStore | undefined> {
  const outline = `${copy}-outline`;
  const sizes = await listing;
  try {
    const { pages, pageBytes } = await files.writeOutline("db", outline);
    return pages * pageBytes <= (sizes.get("db") ?? 0) ? storeInOutline(outline) : undefined;
  } catch (error) {
    if (error instanceof RangeError || error instanceof SyntaxError) return undefined;
    throw error;
  }
}

/** Nothing is damaged, and the log that was read continues the database. */
function isPlain({ log, store, database, snapshot, damage }: FilesRead, sizes: ReadonlyMap<string, number>): boolean {
  if (store === undefined || database !== "db" || (damage?.kind ?? "torn-wal") !== "torn-wal") return false;
  const [newestSnapshot] = snapshotsAmong(sizes.keys());
  const continuesDatabase = log.firstIndex <= store.consistentIndex + 1n && store.consistentIndex <= log.lastIndex;
  return continuesDatabase && newestSnapshot === (snapshot && snapshotName(snapshot));
}

const beginsBeforeSnapshot = ({ log, snapshot }: FilesRead): boolean => log.firstIndex <= (snapshot?.index ?? 0n) + 1n;

/** Before 3.7, only a WAL that begins with its cluster needs no snapshot's file. */
async function mayHaveLostSnapshot({ files, version = "3.5.0" }: MemberReading): Promise<boolean> {
  return compareVersions(version, "3.7.0") < 0 && !beginsWithCluster(await files.readLogStart());
}

/** A database may have members from before a restore, or a voter as a learner: see `raftMembers`. */
async function hasRaftsMembers(spec: Spec, files: MemberFiles, { store, snapshot }: FilesRead): Promise<boolean> {
  if (store?.source === "api") return true;
  const urls = everyone(spec).map(({ peer }) => peer.url);
  const voters = snapshot && (await files.readSnapshot(snapshotName(snapshot)))?.voters;
  const isConfirmed = ({ id, isLearner, peerUrls }: ListedMember): boolean =>
    !isLearner && peerUrls.some((url) => urls.includes(url)) && voters?.includes(id) !== false;
  return store?.members.every(isConfirmed) === true;
}

/** Of the entries since the snapshot, the database lacks the keys of the v2 API, and may have the members wrong. */
async function hasNothingEarlier(
  spec: Spec,
  { files, version = "3.5.0" }: MemberReading,
  found: FilesRead,
): Promise<boolean> {
  const { log, snapshot } = found;
  if (!(await hasRaftsMembers(spec, files, found))) return false;
  if (compareVersions(version, "3.6.0") >= 0) return true;
  if (log.lastV2Index > 0n || spec.etcd.settings["enable-v2"] === "true") return false;
  return files.olderLogHasNoMatch(snapshot?.index ?? 0n, signsOfV2Writes);
}
