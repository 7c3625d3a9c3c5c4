/** Where a member keeps its data, and whether that outlives its container. Pure. */
import { posix } from "node:path";
import { pathFrom } from "./of-command.ts";
import type { StartSettings } from "./reading.ts";
import type { UnsafeData } from "../../../cluster-file/unsafe-data.ts";

/** Absolute, and as etcd sees them. */
export interface Directories {
  readonly data: string;
  /** undefined when the WAL is at its usual place in the data directory. */
  readonly wal: string | undefined;
}

/** etcd's default is NAME.etcd in its working directory (embed.NewConfig). @returns undefined when one is not known */
export function directoriesOf({ flags, hasAllFlags, workingDirectory }: StartSettings): Directories | undefined {
  const usual = hasAllFlags ? `${flags["name"]?.value ?? "default"}.etcd` : undefined;
  const written = flags["data-dir"]?.value || usual;
  const data = written === undefined ? undefined : pathFrom(workingDirectory, written);
  if (data === undefined) return undefined;
  const inData = posix.join(data, "member/wal");
  const wal = pathFrom(workingDirectory, flags["wal-dir"]?.value || inData);
  return wal === undefined ? undefined : { data, wal: wal === inData ? undefined : wal };
}

export const areSame = (one: Directories, other: Directories): boolean =>
  one.data === other.data && one.wal === other.wal;

export const pathsOf = ({ data, wal }: Directories): string[] => (wal === undefined ? [data] : [data, wal]);

/** @param endAt what destroys the files at a path; undefined where they last, or may */
export function unsafeDataIn(
  { data, wal }: Directories,
  endAt: (path: string) => UnsafeData["isLostAt"] | undefined,
): UnsafeData | undefined {
  const lost = pathsOf({ data, wal }).filter((path) => endAt(path) !== undefined);
  if (lost.length === 0) return undefined;
  const directories = lost.filter((path) => !lost.some((other) => path.startsWith(`${other}/`)));
  return { directories, isLostAt: lost.some((path) => endAt(path) === "stop") ? "stop" : "removal" };
}

/** A clause about a member whose next start would not find its data. */
export const movedText = (now: Directories, next: Directories): string =>
  now.data === next.data
    ? `its WAL is in ${now.wal ?? now.data}, and its next start would use ${next.wal ?? next.data}`
    : `its data is in ${now.data}, and its next start would use ${next.data}`;
