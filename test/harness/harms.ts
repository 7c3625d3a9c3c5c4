/** What happens to the data directory of a member that does not run. */
import { closeSync, openSync, readdirSync, readFileSync, rmSync, statSync, writeSync } from "node:fs";
import { join } from "node:path";
import type { WithFiles } from "./place.ts";
import { recordEnds } from "./wal-records.ts";

const pageBytes = 4096;

const garbage = (bytes: number): Buffer => Buffer.alloc(bytes, "Z");

export const databaseIn = (data: string): string => join(data, "member", "snap", "db");

const walIn = (data: string): string => join(data, "member", "wal");

function walFilesIn(directory: string): string[] {
  const names = readdirSync(directory).filter((name) => name.endsWith(".wal"));
  return names.sort().map((name) => join(directory, name));
}

export function overwrite(path: string, at: number, bytes: Buffer): void {
  const file = openSync(path, "r+");
  writeSync(file, bytes, 0, bytes.length, at);
  closeSync(file);
}

function overwriteDatabase(data: string): void {
  overwrite(databaseIn(data), 0, garbage(statSync(databaseIn(data)).size));
}

/** One bit of the middle record. etcd would take a damaged length for a torn write, and cut the file there. */
export function damageWal(directory: string): void {
  const path = walFilesIn(directory).at(-1);
  if (path === undefined) throw new Error(`${directory} has no WAL`);
  const wal = readFileSync(path);
  const ends = recordEnds(wal);
  const at = ends[Math.floor(ends.length / 2)];
  if (at === undefined) throw new Error(`${path} has no record`);
  overwrite(path, at, Buffer.of(wal.readUInt8(at) ^ 1));
}

export const harms = {
  /** The directory stays, since it may be a mount point. */
  emptied(data) {
    for (const name of readdirSync(data)) rmSync(join(data, name), { recursive: true });
  },
  "data removed": (data) => rmSync(join(data, "member"), { recursive: true }),
  "directory removed": (data) => rmSync(data, { recursive: true }),
  "WAL damaged": (data) => damageWal(walIn(data)),
  "meta pages overwritten": (data) => overwrite(databaseIn(data), 0, garbage(2 * pageBytes)),
  "database overwritten": overwriteDatabase,
  /** For a lost quorum: two empty members may join the third again, and catch up by themselves. */
  destroyed(data) {
    for (const path of walFilesIn(walIn(data))) overwrite(path, 0, garbage(1 << 20));
    overwriteDatabase(data);
  },
} satisfies Record<string, (dataDirectory: string) => void>;

export type Harm = keyof typeof harms;

/** Takes the members down, unless they are, and harms their data. */
export function harm<Member>(place: WithFiles<Member>, how: Harm, members: readonly Member[]): Promise<void> {
  return place.whileDown(members, () => {
    for (const member of members) harms[how](place.dataOf(member));
  });
}
