/** The database of a member that serves. Its file keeps changing, so a rehearsal asks for a snapshot. */
import { stat, truncate } from "node:fs/promises";
import { EtcdError } from "../../adapters/etcd/cluster.js";
import { QuorateError } from "../../base/errors/errors.js";
import { digestBytes } from "../../base/files/snapshot-digest.js";
import { writeStream } from "../../base/files/write-stream.js";
import { memberNamed } from "../../cluster-file/spec.js";
import { watchedSnapshot } from "../../data/backup/watched-snapshot.js";
import { reachableHost, servingIn, servingUrl } from "../../engine/observe/observation.js";
import type { World } from "../../world/world.js";
import type { Survey } from "../change/survey.js";

export function databaseBytesOf({ observation }: Survey, member: string): number {
  const status = servingIn(observation.etcd).find(({ name }) => name === member)?.status;
  return Number(status?.dbSize ?? reachableHost(observation, member)?.databaseBytes ?? 0);
}

/** @throws QuorateError E_SNAPSHOT */
export async function saveSnapshotOf(
  member: string,
  { spec, observation }: Survey,
  world: World,
  to: string,
): Promise<void> {
  const api = world.cluster.member(servingUrl(observation, memberNamed(spec, member)));
  await writeStream(to, watchedSnapshot(api, {})).catch((error: Error) => {
    const next =
      error instanceof EtcdError ? "log in as a user with the role root" : "give TMPDIR room for the database";
    throw new QuorateError("E_SNAPSHOT", `no snapshot of ${member} could be saved: ${error.message}`, { next });
  });
}

/** The world in which the survivor of a supposed loss gives its database in this way. */
export function withServedDatabase(world: World, surveyed: Survey): World {
  if (surveyed.diagnosis?.isSupposed !== true || world.salvage === undefined) return world;
  const salvage = world.salvage.bind(world);
  return {
    ...world,
    salvage: (member, order) =>
      salvage(member, order, async (to) => {
        await saveSnapshotOf(member.name, surveyed, world, to);
        await truncate(to, (await stat(to)).size - digestBytes);
      }),
  };
}
