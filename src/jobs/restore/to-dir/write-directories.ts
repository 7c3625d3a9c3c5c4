/** A restore for those who start etcd themselves: one data folder for each member. */
import { randomBytes } from "node:crypto";
import { join } from "node:path";
import type { ListedMember } from "../../../adapters/etcd/cluster.ts";
import { clusterIdOf } from "../../../adapters/etcd/identity.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import type { Transfer } from "../../../data/backup/fetch.ts";
import { snapshotContent } from "../../../data/backup/snapshot-content.ts";
import { createFolders, demandAbsent } from "../../../data/salvage/new-folders.ts";
import { newMembers } from "../../../data/salvage/new-members.ts";
import { writeRestoredFolders } from "../../../data/salvage/restored-folder.ts";
import { leftOutOf } from "../../../data/coordination/coordination.ts";
import { coordinationIn, v2KeysWithout } from "../../../data/coordination/old-data.ts";
import { positionAfter, positionAt } from "../../../engine/recovery/index-jump.ts";
import { revisionAfter } from "../../../engine/plan/revision-bump.ts";
import type { RestoreChoices } from "../options.ts";
import type { FetchedSnapshot } from "../restore-source.ts";
import type { RestoredFolders } from "./restored-folders.ts";

export interface FolderChoice extends Pick<RestoreChoices, "acceptNoAuth" | "bumpRevision" | "dropV2" | "exact"> {
  /** Gets one folder for each member, with the member's name. */
  readonly folder: string;
  /** All members, as for etcd: NAME=PEER-URL,NAME=PEER-URL. */
  readonly initialCluster: string;
  /** Gives the cluster and its members their IDs. By default a new one, so that no old member can join. */
  readonly initialClusterToken?: string | undefined;
  /** Write only the folders of these members. It needs `bumpRevision` and the token, which all runs must share. */
  readonly names?: readonly string[] | undefined;
}

export interface BackupFolderChoice extends Omit<FolderChoice, "initialCluster"> {
  /** Default: the voters at the time of the backup. */
  readonly initialCluster?: string | undefined;
}

export interface FolderPlan extends BackupFolderChoice {
  readonly token: string;
  readonly members: readonly ListedMember[];
  readonly written: readonly ListedMember[];
}

/** @param saved the members that a backup lists @throws QuorateError E_USAGE, E_FILE_EXISTS */
export function planFolders(choice: BackupFolderChoice, saved: readonly ListedMember[] = []): FolderPlan {
  const { initialClusterToken, bumpRevision } = choice;
  const token = initialClusterToken ?? `restore-${randomBytes(8).toString("hex")}`;
  const members = newMembers(choice.initialCluster ?? initialClusterOf(saved), token);
  const all = members.map(({ name }) => name);
  const { names = all } = choice;
  const unknown = names.find((name) => !all.includes(name));
  if (unknown !== undefined || names.length === 0)
    throw new QuorateError("E_USAGE", `--name ${JSON.stringify(unknown ?? "")} is not in --initial-cluster`, {
      expected: all.join(", "),
    });
  if (bumpRevision !== undefined && bumpRevision < 0n) throw new QuorateError("E_USAGE", "a bump cannot be negative");
  const written = members.filter(({ name }) => names.includes(name));
  if (written.length < members.length && (initialClusterToken === undefined || bumpRevision === undefined))
    throw new QuorateError("E_USAGE", "separate runs would give the members different IDs or revisions", {
      next: "give each run the same --initial-cluster-token and --bump-revision, such as 1000000000; or leave out --name",
    });
  demandAbsent(choice.folder, names);
  return { ...choice, token, members, written };
}

/** A member that was added and never started has no name. */
function initialClusterOf(saved: readonly ListedMember[]): string {
  const voters = saved.filter(({ isLearner, name }) => !isLearner && name !== "");
  const entries = voters.flatMap(({ name, peerUrls }) => peerUrls.map((url) => `${name}=${url}`));
  if (entries.length > 0) return entries.join(",");
  throw new QuorateError("E_USAGE", "this source needs both --to-dir and --initial-cluster", {
    next: "name the members as for etcd: --initial-cluster a=https://a:2380,b=https://b:2380",
  });
}

/** @param now milliseconds since the epoch @throws DamagedDatabase; QuorateError E_FILE_EXISTS */
export async function writeFolders(
  plan: FolderPlan,
  fetched: FetchedSnapshot,
  now: number,
  progress?: Transfer["progress"],
): Promise<RestoredFolders> {
  const { folder, token, members, written, bumpRevision } = plan;
  const storedV2Keys = plan.dropV2 === true || fetched.v2Keys?.length === 0 ? undefined : fetched.v2Keys;
  const { revision, consistentIndex, authEnabled, clusterVersion } = snapshotContent(fetched.file);
  const known = [{ revision, at: fetched.at }, ...fetched.others];
  const { revision: bumpedTo, index } =
    bumpRevision === undefined
      ? positionAfter(revisionAfter(known, now), { indexes: [consistentIndex], now })
      : positionAt(revision + bumpRevision, [consistentIndex], authEnabled);
  const coordination = coordinationIn(fetched.file, storedV2Keys ?? [], plan);
  const leftOut = leftOutOf(coordination, "v3");
  const v2Keys = storedV2Keys && v2KeysWithout(storedV2Keys, coordination);
  const cluster = { members, index, bumpTo: bumpedTo === revision ? undefined : bumpedTo, leftOut, v2Keys, now };
  const names = written.map(({ name }) => name);
  await createFolders(folder, names, async (pathOf) => {
    const folders = new Map(written.map((member) => [member, pathOf(member.name)]));
    await writeRestoredFolders(fetched.file, cluster, folders, progress);
    progress?.(0, undefined, "syncing to the disk");
  });
  return {
    source: fetched.title,
    ...(fetched.missing !== undefined && { missing: fetched.missing }),
    token,
    clusterId: clusterIdOf(members.map(({ id }) => id)),
    revision,
    bumpedTo,
    clusterVersion,
    v2Keys: v2Keys?.length ?? 0,
    coordination,
    members: written.map(({ name, id, peerUrls }) => ({ name, id, peerUrls, folder: join(folder, name) })),
  };
}
