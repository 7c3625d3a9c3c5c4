/** The database of a member that serves. Its file keeps changing, so a rehearsal asks for a snapshot. */
import type { Member } from "../../adapters/etcd/cluster.ts";
import { memberNamed } from "../../cluster-file/spec.ts";
import { saveDatabase, saveSnapshot } from "../../data/salvage/served-database.ts";
import { servingUrl } from "../../engine/observe/observation.ts";
import type { World } from "../../world/world.ts";
import type { Survey } from "../run/survey/survey.ts";
import type { NewData } from "../../data/salvage/order.ts";
import { survivorsData, type CopyData } from "../../engine/steps/copy-data.ts";

const apiOf = (member: string, { spec, observation }: Survey, world: World): Member =>
  world.cluster.member(servingUrl(observation, memberNamed(spec, member)));

/** @throws QuorateError E_SNAPSHOT */
export const saveSnapshotOf = (member: string, surveyed: Survey, world: World, to: string): Promise<void> =>
  saveSnapshot(apiOf(member, surveyed, world), to);

/** The survivor of a supposed loss gives its database in this way. A rehearsal starts even data that is sound. */
export async function rehearsedData(step: CopyData, surveyed: Survey, world: World): Promise<NewData> {
  const save = (to: string): Promise<void> => saveDatabase(apiOf(step.member, surveyed, world), to);
  const data = await survivorsData(step, { ...surveyed, world }, surveyed.diagnosis?.isSupposed ? save : undefined);
  return { ...data, isSound: false };
}
