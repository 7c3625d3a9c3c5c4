/** Where a member's files are, and which of them change their place when the cluster file names other directories. */
import { join } from "node:path";
import type { MemberSpec } from "../../cluster-file/spec.ts";

export interface DataLayout {
  /** etcd's --data-dir. */
  readonly data: string;
  /** etcd's --wal-dir; absent when the WAL is in the data directory. */
  readonly walDir?: string | undefined;
}

/** One of the two directories in which etcd keeps files. */
export interface DataPart {
  readonly what: "data" | "WAL";
  readonly from: string;
  readonly to: string;
}

export const layoutInFile = ({ paths: { data, walDir } }: MemberSpec): DataLayout => ({
  data,
  ...(walDir !== undefined && { walDir }),
});

/** The directory with the database. */
export const snapOf = ({ data }: DataLayout): string => join(data, "member", "snap");

export const walOf = ({ data, walDir }: DataLayout): string => walDir ?? join(data, "member", "wal");

export function movingParts(from: DataLayout, to: DataLayout): DataPart[] {
  const parts: DataPart[] = [
    { what: "data", from: snapOf(from), to: snapOf(to) },
    { what: "WAL", from: walOf(from), to: walOf(to) },
  ];
  return parts.filter((part) => part.from !== part.to);
}

/** Whether the path is that directory, or lies below it. */
export const isWithin = (path: string, directory: string): boolean =>
  path === directory || path.startsWith(`${directory}/`);

/** The names that count as content. A new file system has lost+found, and quorate keeps old data under the others. */
export const significantNames = (names: readonly string[] = []): string[] =>
  names.filter((name) => !["lost+found", ".quorate"].includes(name) && !/^(member|wal)\.aside-/.test(name));
