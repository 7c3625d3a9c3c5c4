/** Timers, `serve` and the archive decide one after another whether a backup is needed, so only the first takes it. */
import { hostname } from "node:os";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { lockFolder } from "../../adapters/records/folder-lock.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { Store } from "../../data/backup/store.ts";

type Release = () => Promise<void>;

/** A writer that hangs must not end all backups. */
const longestWaitMs = 900_000;
const pauseMs = 500;

/**
 * Only writers with the same records see each other. Two backups are better than none, so the work is also done where
 * the turn cannot be had, as on a full disk.
 * @param work must read the backup locations itself @throws QuorateError E_INTERRUPTED
 */
export async function inBackupTurn<T>(
  { records }: Pick<Store, "records">,
  signal: AbortSignal | undefined,
  work: () => Promise<T>,
): Promise<T> {
  const release = records === undefined ? undefined : await awaitTurn(join(records, "turn"), signal);
  try {
    return await work();
  } finally {
    await release?.();
  }
}

async function awaitTurn(folder: string, signal: AbortSignal | undefined): Promise<Release | undefined> {
  const since = new Date().toISOString();
  const holder = { operator: "a schedule", machine: hostname(), pid: process.pid, command: "backup", since, run: "" };
  const end = performance.now() + longestWaitMs;
  while (performance.now() < end) {
    if (signal?.aborted === true) throw new QuorateError("E_INTERRUPTED", "interrupted");
    try {
      return await lockFolder(folder, holder);
    } catch (error) {
      if (!(error instanceof QuorateError && error.code === "E_LOCKED")) return undefined;
    }
    await pause(pauseMs);
  }
  return undefined;
}
