/** Snapshots in the records that keep etcd's history from the next compaction. */
import { createHash } from "node:crypto";
import { link, mkdir, rm } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { invariant, QuorateError } from "../../base/errors/errors.ts";
import { makeRecordsFolder, replaceFile } from "../../base/files/durable-file.ts";
import { roomIn } from "../../base/files/free-space.ts";
import { size } from "../../base/files/size-text.ts";
import { covers, spanInName } from "./history-span.ts";
import type { Sealer } from "./ledger.ts";
import {
  isEncrypted,
  isExposed,
  isHistory,
  saveIn,
  savedIn,
  sealedCopy,
  sealExposed,
  snapshotsFolder,
} from "./saved-snapshots.ts";

/** They have every value of the cluster. */
const keptMs = 24 * 3_600_000;

/** Ends the label of a history that advice names. */
const advised = "-advised";

export interface SavedHistories {
  readonly newest: string;
  /** Those of earlier runs, the newest first. */
  readonly earlier: readonly string[];
}

/**
 * Also removes those that are older than a day. One that was saved without a key stays, since it may be the last copy
 * of a value, and whoever has the key may come later.
 * @param bytes the size of the database
 * @throws QuorateError E_JOURNAL, E_SNAPSHOT; the errors of the stream
 */
export async function saveHistory(
  records: string,
  { clusterId, bytes, now }: { readonly clusterId: string; readonly bytes: bigint; readonly now: number },
  snapshot: () => AsyncIterable<Uint8Array>,
  sealer?: Sealer,
): Promise<SavedHistories> {
  const folder = snapshotsFolder(records);
  const label = `history-${clusterId}`;
  await makeRecordsFolder(records);
  const old = (await savedIn(folder)).filter((one) => isHistory(one.label) && now - one.at > keptMs);
  for (const one of old)
    if (spanInName(one.path) === undefined && (sealer === undefined || isEncrypted(one))) await forgetHistory(one.path);
  // The file stays for a day, in which a member on this disk may need room for a defragmentation.
  const needed = Number(bytes);
  const room = roomIn(records, needed);
  if (room < needed)
    throw new QuorateError("E_JOURNAL", "there is too little room to save etcd's history", {
      where: records,
      expected: `room for ${size(needed)}, with as much left free`,
      found: `room for ${size(room)}`,
      next: "run `etcdctl snapshot save FILE` on another disk now, and add `--snapshot FILE`",
    });
  await saveIn(folder, label, snapshot(), sealer);
  const saved = (await savedIn(folder)).filter((one) => one.label === label);
  const [newest, ...earlier] = saved.map(({ path }) => path).reverse();
  invariant(newest !== undefined, "a snapshot that was saved is listed");
  return { newest, earlier };
}

/**
 * Encrypts the histories that were saved without a key, and removes those of them that a newer one covers. Other
 * snapshots stay as they are, since an unfinished repair may need them.
 */
export async function sealHistories(records: string, sealer: Sealer, now: number): Promise<void> {
  const folder = snapshotsFolder(records);
  await sealExposed(folder, sealer, isHistory);
  const saved = await savedIn(folder);
  for (const { label, path, at } of saved) {
    if (label.endsWith(advised) && now - at <= keptMs) continue;
    const newer = saved.filter((one) => one.at > at && [one.label, `${one.label}${advised}`].includes(label));
    if (newer.some((one) => covers(spanInName(one.path), spanInName(path)))) await forgetHistory(path);
  }
}

export interface KeptHistory {
  readonly file: string;
  /** This machine cannot read it. */
  readonly needsIdentity: boolean;
}

/**
 * The next search may replace a saved history. Under a second name, this one stays until it is a day old. One that is
 * to be encrypted is kept in that form, so that advice holds during the run and after it.
 */
export async function keepHistory(saved: string, sealer?: Sealer): Promise<KeptHistory> {
  // The end of the run reports a history that cannot be encrypted.
  const path =
    sealer !== undefined && isExposed({ path: saved }) ? await sealedCopy(saved, sealer).catch(() => saved) : saved;
  const kept = join(dirname(path), basename(path).replace(".", `${advised}.`));
  await link(path, kept).catch(({ code, message }: NodeJS.ErrnoException) => {
    if (code !== "EEXIST")
      throw new QuorateError("E_JOURNAL", `etcd's history cannot be kept: ${message}`, { where: kept });
  });
  return { file: kept, needsIdentity: path !== saved };
}

export const forgetHistory = (path: string): Promise<void> => rm(path, { force: true });

/**
 * Saves the values between which an undo cannot decide, with mode 0600. The file is named by its content, so a second
 * run adds none. It may be the last copy of a value, and so it is not removed with the histories.
 * @returns its path
 * @throws QuorateError E_JOURNAL
 */
export async function savePossibleValues(records: string, lines: Uint8Array): Promise<string> {
  const folder = snapshotsFolder(records);
  const path = join(folder, `possible-values.${createHash("sha256").update(lines).digest("hex").slice(0, 8)}.jsonl`);
  await makeRecordsFolder(records);
  await mkdir(folder, { recursive: true, mode: 0o700 })
    .then(() => replaceFile(path, lines))
    .catch(({ message }: Error) => {
      throw new QuorateError("E_JOURNAL", `the possible values cannot be saved: ${message}`, { where: path });
    });
  return path;
}
