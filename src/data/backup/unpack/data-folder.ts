/** Finds the one member's data among files, and lists the files of a folder. */
import { readdir, stat } from "node:fs/promises";
import { basename, dirname, join, posix } from "node:path";
import { formOf } from "./form.ts";
import { databaseName, hasEtcdName, listed, readHead, segmentName, Unusable, type FoundFile } from "./found-file.ts";

export interface MemberData {
  /** `db`, if there is one. */
  readonly database: FoundFile | undefined;
  /** `INDEX.snap.db`: databases that a leader has sent, and that etcd has not put in place yet. */
  readonly pending: readonly FoundFile[];
  /** Of the write-ahead log. */
  readonly segments: readonly FoundFile[];
}

/** @returns undefined when no file has a name that etcd gives @throws Unusable for the data of several members */
export function memberDataIn(files: readonly FoundFile[]): MemberData | undefined {
  const folderOf = ({ name }: FoundFile): string => posix.dirname(posix.normalize(name));
  const databases = files.filter(({ name }) => databaseName.test(name));
  const [snap, ...others] = new Set(databases.map(folderOf));
  if (snap === undefined) return undefined;
  if (others.length > 0) {
    const next = "name the directory of one member; an archive has to be unpacked for that";
    throw new Unusable(`holds the data of several members: ${listed([snap, ...others])}`, next);
  }
  // Of two entries with one name, tar unpacks the later one.
  const latest = (some: readonly FoundFile[]): FoundFile[] => [
    ...new Map(some.map((file) => [posix.basename(file.name), file])).values(),
  ];
  const wal = posix.join(snap, "..", "wal");
  return {
    database: databases.findLast(({ name }) => posix.basename(name) === "db"),
    pending: latest(databases.filter(({ name }) => name.endsWith(".snap.db"))),
    segments: latest(files.filter((file) => segmentName.test(file.name) && folderOf(file) === wal)),
  };
}

/** The files that etcd has named in a data folder, in its `member` or `member/snap`, or in data folders below it. */
export async function filesOfFolder(folder: string): Promise<FoundFile[]> {
  const isSnap = basename(folder) === "snap";
  const root = isSnap ? dirname(folder) : folder;
  const own = await filesBelow(root, isSnap ? ["snap", "wal"] : [".", "snap", "wal", "member/snap", "member/wal"]);
  if (own.length > 0) return own;
  const below = (await readdir(folder, { withFileTypes: true })).filter((entry) => entry.isDirectory());
  return filesBelow(
    folder,
    below.flatMap(({ name }) => [`${name}/member/snap`, `${name}/member/wal`]),
  );
}

async function filesBelow(root: string, folders: readonly string[]): Promise<FoundFile[]> {
  const files: FoundFile[] = [];
  for (const folder of folders) {
    for (const entry of (await namesIn(join(root, folder))).filter(hasEtcdName)) {
      const name = posix.join(folder, entry);
      const path = join(root, name);
      const found = await stat(path);
      if (!found.isFile()) continue;
      files.push({ name, path, form: await formOf(await readHead(path)), at: found.mtimeMs, isCopy: false });
    }
  }
  return files;
}

const namesIn = (folder: string): Promise<string[]> =>
  readdir(folder).catch((error: NodeJS.ErrnoException) => {
    if (error.code === "ENOENT" || error.code === "ENOTDIR") return [];
    throw error;
  });
