/** Makes the new data of every member on this machine. */
import { stat } from "node:fs/promises";
import { join } from "node:path";
import { memberIdOf } from "../../adapters/etcd/identity.ts";
import type { ListedMember } from "../../adapters/etcd/cluster.ts";
import { isLocalCluster } from "../../cluster-file/local-cluster.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { databaseIn } from "../../data/salvage/data-folder.ts";
import type { SalvagedFile } from "../../data/salvage/order.ts";
import { writeRestoredFolders, type RestoredCluster } from "../../data/salvage/restored-folder.ts";
import { filesOf } from "../../data/salvage/salvage.ts";

export interface MadeMembers {
  /** The data directory of the first member. The others differ from it only in the member's ID. */
  readonly first: string;
  readonly databaseBytes: number;
  /** Hashes the files, and the one database once. @returns them by member */
  listFiles(): Promise<Record<string, readonly SalvagedFile[]>>;
}

/** @param folder gets a directory for each member @throws DamagedDatabase */
export async function makeMembers(
  spec: Spec,
  snapshot: string,
  cluster: Omit<RestoredCluster, "members" | "hasOneDatabase"> & { readonly token: string },
  folder: string,
): Promise<MadeMembers> {
  const members = spec.members.map(({ name, peer, peerUrls = [peer.url] }): ListedMember => {
    return { id: memberIdOf(peerUrls, cluster.token), name, peerUrls, clientUrls: [], isLearner: false };
  });
  const folders = new Map(members.map((member) => [member, join(folder, `member-${member.id}`)]));
  await writeRestoredFolders(snapshot, { ...cluster, members, hasOneDatabase: true }, folders);
  const [first = ""] = folders.values();
  async function listFiles(): ReturnType<MadeMembers["listFiles"]> {
    const lists = await Promise.all(
      [...folders].map(async ([{ name }, path]) => ({ name, files: await filesOf(path, !isLocalCluster(spec)) })),
    );
    const database = lists.flatMap(({ files }) => files.filter(({ file }) => file === databaseIn(first)));
    return Object.fromEntries(lists.map(({ name, files }) => [name, [...new Set([...database, ...files])]]));
  }
  return { first, databaseBytes: (await stat(databaseIn(first))).size, listFiles };
}
