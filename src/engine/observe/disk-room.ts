/** Whether a member's disk has enough room. `status`, doctor, `serve` and its page all decide that here. Pure. */
import type { DiskFact, Reachable } from "../../adapters/host/host.ts";
import { size } from "../../base/files/size-text.ts";
import { specBehind, type Connection } from "../../cluster-file/connection.ts";
import { dataRoom } from "./database.ts";
import type { DisksByMember, DiskState, MemberDisk } from "./member-disk.ts";
import { reachableHost, type Observation } from "./observation.ts";

/** etcd allocates the next file of its WAL in advance, and crashes when it cannot. */
const walFileBytes = 64_000_000;

/** What a defragmentation or a received snapshot needs beside its copy of the database. */
const marginBytes = 256 * 2 ** 20;

/** The bytes that should be free beside a database of this size. */
export const wantedRoom = (databaseBytes: number = 0): number => Math.max(dataRoom, databaseBytes + marginBytes);

/** @param databaseBytes the size of the database, if it is on this disk and known */
export function diskStateOf(
  { freeBytes, isReadOnly }: { readonly freeBytes: number; readonly isReadOnly: boolean },
  databaseBytes?: number,
): DiskState {
  if (isReadOnly) return "read-only";
  if (freeBytes < walFileBytes) return "full";
  return freeBytes < wantedRoom(databaseBytes) ? "low" : "enough";
}

export interface MemberPaths {
  readonly data: string;
  readonly walDir?: string | undefined;
}

/** @returns the disk of the data, and that of the WAL if it is another; a disk that was not read is left out */
export function disksOn(
  { disks, databaseBytes }: Pick<Reachable, "disks" | "databaseBytes">,
  paths: MemberPaths,
): MemberDisk[] {
  const data = disks[paths.data];
  const wal = disks[paths.walDir ?? ""];
  const isWalApart = wal !== undefined && (data === undefined || mountOf(wal) !== mountOf(data));
  return [
    ...(data === undefined ? [] : [memberDisk("data", data, databaseBytes)]),
    ...(isWalApart ? [memberDisk("wal", wal, undefined)] : []),
  ];
}

/** Of the members of a cluster file whose hosts were observed. */
export function disksOfMembers(connection: Connection, observation: Pick<Observation, "hosts">): DisksByMember {
  const entries = (specBehind(connection)?.members ?? []).flatMap(({ name, paths }) => {
    const host = reachableHost(observation, name);
    const disks = host === undefined ? [] : disksOn(host, paths);
    return disks.length === 0 ? [] : [[name, disks] as const];
  });
  return Object.fromEntries(entries);
}

export const isReadOnlyForMember = ({ readOnly, isInSandbox }: DiskFact): boolean => readOnly && isInSandbox !== true;

const mountOf = ({ boundFrom, mount }: DiskFact): string => boundFrom ?? mount;

function memberDisk(holds: MemberDisk["holds"], fact: DiskFact, databaseBytes: number | undefined): MemberDisk {
  const { freeBytes } = fact;
  const state = diskStateOf({ freeBytes, isReadOnly: isReadOnlyForMember(fact) }, databaseBytes);
  return { holds, mount: mountOf(fact), freeBytes, wantedBytes: wantedRoom(databaseBytes), state };
}

/** Continues a sentence about a disk, such as "has only 2 MiB free". */
export const freeText = (freeBytes: number): string =>
  freeBytes === 0 ? "has no free space" : `has only ${size(freeBytes)} free`;

/** @returns a clause such as "the data disk of a is read-only"; undefined when the disk has enough room */
export function diskTrouble(member: string, { holds, state, freeBytes }: MemberDisk): string | undefined {
  if (state === "enough") return undefined;
  const fault = state === "read-only" ? "is read-only" : freeText(freeBytes);
  return `the ${holds === "wal" ? "WAL" : "data"} disk of ${member} ${fault}`;
}
