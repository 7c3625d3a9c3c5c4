/** Makes the new data of every member on this machine, for nodes that have none of etcd's tools. */
import { join } from "node:path";
import { memberIdOf } from "../../adapters/etcd/identity.js";
import type { ListedMember } from "../../adapters/etcd/cluster.js";
import type { Spec } from "../../cluster-file/spec.js";
import type { SalvagedFile } from "../../data/salvage/order.js";
import { writeRestoredFolders } from "../../data/salvage/restored-folder.js";
import { filesOf } from "../../data/salvage/salvage.js";
import type { RestoreRecord } from "../../engine/observe/restore-record.js";
import type { Restoration } from "../../engine/plan/restoration.js";

/** @param folder gets a data folder for each member @returns their files, by member, and the first directory */
export async function makeMembers(
  spec: Spec,
  { file, bump }: NonNullable<Restoration["snapshot"]>,
  { token, bumpedTo, at }: Pick<RestoreRecord, "token" | "bumpedTo" | "at">,
  folder: string,
): Promise<{ made: Record<string, readonly SalvagedFile[]>; first: string }> {
  const members = spec.members.map(({ name, peer }): ListedMember => {
    return { id: memberIdOf([peer.url], token), name, peerUrls: [peer.url], clientUrls: [], isLearner: false };
  });
  const folders = new Map(members.map((member) => [member, join(folder, `member-${member.id}`)]));
  const bumpTo = bump === "0" ? undefined : BigInt(bumpedTo);
  await writeRestoredFolders(file, { members, token, bumpTo, v2Keys: undefined, now: at }, folders);
  const made = await Promise.all(
    [...folders].map(async ([{ name }, path]) => [name, await filesOf(path, true)] as const),
  );
  return { made: Object.fromEntries(made), first: [...folders.values()][0] ?? "" };
}
