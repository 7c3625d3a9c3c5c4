/** Reads users and roles with the hashes of their passwords, which etcd's API gives only in a snapshot. */
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import type { Member } from "../../adapters/etcd/cluster.ts";
import { authDataIn, userBuckets, type AuthState } from "../../adapters/etcd/database/auth-data.ts";
import type { AuthData } from "../../adapters/etcd/database/auth-values.ts";
import { withBoltFile } from "../../adapters/etcd/database/bolt-file.ts";
import { storeState, type StoreState } from "../../adapters/etcd/database/mvcc.ts";
import { pagesOf } from "../../adapters/etcd/database/pages.ts";
import { bucketsOf } from "../../adapters/etcd/database/stored-members.ts";
import { ifQuorateError } from "../../base/errors/errors.ts";
import { inWorkFolder } from "../../base/files/work-folder.ts";
import { watchedSnapshot } from "../backup/watched-snapshot.ts";
import type { MemberFiles } from "./member-files.ts";

export type { AuthData, AuthState };

/** @throws RangeError */
export const usersInFile = (path: string): AuthData => withBoltFile(path, authDataIn, { mayBeCut: true });

/** The keys of the snapshot pass by, and reach no disk. @throws EtcdError, RangeError */
export const usersOfMember = async (member: Member): Promise<AuthData> =>
  authDataIn(bucketsOf(await pagesOf(watchedSnapshot(member, {}))));

/** Bytes. A snapshot of a larger database takes too long for a few pages of it. */
const streamedUpTo = 64n << 20n;
/** etcd writes its database every 100 ms. */
const commitMs = 200;
const statusMs = 5_000;

/** With all that the member has applied. @throws EtcdError, RangeError */
export async function usersOfServing(member: Member, files: MemberFiles): Promise<AuthData> {
  const { dbSize, raftAppliedIndex } = await member.status(statusMs);
  if (dbSize <= streamedUpTo) return usersOfMember(member);
  await setTimeout(commitMs);
  const stored = await inWorkFolder(async (folder) => {
    const outline = join(folder, "outline");
    const users = await usersOnDisk(files, outline);
    const { consistentIndex } = withBoltFile(outline, storeState, { mayBeCut: true });
    return consistentIndex >= raftAppliedIndex ? users : undefined;
  }).catch((error: unknown) => (error instanceof RangeError ? undefined : ifQuorateError(error)));
  return stored ?? usersOfMember(member);
}

/** @param outline a path on this machine @throws RangeError; QuorateError E_HOST_* */
export async function usersOnDisk(files: MemberFiles, outline: string): Promise<AuthData> {
  await files.writeOutline("db", outline, userBuckets);
  return usersInFile(outline);
}

/** It says whether authentication is enabled, also where the users are damaged. @throws like `usersOnDisk` */
export async function stateOnDisk(files: MemberFiles, outline: string): Promise<StoreState> {
  await files.writeOutline("db", outline);
  return withBoltFile(outline, storeState, { mayBeCut: true });
}

export const rootsIn = ({ users }: AuthData): string[] =>
  [...users].filter(([, { roles }]) => roles.includes("root")).map(([name]) => name);
