/** What a rebuilt member would get from the others: it starts in a throw-away etcd, and is written to the member's disk. */
import { join } from "node:path";
import { stat } from "node:fs/promises";
import type { HostAction } from "../../adapters/host/host.js";
import { digestOfFile } from "../../data/salvage/salvage.js";
import { memberNamed } from "../../cluster-file/spec.js";
import { reachableHost, servingIn } from "../../engine/observe/observation.js";
import { restoreFolders } from "../../engine/observe/restore-folders.js";
import type { World } from "../../world/world.js";
import type { Survey } from "../run/survey/survey.js";
import { lackOfRoom } from "../run/preflight/room-to-stage.js";
import { saveSnapshotOf } from "./served-data.js";
import { stagingOfData } from "./stage-plan.js";
import type { Trial } from "../run/preflight/trial.js";

/** @param folder a private one on this machine */
export function joinTrials(surveyed: Survey, world: World, folder: string): Trial[] {
  const { spec, observation, upkeep, version } = surveyed;
  const source = servingIn(observation.etcd).find(({ name, status }) => name !== upkeep?.rebuild && !status.isLearner);
  if (upkeep === undefined || upkeep.rebuild === "" || source === undefined) return [];
  const member = memberNamed(spec, upkeep.rebuild);
  const file = join(folder, "snapshot.db");
  const saving = saveSnapshotOf(source.name, surveyed, world, file);
  async function start(): Promise<undefined> {
    await saving;
    await (await world.scratchEtcd(file, version)).stop();
    return undefined;
  }
  async function stage(): Promise<string | undefined> {
    if (!(await saving.then(() => true).catch(() => false))) return "there is no snapshot";
    const { size: length } = await stat(file);
    const lack = lackOfRoom(surveyed, member, length);
    if (lack !== undefined) return lack;
    const [{ staged } = { staged: "" }] = restoreFolders(member, reachableHost(observation, member.name), "");
    const { user: owner, group } = spec.service;
    const cleanUp: HostAction = { do: "remove", path: staged };
    const sent = { staged, name: "member/snap/db", source: { file, length }, sha256: await digestOfFile(file) };
    try {
      await world.host(member.name).act([cleanUp, { do: "receive-file", ...sent, owner, group }]);
    } finally {
      await world.host(member.name).act([cleanUp]);
    }
    return undefined;
  }
  return [
    { what: `the data of ${source.name}, in a throw-away etcd`, member: undefined, run: start },
    { what: stagingOfData, member: member.name, run: stage },
  ];
}
