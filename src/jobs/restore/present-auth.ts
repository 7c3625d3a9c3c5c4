/** Finds out whether the cluster that a restore replaces has authentication enabled, and who its users are. */
import { join } from "node:path";
import { EtcdError, type Member, type MemberStatus } from "../../adapters/etcd/cluster.ts";
import { again, byHand, joined } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { everyone, type MemberSpec } from "../../cluster-file/spec.ts";
import { asFailure } from "../../data/backup/failure.ts";
import { identityInManifest } from "../../data/backup/succession.ts";
import { evidenceOf } from "../../data/lineage/collect.ts";
import { compareRestored, wasBroughtIn } from "../../data/lineage/compare.ts";
import { MemberFiles } from "../../data/salvage/member-files.ts";
import { rootsIn, stateOnDisk, usersOfServing, usersOnDisk, type AuthData } from "../../data/salvage/stored-users.ts";
import { highest, reachableHost, servingUrl } from "../../engine/observe/observation.ts";
import { latestRestore } from "../../engine/observe/restore-record.ts";
import type { World } from "../../world/world.ts";
import type { Survey } from "../run/survey/survey.ts";
import type { FetchedSnapshot } from "./restore-source.ts";

export interface PresentAuth {
  readonly isEnabled: boolean;
  /** What has shown that, such as "m1". */
  readonly witness: string;
  /** @returns undefined when no member shows users that are as late as the restored data's */
  readUsers(choice: UsersChoice): Promise<PresentUsers | undefined>;
  /** Of all users that were read, also those that did not count. */
  highestRevision(): bigint;
}

interface UsersChoice {
  /** Authentication is to be on, which etcd allows only with the user root. */
  readonly needsRoot: boolean;
  /** The restored data has no users in force, so those of another history serve too. */
  readonly takesAnyEnabled: boolean;
}

export interface PresentUsers extends Pick<PresentAuth, "isEnabled" | "witness"> {
  readonly data: AuthData;
  /** They are those of the running cluster. */
  readonly isServed: boolean;
}

export interface AuthSearch {
  readonly surveyed: Survey;
  readonly world: World;
  readonly fetched: FetchedSnapshot;
  /** The revision and the users of the data that is restored. */
  readonly revision: bigint;
  readonly stored: AuthData;
  /** IDs of the clusters whose data on a disk counts. */
  readonly own: readonly string[];
  readonly folder: string;
}

export interface Sighting extends Pick<PresentAuth, "isEnabled" | "witness"> {
  readonly clusterId: string;
  readonly revision: bigint;
  /** Among equal revisions, the higher one is the later state: a change of users makes no revision. */
  readonly index: bigint;
  /** Only of a member that serves. */
  readonly api?: Member;
  readonly read?: () => Promise<AuthData | undefined>;
}

const deadlineMs = 5_000;
/** Half of the revisions that a repair skips at the least. */
const skippedByRepair = 500_000_000n;

/** The latest state decides. @returns undefined when nothing is known that is later than the restored data */
export async function presentAuth(search: AuthSearch): Promise<PresentAuth | undefined> {
  const { spec, observation } = search.surveyed;
  const denier = spec.members.find(({ name }) => observation.etcd[name]?.state === "denied");
  const ofMembers = await Promise.all(everyone(spec).map((member) => sightingAt(member, search)));
  const all = [...ofMembers, await sightingInBackup(search)]
    .filter((one) => one !== undefined)
    .sort((one, other) => Number(other.revision - one.revision) || Number(other.index - one.index));
  // A member that has bootstrapped an empty cluster says nothing about the one that it has lost.
  const latest = all.find((one) => one.isEnabled || isAsLate(one, search));
  const isDenied = latest?.isEnabled !== true && denier !== undefined;
  const state = isDenied ? { isEnabled: true, witness: denier.name } : latest;
  if (state === undefined) return undefined;
  const revisions: bigint[] = [];
  async function readUsers({ needsRoot, takesAnyEnabled }: UsersChoice): Promise<PresentUsers | undefined> {
    let ofOtherHistory: PresentUsers | undefined;
    let hasReadCluster = false;
    for (const one of all.toSorted((a, b) => Number(b.api !== undefined) - Number(a.api !== undefined))) {
      const { isEnabled, witness, api } = one;
      const data = hasReadCluster && api !== undefined ? undefined : await one.read?.();
      if (data === undefined) continue;
      hasReadCluster ||= api !== undefined;
      revisions.push(data.revision);
      if (needsRoot && !rootsIn(data).includes("root")) continue;
      const users = { data, isEnabled, witness, isServed: api !== undefined };
      if ((isEnabled || !takesAnyEnabled) && (await continuesData(one, data, search))) return users;
      if (isEnabled && takesAnyEnabled) ofOtherHistory ??= users;
    }
    return ofOtherHistory;
  }
  return { isEnabled: state.isEnabled, witness: state.witness, readUsers, highestRevision: () => highest(revisions) };
}

/** The users of a point in time are those of its backup. */
const revisionOfUsers = ({ fetched: { manifest }, revision }: AuthSearch): bigint =>
  manifest === undefined ? revision : BigInt(manifest.revision);

/** A restore with --bump-revision 0 has set the revision back. */
function isOfLaterRestore({ clusterId }: Sighting, { surveyed: { spec, observation }, fetched }: AuthSearch): boolean {
  const { record } = latestRestore(spec, observation) ?? {};
  return record?.clusterId === clusterId && record.undone !== true && fetched.clusterId !== clusterId;
}

const isAsLate = (one: Sighting, search: AuthSearch): boolean =>
  one.revision >= revisionOfUsers(search) || isOfLaterRestore(one, search);

/** Not so for a member that lags behind the restored data, nor for one that has started empty and got users since. */
async function continuesData(one: Sighting, users: AuthData, search: AuthSearch): Promise<boolean> {
  const { fetched, stored } = search;
  // Earlier releases have let the auth revision fall in a repair.
  if (isOfLaterRestore(one, search) || one.revision - revisionOfUsers(search) > skippedByRepair) return true;
  if (one.revision < revisionOfUsers(search) || users.revision < stored.revision) return false;
  const { api, revision, index: raftIndex } = one;
  if (api === undefined || fetched.manifest === undefined || wasBroughtIn({ revision, raftIndex }, undefined))
    return true;
  const evidence = await evidenceOf(api, deadlineMs).catch(ifUnread);
  return compareRestored(identityInManifest(fetched.manifest), { ...evidence }).reason === undefined;
}

function servingAt(
  member: MemberSpec,
  { observation }: Survey,
  world: World,
): { api: Member; status: MemberStatus } | undefined {
  const endpoint = observation.etcd[member.name];
  if (endpoint?.state !== "serving" || endpoint.status.leaderId === "0") return undefined;
  return { api: world.cluster.member(servingUrl(observation, member)), status: endpoint.status };
}

const filesOf = (member: MemberSpec, world: World): MemberFiles => new MemberFiles(world.host(member.name), member);

async function sightingAt(member: MemberSpec, search: AuthSearch): Promise<Sighting | undefined> {
  const { surveyed, world, stored } = search;
  const serving = servingAt(member, surveyed, world);
  const isEnabled = await serving?.api.auth.isEnabled(deadlineMs).catch(ifUnread);
  if (serving === undefined || isEnabled === undefined) return sightingOnDisk(member, search);
  const { api, status } = serving;
  async function read(): Promise<AuthData | undefined> {
    // Most clusters without authentication have no users, and need no snapshot to show that.
    const mayHaveNone = !isEnabled && stored.users.size + stored.roles.size === 0;
    const names = mayHaveNone
      ? await Promise.all([api.auth.users(deadlineMs), api.auth.roles(deadlineMs)]).catch(ifUnread)
      : undefined;
    if (names?.flat().length === 0) return stored;
    const served = await usersOfServing(api, filesOf(member, world)).catch(ifUnread);
    return served ?? (await sightingOnDisk(member, search))?.read?.();
  }
  const { clusterId, revision, raftIndex: index } = status;
  return { isEnabled, witness: member.name, clusterId, revision, index, api, read };
}

/** @returns undefined unless the member has a readable database of one of the clusters `own` */
export async function sightingOnDisk(
  member: MemberSpec,
  search: Pick<AuthSearch, "surveyed" | "world" | "own" | "folder">,
): Promise<Sighting | undefined> {
  const { surveyed, world, own, folder } = search;
  const data = reachableHost(surveyed.observation, member.name)?.data;
  if (data?.kind !== "member" || !own.includes(data.clusterId)) return undefined;
  const outline = join(folder, `outline-${member.name}`);
  const files = filesOf(member, world);
  const state = await stateOnDisk(files, outline).catch(ifUnread);
  if (state === undefined) return undefined;
  return {
    isEnabled: state.authEnabled,
    witness: `the database of ${member.name}`,
    clusterId: data.clusterId,
    revision: state.revision,
    index: state.consistentIndex,
    read: () => usersOnDisk(files, outline).catch(ifUnread),
  };
}

async function sightingInBackup({ fetched }: AuthSearch): Promise<Sighting | undefined> {
  const newest = await fetched.readNewest?.().catch(ifUnread);
  if (newest?.context.auth === undefined) return undefined;
  return {
    isEnabled: newest.context.auth.enabled,
    witness: `the later backup ${newest.name}`,
    clusterId: newest.manifest.clusterId,
    revision: BigInt(newest.manifest.revision),
    index: BigInt(newest.manifest.raftIndex),
  };
}

/**
 * The new data is made before consent, and planning again does not renew it.
 * @param revision the auth revision of the running cluster then @throws QuorateError E_REFUSED
 */
export async function demandSameUsers(surveyed: Survey, world: World, revision: bigint | undefined): Promise<void> {
  if (revision === undefined) return;
  for (const member of everyone(surveyed.spec)) {
    const serving = servingAt(member, surveyed, world);
    const users = serving && (await usersOfServing(serving.api, filesOf(member, world)).catch(ifUnread));
    if (users === undefined) continue;
    if (users.revision <= revision) return;
    throw new QuorateError("E_REFUSED", "users, roles or passwords have changed since the restore was planned", {
      where: surveyed.spec.name,
      remedies: [again, joined("; ", byHand`no data was replaced`)],
    });
  }
}

/** A restore is for damaged and unreachable members, so none of them may stop it. */
function ifUnread(error: unknown): undefined {
  if (!(error instanceof RangeError || error instanceof EtcdError)) asFailure(error);
  return undefined;
}
