/** The copies of the database in `snapshots` of the records. Their names say whether they are encrypted. */
import { createReadStream } from "node:fs";
import { mkdir, open, readdir, rename, rm, stat, utimes } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { QuorateError } from "../../base/errors/errors.ts";
import { syncFolder } from "../../base/files/durable-file.ts";
import { ifThere } from "../../base/files/if-there.ts";
import { processRuns } from "../../base/files/process-runs.ts";
import { digestBytes, endsWithDigest } from "../../base/files/snapshot-digest.ts";
import { spanPart } from "./history-span.ts";
import type { SavedSnapshot, Seal, Sealer } from "./ledger.ts";
import { recordKeyFiles } from "./snapshot-keys.ts";

type Bytes = AsyncIterable<Uint8Array>;

/** exposed: it should be encrypted and is not, so it is removed once a backup has made up for it. */
const endings = { plain: ".db", encrypted: ".db.age", exposed: ".unencrypted.db" } as const;
const fileNames = /^(.*?)(?:\.\d+)?(?:\.revisions-\d+-\d+)?(?:\.unencrypted\.db|\.db|\.db\.age)$/;

export const isEncrypted = ({ path }: Pick<SavedSnapshot, "path">): boolean => path.endsWith(endings.encrypted);
export const isExposed = ({ path }: Pick<SavedSnapshot, "path">): boolean => path.endsWith(endings.exposed);

export const snapshotsFolder = (records: string): string => join(records, "snapshots");

/** The size of a database is a multiple of this number (`etcdutl snapshot restore` relies on it too). */
const sectorBytes = 512;

/**
 * File names contain the label and the start time, so that older snapshots with the same label are kept. Files whose
 * size no complete snapshot can have are ignored.
 */
export async function savedIn(folder: string): Promise<readonly SavedSnapshot[]> {
  const saved: (SavedSnapshot & { readonly size: number })[] = [];
  for (const name of (await ifThere(readdir(folder))) ?? []) {
    const label = fileNames.exec(name)?.[1];
    const path = join(folder, name);
    const found = label === undefined ? undefined : await ifThere(stat(path));
    if (label !== undefined && found !== undefined) saved.push({ label, path, at: found.mtimeMs, size: found.size });
  }
  return saved.filter((one) => isEncrypted(one) || one.size % sectorBytes === digestBytes).sort((a, b) => a.at - b.at);
}

/** The files that have values of the cluster, and that whoever gets the records can read. */
export async function unencryptedIn(folder: string): Promise<string[]> {
  const names = (await ifThere(readdir(folder))) ?? [];
  return names
    .filter((name) => /\.(?:db|jsonl)$/.test(name))
    .sort()
    .map((name) => join(folder, name));
}

/**
 * Save a snapshot. It gets its final name only when it is complete and synced: every received byte was written, and the
 * last 32 bytes are the SHA-256 of the others, as read back from the file. A missing key never keeps it from being saved.
 * @throws QuorateError E_JOURNAL when the file cannot be written, E_SNAPSHOT when the written snapshot is incomplete
 */
export async function saveIn(folder: string, label: string, stream: Bytes, sealer?: Sealer): Promise<void> {
  await mkdir(folder, { recursive: true, mode: 0o700 });
  await removeAbandoned(folder);
  const opened = await sealer?.open();
  const seal = typeof opened === "object" ? opened : undefined;
  const ending = seal !== undefined ? endings.encrypted : opened === undefined ? endings.plain : endings.exposed;
  const path = join(folder, `${label}.${Date.now()}${ending}`);
  await writeSnapshot(path, stream, seal);
  if (typeof opened === "string")
    sealer?.warn(`${path} is not encrypted, since this machine could not read it back: ${opened}. ${untilRunEnds}`);
}

const untilRunEnds = "It is encrypted as soon as a run has come to its end";
const untilBackup = "Once it is a day old, and a later backup is restore-tested, the next backup removes it";

/** A later search for deleted keys reads such a snapshot. */
export const isHistory = (label: string): boolean => label.startsWith("history-");

/**
 * Replaces each exposed snapshot by an encrypted one. After a kill, the next call goes on.
 * @param isDue by its label, whether no run needs it any more
 */
export async function sealExposed(
  folder: string,
  sealer: Sealer,
  isDue: (label: string) => boolean = () => true,
): Promise<void> {
  const saved = await savedIn(folder).catch((): SavedSnapshot[] => []);
  for (const { path } of saved.filter((one) => isExposed(one) && isDue(one.label))) {
    try {
      const sealed = await sealedCopy(path, sealer);
      await rm(path, { force: true });
      sealer.warn(`the snapshot is now encrypted, as ${sealed}; to read it, add --identity with a recipient's key`);
    } catch (error) {
      sealer.warn(`${path} stays in clear: ${error instanceof Error ? error.message : String(error)}. ${untilBackup}`);
    }
  }
}

/**
 * Encrypts an exposed snapshot for the recipients, unless that is done, and leaves it in place.
 * @returns the path of the copy @throws QuorateError E_BACKUP_KEY; like `saveIn`; the errors of the file system
 */
export async function sealedCopy(path: string, sealer: Sealer): Promise<string> {
  const span = isHistory(basename(path)) ? spanPart(path) : "";
  const sealed = `${path.slice(0, -endings.exposed.length)}${span}${endings.encrypted}`;
  const { mtime } = await stat(path);
  if ((await ifThere(stat(sealed))) === undefined) {
    await removeAbandoned(dirname(path));
    const seal = await sealer.openForOthers();
    await writeSnapshot(sealed, createReadStream(path, { highWaterMark: 1 << 20 }), seal);
  }
  // The time of the file says how old its data is.
  await utimes(sealed, mtime, mtime);
  return sealed;
}

async function writeSnapshot(path: string, stream: Bytes, seal: Seal | undefined): Promise<void> {
  const folder = dirname(path);
  const part = `${path}.${process.pid}.part`;
  try {
    await demandWhole(part, await writePart(part, seal?.encrypt(stream) ?? stream), seal);
    if (seal?.keyFiles !== undefined) await recordKeyFiles(folder, seal.keyFiles);
    await rename(part, path);
    await syncFolder(folder);
  } catch (error) {
    await rm(part, { force: true });
    throw error;
  }
}

/** @returns the number of bytes that were received */
async function writePart(path: string, content: Bytes): Promise<number> {
  const handle = await open(path, "wx", 0o600);
  try {
    let length = 0;
    for await (const blob of content) {
      // Not `write`, which reports no error when a full disk takes only a part.
      await handle.writeFile(blob).catch(({ message }: Error) => {
        throw new QuorateError("E_JOURNAL", `the snapshot cannot be written: ${message}`, { where: path });
      });
      length += blob.length;
    }
    await handle.sync();
    return length;
  } finally {
    await handle.close();
  }
}

/** Remove the partial files of processes that no longer exist. */
async function removeAbandoned(folder: string): Promise<void> {
  for (const name of await readdir(folder)) {
    const pid = /\.(\d+)\.part$/.exec(name)?.[1];
    if (pid !== undefined && !processRuns(Number(pid))) await rm(join(folder, name), { force: true });
  }
}

async function demandWhole(path: string, length: number, seal: Seal | undefined): Promise<void> {
  const { size } = await stat(path);
  const refuse = (found: string): QuorateError =>
    new QuorateError("E_SNAPSHOT", "the snapshot on disk is incomplete", { where: path, found });
  if (size !== length || size <= digestBytes) throw refuse(`${size} of ${length} bytes`);
  const isWhole = seal?.isWhole(createReadStream(path, { highWaterMark: 1 << 20 })) ?? endsWithDigest(path);
  if (!(await isWhole)) throw refuse("its checksum does not match its content");
}
