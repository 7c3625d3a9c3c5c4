/** Finds out whether the cluster that a restore replaces has authentication enabled, and who its users are. */
import { join } from "node:path";
import { EtcdError } from "../../adapters/etcd/cluster.js";
import { everyone, type MemberSpec } from "../../cluster-file/spec.js";
import { asFailure } from "../../data/backup/failure.js";
import { MemberFiles } from "../../data/salvage/member-files.js";
import { stateOnDisk, usersOfMember, usersOnDisk, type AuthData } from "../../data/salvage/stored-users.js";
import { reachableHost, servingUrl } from "../../engine/observe/observation.js";
import type { World } from "../../world/world.js";
import type { Survey } from "../run/survey/survey.js";
import type { FetchedSnapshot } from "./restore-source.js";

export interface PresentAuth {
  readonly isEnabled: boolean;
  /** What has shown that, such as "m1". */
  readonly witness: string;
  /** @returns undefined when they cannot be read */
  readUsers(): Promise<AuthData | undefined>;
}

export interface AuthSearch {
  readonly surveyed: Survey;
  readonly world: World;
  readonly fetched: FetchedSnapshot;
  /** The revision of the data that is restored. */
  readonly revision: bigint;
  /** IDs of the clusters whose data on a disk counts. */
  readonly own: readonly string[];
  readonly folder: string;
}

interface Sighting extends PresentAuth {
  readonly revision: bigint;
  /** Among equal revisions, the higher one is the later state: a change of users makes no revision. */
  readonly index: bigint;
}

const deadlineMs = 5_000;

/** The latest state decides. @returns undefined when nothing is known that is later than the restored data */
export async function presentAuth(search: AuthSearch): Promise<PresentAuth | undefined> {
  const { spec, observation } = search.surveyed;
  const denier = spec.members.find(({ name }) => observation.etcd[name]?.state === "denied");
  const ofMembers = await Promise.all(everyone(spec).map((member) => sightingAt(member, search)));
  const seen = [...ofMembers, await sightingInBackup(search)]
    .filter((one) => one !== undefined)
    // A member that has bootstrapped an empty cluster says nothing about the one that it has lost.
    .filter(({ isEnabled, revision }) => isEnabled || revision >= search.revision)
    .sort((one, other) => Number(other.revision - one.revision) || Number(other.index - one.index));
  const [latest] = seen;
  if (latest?.isEnabled !== true)
    return denier === undefined ? latest : { isEnabled: true, witness: denier.name, readUsers: async () => undefined };
  async function readUsers(): Promise<AuthData | undefined> {
    for (const one of seen.filter(({ isEnabled, revision }) => isEnabled && revision >= (latest?.revision ?? 0n))) {
      const users = await one.readUsers();
      if (users !== undefined) return users;
    }
    return undefined;
  }
  return { isEnabled: true, witness: latest.witness, readUsers };
}

async function sightingAt(member: MemberSpec, search: AuthSearch): Promise<Sighting | undefined> {
  const { observation } = search.surveyed;
  const endpoint = observation.etcd[member.name];
  if (endpoint?.state !== "serving" || endpoint.status.leaderId === "0") return sightingOnDisk(member, search);
  const api = search.world.cluster.member(servingUrl(observation, member));
  const isEnabled = await api.auth.isEnabled(deadlineMs).catch(ifUnread);
  if (isEnabled === undefined) return sightingOnDisk(member, search);
  return {
    isEnabled,
    witness: member.name,
    revision: endpoint.status.revision,
    index: endpoint.status.raftIndex,
    readUsers: async () =>
      (await usersOfMember(api).catch(ifUnread)) ?? (await sightingOnDisk(member, search))?.readUsers(),
  };
}

async function sightingOnDisk(member: MemberSpec, search: AuthSearch): Promise<Sighting | undefined> {
  const { surveyed, world, own, folder } = search;
  const data = reachableHost(surveyed.observation, member.name)?.data;
  if (data?.kind !== "member" || !own.includes(data.clusterId)) return undefined;
  const outline = join(folder, `outline-${member.name}`);
  const files = new MemberFiles(world.host(member.name), member);
  const state = await stateOnDisk(files, outline).catch(ifUnread);
  if (state === undefined) return undefined;
  return {
    isEnabled: state.authEnabled,
    witness: `the database of ${member.name}`,
    revision: state.revision,
    index: state.consistentIndex,
    readUsers: () => usersOnDisk(files, outline).catch(ifUnread),
  };
}

async function sightingInBackup({ fetched }: AuthSearch): Promise<Sighting | undefined> {
  const newest = await fetched.readNewest?.().catch(ifUnread);
  if (newest?.context.auth === undefined) return undefined;
  return {
    isEnabled: newest.context.auth.enabled,
    witness: `the later backup ${newest.name}`,
    revision: BigInt(newest.manifest.revision),
    index: BigInt(newest.manifest.raftIndex),
    readUsers: async () => undefined,
  };
}

/** A restore is for damaged and unreachable members, so none of them may stop it. */
function ifUnread(error: unknown): undefined {
  if (!(error instanceof RangeError || error instanceof EtcdError)) asFailure(error);
  return undefined;
}
