/** Reads the data folder of a member that does not start. Changes nothing, and reads each byte a few times at most. */
import { readdir, readFile, stat } from "node:fs/promises";
import { FolderFiles, type FolderFile } from "../../data/salvage/folder-files.ts";
import type { MemberEvidence, SourceReport } from "../../engine/diagnosis/evidence/cluster-evidence.ts";
import type { DataEvidence } from "../../engine/diagnosis/evidence/data-evidence.ts";
import { filesEvidence } from "../../engine/recovery/files-evidence.ts";

export interface ExaminedData {
  /** Its name is that in its own member list, or else its ID or the folder. */
  readonly member: MemberEvidence & { readonly data: DataEvidence };
  readonly source: SourceReport;
}

const mostBytes = 32 * 2 ** 30;
/** A Raft snapshot is read into memory. */
const mostSnapshotBytes = 256 * 2 ** 20;

/** A folder that cannot be read is reported in `source`. @param path a data folder, its `member`, or a folder in that */
export async function examineData(path: string): Promise<ExaminedData> {
  try {
    return await examineFolder(path);
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code === undefined && !(error instanceof SyntaxError)) throw error;
    if (code === "ENOENT") return withoutFiles({ path, content: "absent" }, "there is no such directory");
    return withoutFiles({ path, content: "unreadable" }, code === "ENOTDIR" ? "it is not a directory" : message);
  }
}

const withoutFiles = (data: DataEvidence, why: string): ExaminedData => ({
  member: { name: data.path, data },
  source: { kind: "data", of: data.path, state: "failed", why },
});

async function examineFolder(path: string): Promise<ExaminedData> {
  const folder = await FolderFiles.at(path);
  const before = await folder.all();
  if (!before.some(({ name }) => name === "db" || name.endsWith(".wal"))) {
    const isEmpty = (await readdir(path)).every((name) => name === "lost+found" || name === "member");
    if (isEmpty) return withoutFiles({ path, content: "empty" }, "the directory is empty");
    return withoutFiles({ path, content: "foreign" }, "it has neither member/wal nor member/snap/db");
  }
  const { memberId: id, clusterId } = (await folder.identity()) ?? {};
  const data: DataEvidence = {
    path: folder.data,
    content: "member",
    databaseBytes: before.find(({ name }) => name === "db")?.bytes,
    lockedBy: await lockHolder(folder.localPath("db")),
  };
  const unread = (why: string): ExaminedData => ({
    member: { name: id ?? path, id, clusterId, data },
    source: { kind: "data", of: path, state: "skipped", why },
  });
  const obstacle = obstacleAmong(before);
  if (obstacle !== undefined) return unread(obstacle);
  const files = await filesEvidence({ files: folder, memberId: id, copy: "" });
  // Files that change while they are read look damaged.
  if (JSON.stringify(await folder.all()) !== JSON.stringify(before)) return unread("a running etcd writes to it");
  const name = files.voters.find((voter) => voter.id === id)?.name || (id ?? path);
  return {
    member: { name, id, clusterId, data: { ...data, files } },
    source: { kind: "data", of: path, state: "read" },
  };
}

function obstacleAmong(files: readonly FolderFile[]): string | undefined {
  if (files.reduce((sum, { bytes }) => sum + bytes, 0) > mostBytes) return "its files have more than 32 GiB";
  if (files.some(({ name, bytes }) => name.endsWith(".snap") && bytes > mostSnapshotBytes))
    return "a Raft snapshot has more than 256 MiB";
  return undefined;
}

/**
 * Finds the process that has locked a file, in Linux's table of locks; see proc_locks(5).
 * @returns undefined when there is none, and when that cannot be told
 */
async function lockHolder(path: string): Promise<number | undefined> {
  try {
    const { dev, ino } = await stat(path, { bigint: true });
    const major = (dev >> 8n) & 0xfffn;
    const minor = (dev & 0xffn) | ((dev >> 12n) & 0xfff00n);
    const file = `${twoDigits(major)}:${twoDigits(minor)}:${ino}`;
    // The lines of those who wait have an arrow before the kind.
    const locks = (await readFile("/proc/locks", "utf8")).matchAll(/^\d+: FLOCK +\S+ +\S+ +([1-9]\d*) (\S+) /gm);
    const pid = [...locks].find((lock) => lock[2] === file)?.[1];
    return pid === undefined ? undefined : Number(pid);
  } catch {
    return undefined;
  }
}

const twoDigits = (number: bigint): string => number.toString(16).padStart(2, "0");
