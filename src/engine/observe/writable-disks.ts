/** Whether the disks of a member can be written, as the observation of its host shows it. Unknown is no fault. */
import type { DiskFact, Reachable } from "../../adapters/host/host.ts";
import type { MemberSpec } from "../../cluster-file/spec.ts";
import { dataFolders } from "./question.ts";
import { logBytes } from "./database.ts";
import { isReadOnlyForMember } from "./disk-room.ts";

/** Bytes for a few small files, such as a lock, a journal and a unit. A disk with less counts as full. */
export const filesRoom: number = 2 ** 20;

/** The disk of quorate's own directory. A lock that could not be written outweighs what the disk reports. */
export function stateDiskOf({ paths }: MemberSpec, { disks, lockFailure }: Reachable): DiskFact | undefined {
  const disk = disks[paths.state];
  if (disk === undefined || lockFailure === undefined) return disk;
  return lockFailure === "full" ? { ...disk, freeBytes: 0, reservedBytes: 0 } : { ...disk, readOnly: true };
}

/** ext4 keeps a part of a full disk for root, so quorate can often write where etcd cannot. */
export const freeForQuorate = ({ freeBytes, reservedBytes = 0 }: DiskFact, { root }: Reachable): number =>
  root ? freeBytes + reservedBytes : freeBytes;

const dataDisks = (member: MemberSpec, host: Reachable | undefined): DiskFact[] =>
  dataFolders(member).flatMap((path) => host?.disks[path] ?? []);

export const hasReadOnlyData = (member: MemberSpec, host: Reachable | undefined): boolean =>
  dataDisks(member, host).some(isReadOnlyForMember);

const hasUnwritableData = (member: MemberSpec, host: Reachable | undefined): boolean =>
  dataDisks(member, host).some((disk) => isReadOnlyForMember(disk) || disk.freeBytes < filesRoom);

export const isCramped = (member: MemberSpec, host: Reachable): boolean =>
  dataDisks(member, host).some(({ freeBytes }) => freeBytes < logBytes);

/** Whether quorate can write its own files. */
export function canWriteState(member: MemberSpec, host: Reachable): boolean {
  const own = stateDiskOf(member, host);
  return own === undefined || (!isReadOnlyForMember(own) && freeForQuorate(own, host) >= filesRoom);
}

/** etcd cannot write its data there, or quorate cannot write its own files. */
export const isUnwritable = (member: MemberSpec, host: Reachable | undefined): boolean =>
  (host !== undefined && !canWriteState(member, host)) || hasUnwritableData(member, host);
