/** The IDs that a cluster without a cluster file has had. They say whose backups may stand in for its own. */
import { mkdir, readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { sha256Of } from "../../base/files/digest.ts";
import { replaceFile } from "../../base/files/durable-file.ts";
import { userStateFolder } from "../../base/files/user-state-folder.ts";
import type { Predecessor } from "../../cluster-file/predecessor.ts";

/** A subject is the ID of a restored cluster, or a text that names a member's host and unit. */
export interface Predecessors {
  /** Never throws: a read-only home must not prevent other work. Without the record, a backup has to be named. */
  record(subjects: readonly string[], predecessor: Predecessor): Promise<void>;
  of(subjects: readonly string[]): Promise<Predecessor[]>;
}

/** One file per subject and ID, so that runs at the same time lose no entry. */
export function openPredecessors(env: NodeJS.ProcessEnv): Predecessors {
  const folderOf = (subject: string): string => join(userStateFolder(env), "predecessors", sha256Of(subject));
  const textIn = (subject: string, clusterId: string): Promise<string | undefined> =>
    readFile(join(folderOf(subject), clusterId), "utf8").catch(() => undefined);

  async function write(subject: string, { clusterId, until = "" }: Predecessor): Promise<void> {
    if ((await textIn(subject, clusterId)) === until) return;
    await mkdir(folderOf(subject), { recursive: true, mode: 0o700 });
    await replaceFile(join(folderOf(subject), clusterId), until);
  }

  async function read(subject: string): Promise<Predecessor[]> {
    const found: Predecessor[] = [];
    for (const clusterId of await readdir(folderOf(subject)).catch(() => [])) {
      const text = await textIn(subject, clusterId);
      if (text !== undefined) found.push({ clusterId, until: text || undefined });
    }
    return found;
  }

  return {
    record: async (subjects, one) => void (await Promise.allSettled(subjects.map((subject) => write(subject, one)))),
    of: async (subjects) => (await Promise.all(subjects.map(read))).flat(),
  };
}
