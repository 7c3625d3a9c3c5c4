/** The database of a member that serves. Its file keeps changing, so a rehearsal asks for a snapshot. */
import type { Member } from "../../adapters/etcd/cluster.js";
import { memberNamed } from "../../cluster-file/spec.js";
import { saveDatabase, saveSnapshot } from "../../data/salvage/served-database.js";
import { reachableHost, servingIn, servingUrl } from "../../engine/observe/observation.js";
import type { World } from "../../world/world.js";
import type { Survey } from "../change/survey.js";

export function databaseBytesOf({ observation }: Survey, member: string): number {
  const status = servingIn(observation.etcd).find(({ name }) => name === member)?.status;
  return Number(status?.dbSize ?? reachableHost(observation, member)?.databaseBytes ?? 0);
}

const apiOf = (member: string, { spec, observation }: Survey, world: World): Member =>
  world.cluster.member(servingUrl(observation, memberNamed(spec, member)));

/** @throws QuorateError E_SNAPSHOT */
export const saveSnapshotOf = (member: string, surveyed: Survey, world: World, to: string): Promise<void> =>
  saveSnapshot(apiOf(member, surveyed, world), to);

/** The world in which the survivor of a supposed loss gives its database in this way. */
export function withServedDatabase(world: World, surveyed: Survey): World {
  if (surveyed.diagnosis?.isSupposed !== true || world.salvage === undefined) return world;
  const salvage = world.salvage.bind(world);
  return {
    ...world,
    salvage: (member, order) => salvage(member, order, (to) => saveDatabase(apiOf(member.name, surveyed, world), to)),
  };
}
